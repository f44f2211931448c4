package org.candour.engine.access;

import static org.candour.engine.access.Audience.ACCESS_MANAGERS;
import static org.candour.engine.access.Audience.ACTION;
import static org.candour.engine.access.Audience.AGENCY;
import static org.candour.engine.access.Audience.AGENDA_ITEM;
import static org.candour.engine.access.Audience.AMENDED_ENTRY;
import static org.candour.engine.access.Audience.ATTACHMENT;
import static org.candour.engine.access.Audience.AUDIT;
import static org.candour.engine.access.Audience.AUDITORS;
import static org.candour.engine.access.Audience.AUTHOR;
import static org.candour.engine.access.Audience.BOTH_CASES;
import static org.candour.engine.access.Audience.CASE_STATUS;
import static org.candour.engine.access.Audience.COMMISSIONERS;
import static org.candour.engine.access.Audience.CONFIRMATION;
import static org.candour.engine.access.Audience.CONFLICT_MANAGERS;
import static org.candour.engine.access.Audience.CONTACT;
import static org.candour.engine.access.Audience.DELIBERATION;
import static org.candour.engine.access.Audience.FAMILY;
import static org.candour.engine.access.Audience.MEETING;
import static org.candour.engine.access.Audience.MEETING_PAPERS;
import static org.candour.engine.access.Audience.REFERRAL;
import static org.candour.engine.access.Audience.RETENTION_MANAGERS;
import static org.candour.engine.access.Audience.REVIEW;
import static org.candour.engine.access.Audience.TASK;
import static org.candour.engine.access.EventTraits.Wording.MAY_QUOTE;
import static org.candour.engine.access.EventTraits.Wording.ORIGINAL;
import static org.candour.engine.access.Reach.ANNOUNCED;
import static org.candour.engine.access.Reach.AS_AMENDED;
import static org.candour.engine.access.Reach.AS_ATTACHED;
import static org.candour.engine.access.Reach.CONFINED;
import static org.candour.engine.access.Reach.NO_TEXT;
import static org.candour.engine.access.Reach.RELEASED;
import static org.candour.engine.access.Reach.SHARED;
import static org.candour.engine.access.Reach.SHARED_IN_MATTER;

import java.util.HashMap;
import java.util.Map;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.CalendarEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.DutyEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.journal.InvitationEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MinutesEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PolicyEvent;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RestoreEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.SamplingEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.WebhookEvent;

/**
 * How each kind of journal entry is protected. There are no defaults: a kind that is missing here
 * fails the build ({@code EventTraitsTest}) and cannot be written or read.
 */
public record EventTraits(Audience audience, Reach reach, Wording wording) {
  /** Whether an entry's text may repeat another's, such as a blind step's or one that is erased. */
  public enum Wording {
    ORIGINAL,
    MAY_QUOTE
  }

  private static final Map<Class<?>, EventTraits> TABLE = new HashMap<>();

  static {
    row(AccessEvent.AccessRequested.class, ACCESS_MANAGERS, CONFINED, ORIGINAL);
    row(AccessEvent.AccessRevoked.class, ACCESS_MANAGERS, CONFINED, ORIGINAL);
    row(AccessEvent.AccessGranted.class, ACCESS_MANAGERS, CONFINED, ORIGINAL);
    row(AccessEvent.AccessRefused.class, ACCESS_MANAGERS, CONFINED, ORIGINAL);
    row(AccessEvent.AccessDecisionApproved.class, ACCESS_MANAGERS, CONFINED, ORIGINAL);
    row(AccessEvent.ConflictDeclared.class, CONFLICT_MANAGERS, CONFINED, ORIGINAL);
    row(AccessEvent.ConflictEnded.class, CONFLICT_MANAGERS, CONFINED, ORIGINAL);
    row(AccessEvent.DeclarationsMade.class, REVIEW, NO_TEXT, ORIGINAL);
    row(AccessEvent.InviteeJoined.class, AGENCY, NO_TEXT, ORIGINAL);
    row(AccessEvent.RepresentativeAdded.class, AGENCY, NO_TEXT, ORIGINAL);
    row(AccessEvent.RepresentativeRemoved.class, AGENCY, NO_TEXT, ORIGINAL);
    row(ActionPlanEvent.ActionAgreed.class, ACTION, SHARED, MAY_QUOTE);
    row(ActionPlanEvent.ActionAnswered.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.ActionChanged.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.ActionReported.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.ActionTimeDeclined.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.ActionTimeRequested.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.ActionsReminded.class, ACTION, NO_TEXT, ORIGINAL);
    row(ActionPlanEvent.ImpactCheckBooked.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.ImpactChecked.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.MeasureSet.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.RecommendationAnswered.class, ACTION, SHARED, ORIGINAL);
    row(ActionPlanEvent.Recommended.class, ACTION, SHARED, MAY_QUOTE);
    row(AgencyEvent.AgenciesAsked.class, AGENCY, SHARED_IN_MATTER, MAY_QUOTE);
    row(AgencyEvent.AgenciesNamed.class, AGENCY, NO_TEXT, ORIGINAL);
    row(AgendaEvent.InterestDeclared.class, AGENDA_ITEM, NO_TEXT, ORIGINAL);
    row(AgendaEvent.InvitationEnded.class, AGENDA_ITEM, NO_TEXT, ORIGINAL);
    row(AgendaEvent.InvitedToItem.class, AGENDA_ITEM, NO_TEXT, ORIGINAL);
    row(AgendaEvent.ItemConcluded.class, AGENDA_ITEM, NO_TEXT, ORIGINAL);
    row(AgendaEvent.ItemListed.class, AGENDA_ITEM, NO_TEXT, ORIGINAL);
    row(AppointmentEvent.Appointed.class, AUDITORS, CONFINED, ORIGINAL);
    row(AppointmentEvent.AppointmentEnded.class, AUDITORS, CONFINED, ORIGINAL);
    row(AttendanceEvent.Arrived.class, MEETING, NO_TEXT, ORIGINAL);
    row(AttendanceEvent.ChairTaken.class, MEETING, NO_TEXT, ORIGINAL);
    row(AttendanceEvent.Departed.class, MEETING, NO_TEXT, ORIGINAL);
    row(AuditEvent.AuditConcernRaised.class, AUDIT, CONFINED, ORIGINAL);
    row(AuditEvent.AuditConcernUpdated.class, AUDIT, CONFINED, ORIGINAL);
    row(AuditEvent.AuditFormSent.class, AUDIT, SHARED_IN_MATTER, ORIGINAL);
    row(AuditEvent.AuditModerated.class, AUDIT, SHARED_IN_MATTER, ORIGINAL);
    row(AuditEvent.AuditQuestionsSet.class, AUDIT, SHARED_IN_MATTER, ORIGINAL);
    row(AuditEvent.AuditSubjectRecorded.class, AUDIT, CONFINED, ORIGINAL);
    row(AuditEvent.AuditSubjectRemoved.class, AUDIT, NO_TEXT, ORIGINAL);
    row(BusinessEvent.ItemActionsAgreed.class, MEETING_PAPERS, NO_TEXT, ORIGINAL);
    row(BusinessEvent.ItemChanged.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(BusinessEvent.ItemClosed.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(BusinessEvent.ItemRaised.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(BusinessEvent.MeetingPublished.class, MEETING_PAPERS, NO_TEXT, ORIGINAL);
    row(BusinessEvent.MeetingSubmitted.class, MEETING_PAPERS, RELEASED, ORIGINAL);
    row(BusinessEvent.MotionPut.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(BusinessEvent.PaperAttached.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(BusinessEvent.QuestionAnswered.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(BusinessEvent.QuestionReceived.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(BusinessEvent.StreamLinked.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(CalendarEvent.CalendarChangeDecided.class, AUDITORS, CONFINED, ORIGINAL);
    row(CalendarEvent.DaysClosed.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(CalendarEvent.DaysReopened.class, AUDITORS, CONFINED, ORIGINAL);
    row(CaseLinkEvent.CaseLinked.class, BOTH_CASES, NO_TEXT, ORIGINAL);
    row(CaseLinkEvent.CaseUnlinked.class, BOTH_CASES, NO_TEXT, ORIGINAL);
    row(CaseMigrationEvent.CaseMigrated.class, REVIEW, NO_TEXT, ORIGINAL);
    row(CommentEvent.CommentAnswered.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(CommentEvent.DraftCirculated.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(CommentEvent.DraftCommented.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(CommentEvent.DraftSentToAgency.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(CommentEvent.FactCheckDeclined.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(CommentEvent.FactCheckProposed.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(CommissionEvent.CandidateRecorded.class, COMMISSIONERS, CONFINED, ORIGINAL);
    row(CommissionEvent.CostRecorded.class, COMMISSIONERS, CONFINED, ORIGINAL);
    row(CommissionEvent.ReviewerAppointed.class, COMMISSIONERS, CONFINED, ORIGINAL);
    row(CommissionEvent.ReviewerAsked.class, REVIEW, CONFINED, MAY_QUOTE);
    row(CommissionEvent.ReviewerRemoved.class, COMMISSIONERS, CONFINED, ORIGINAL);
    row(CommissionEvent.ReviewerReplied.class, REVIEW, CONFINED, MAY_QUOTE);
    row(ContactEvent.ContactDetailsRecorded.class, CONTACT, CONFINED, ORIGINAL);
    row(ContactEvent.ContactMade.class, CONTACT, CONFINED, ORIGINAL);
    row(ContactEvent.ContactNoted.class, CONTACT, CONFINED, ORIGINAL);
    row(ContactEvent.FamilyContactNamed.class, CONTACT, NO_TEXT, ORIGINAL);
    row(ContactEvent.PromiseClosed.class, CONTACT, CONFINED, ORIGINAL);
    row(ContactEvent.PromiseMade.class, CONTACT, CONFINED, ORIGINAL);
    row(CorrectionEvent.Corrected.class, AMENDED_ENTRY, AS_AMENDED, ORIGINAL);
    row(CorrectionEvent.MeetingRecordAnswered.class, AMENDED_ENTRY, CONFINED, ORIGINAL);
    row(DecisionEvent.MemberAgreed.class, DELIBERATION, SHARED_IN_MATTER, ORIGINAL);
    row(DecisionEvent.AttendanceCorrected.class, DELIBERATION, NO_TEXT, ORIGINAL);
    row(DecisionEvent.DecisionMade.class, DELIBERATION, SHARED_IN_MATTER, ORIGINAL);
    row(DecisionEvent.DisagreementEscalated.class, DELIBERATION, SHARED_IN_MATTER, ORIGINAL);
    row(DecisionEvent.DisagreementRaised.class, DELIBERATION, SHARED_IN_MATTER, ORIGINAL);
    row(DecisionEvent.DisagreementSettled.class, DELIBERATION, SHARED_IN_MATTER, ORIGINAL);
    row(DecisionEvent.EndorsementGiven.class, DELIBERATION, SHARED_IN_MATTER, ORIGINAL);
    row(DelayEvent.DelayEnded.class, REVIEW, NO_TEXT, ORIGINAL);
    row(DelayEvent.DelayReviewed.class, REVIEW, SHARED, ORIGINAL);
    row(DelayEvent.DelayStarted.class, REVIEW, SHARED, ORIGINAL);
    row(DisclosureEvent.MatchesConfirmed.class, CONFIRMATION, CONFINED, MAY_QUOTE);
    row(DutyEvent.DutyDone.class, MEETING, SHARED, ORIGINAL);
    row(ErasureEvent.ValuesErased.class, AUDITORS, CONFINED, ORIGINAL);
    row(FamilyEvent.FamilyMemberChanged.class, FAMILY, CONFINED, ORIGINAL);
    row(FamilyEvent.RelativeAdded.class, FAMILY, CONFINED, ORIGINAL);
    row(FamilyEvent.RelativeRemoved.class, FAMILY, NO_TEXT, ORIGINAL);
    row(FamilyEvent.SubjectRecorded.class, FAMILY, CONFINED, ORIGINAL);
    row(FamilyEvent.SubjectWithdrawn.class, FAMILY, NO_TEXT, ORIGINAL);
    row(FileEvent.FileAttached.class, ATTACHMENT, AS_ATTACHED, MAY_QUOTE);
    row(FurtherReferralEvent.FactsReferred.class, FAMILY, CONFINED, ORIGINAL);
    row(FurtherReferralEvent.PersonReferred.class, FAMILY, CONFINED, ORIGINAL);
    row(FurtherReferralEvent.ReferralAdded.class, REFERRAL, CONFINED, ORIGINAL);
    row(HistoryEvent.HistoryImported.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(HistoryEvent.HistoryRemoved.class, AUDITORS, CONFINED, ORIGINAL);
    row(InvitationEvent.AccountChangeStarted.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(InvitationEvent.AccountChanged.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(InvitationEvent.AccountConfirmationRequested.class, AUDITORS, CONFINED, ORIGINAL);
    row(InvitationEvent.AccountConfirmed.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(InvitationEvent.AccountDeclined.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(InvitationEvent.InvitationAccepted.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(InvitationEvent.InvitationWithdrawn.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(InvitationEvent.PersonInvited.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(LearningEvent.AttendeeNamed.class, REVIEW, CONFINED, MAY_QUOTE);
    row(LearningEvent.BulletinSent.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(LearningEvent.CourseFindingsLinked.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(LearningEvent.FindingClassified.class, REVIEW, SHARED, MAY_QUOTE);
    row(LearningEvent.FindingRecorded.class, REVIEW, SHARED, MAY_QUOTE);
    row(LearningEvent.LearningMeetingArranged.class, REVIEW, SHARED, MAY_QUOTE);
    row(LearningEvent.LearningMeetingCancelled.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(LearningEvent.LearningMeetingHeld.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(LearningEvent.LearningShared.class, REVIEW, CONFINED, MAY_QUOTE);
    row(LearningEvent.ParticipantAdded.class, REVIEW, CONFINED, MAY_QUOTE);
    row(LearningEvent.RecommendationClassified.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(LearningEvent.SurveySent.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(MeetingEvent.MeetingInvitationAnswered.class, MEETING_PAPERS, NO_TEXT, ORIGINAL);
    row(MeetingEvent.AgendaOrdered.class, MEETING_PAPERS, NO_TEXT, ORIGINAL);
    row(MeetingEvent.MeetingCalled.class, MEETING, NO_TEXT, ORIGINAL);
    row(MeetingEvent.MeetingCancelled.class, MEETING, ANNOUNCED, ORIGINAL);
    row(MeetingEvent.MeetingFileAttached.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(MeetingEvent.MeetingDetailsSet.class, MEETING_PAPERS, ANNOUNCED, ORIGINAL);
    row(MeetingEvent.MeetingModeChanged.class, MEETING, NO_TEXT, ORIGINAL);
    row(MeetingEvent.MeetingRescheduled.class, MEETING, NO_TEXT, ORIGINAL);
    row(MinutesEvent.MinutesAnswered.class, MEETING_PAPERS, CONFINED, ORIGINAL);
    row(MinutesEvent.MinutesSent.class, MEETING_PAPERS, SHARED, ORIGINAL);
    row(NoteEvent.CaseNoteAdded.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(OrganisationEvent.OrganisationRecorded.class, AUDITORS, CONFINED, ORIGINAL);
    row(PersonEvent.ContactDetailsSet.class, AUDITORS, CONFINED, ORIGINAL);
    row(PersonEvent.PersonNamed.class, AUDITORS, CONFINED, ORIGINAL);
    row(PersonEvent.SessionsEnded.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(PolicyEvent.PolicyApproved.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(PolicyEvent.PolicyReturned.class, AUDITORS, CONFINED, ORIGINAL);
    row(PolicyEvent.PolicySubmitted.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(PolicyEvent.PolicyWithdrawn.class, AUDITORS, CONFINED, ORIGINAL);
    row(PolicyEvent.InterpretationConfirmed.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(PrivacyEvent.PrivacyNoticeSaved.class, AUDITORS, CONFINED, ORIGINAL);
    row(ProgressEvent.StepDatePlanned.class, TASK, NO_TEXT, ORIGINAL);
    row(ProgressEvent.DeadlineExtended.class, TASK, SHARED_IN_MATTER, ORIGINAL);
    row(ProgressEvent.NoticeSent.class, TASK, NO_TEXT, ORIGINAL);
    row(ProgressEvent.PackSent.class, TASK, NO_TEXT, ORIGINAL);
    row(ProgressEvent.DecisionUnscheduled.class, DELIBERATION, NO_TEXT, ORIGINAL);
    row(ProgressEvent.DecisionScheduled.class, DELIBERATION, SHARED_IN_MATTER, ORIGINAL);
    row(ProgressEvent.StepDone.class, TASK, SHARED_IN_MATTER, ORIGINAL);
    row(ProposalEvent.ActionProposed.class, REVIEW, SHARED, MAY_QUOTE);
    row(ProposalEvent.ProposalAdopted.class, ACTION, NO_TEXT, ORIGINAL);
    row(ProposalEvent.ProposalRemoved.class, REVIEW, NO_TEXT, ORIGINAL);
    row(ProposalEvent.RecommendationProposed.class, REVIEW, SHARED, MAY_QUOTE);
    row(ProtectionEvent.ProtectionCarried.class, AUTHOR, NO_TEXT, ORIGINAL);
    row(ProtectionEvent.ProtectionReviewed.class, CONFIRMATION, CONFINED, ORIGINAL);
    row(ProtectionEvent.ProtectionsRecorded.class, REVIEW, NO_TEXT, ORIGINAL);
    row(PublicReferralEvent.PublicReferralHandled.class, AUDITORS, CONFINED, ORIGINAL);
    row(PublicReferralEvent.PublicReferralRedacted.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(PublicReferralEvent.ReferralConflictRecorded.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(PublicReferralEvent.ReferralFormSwitched.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(PublicationEvent.ReleaseConfirmed.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(PublicationEvent.ReleaseKept.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(PublicationEvent.ReleasePrepared.class, REVIEW, RELEASED, MAY_QUOTE);
    row(PublicationEvent.ReleasePublished.class, REVIEW, SHARED, MAY_QUOTE);
    row(PublicationEvent.ReleaseReturned.class, REVIEW, RELEASED, MAY_QUOTE);
    row(PublicationEvent.ReleaseSubmitted.class, REVIEW, RELEASED, MAY_QUOTE);
    row(PublicationEvent.ReleaseWithdrawn.class, REVIEW, RELEASED, MAY_QUOTE);
    row(QuestionEvent.QuestionAsked.class, TASK, CONFINED, MAY_QUOTE);
    row(QuestionEvent.QuestionChased.class, TASK, NO_TEXT, ORIGINAL);
    row(QuestionEvent.QuestionReplied.class, TASK, CONFINED, ORIGINAL);
    row(QuestionEvent.QuestionWithdrawn.class, TASK, NO_TEXT, ORIGINAL);
    row(ReportEvent.ReportFiguresFrozen.class, REVIEW, RELEASED, MAY_QUOTE);
    row(ReportEvent.ReportRedirected.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(ReportEvent.ReportReturned.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(ReportEvent.ReportSectionRequested.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(ReportEvent.ReportSectionSaved.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(ReportEvent.ReportSignedOff.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(ReportEvent.ReportSubmitted.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(ReportEvent.ReportTextChecked.class, REVIEW, NO_TEXT, MAY_QUOTE);
    row(RestoreEvent.DatabaseRestored.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(RetentionEvent.HoldLifted.class, RETENTION_MANAGERS, CONFINED, ORIGINAL);
    row(RetentionEvent.HoldPlaced.class, RETENTION_MANAGERS, CONFINED, ORIGINAL);
    row(RetentionEvent.RetentionEnded.class, CASE_STATUS, NO_TEXT, ORIGINAL);
    row(ReturnEvent.ColleagueProposed.class, AGENCY, SHARED_IN_MATTER, ORIGINAL);
    row(ReturnEvent.MoreTimeRequested.class, AGENCY, SHARED_IN_MATTER, ORIGINAL);
    row(ReturnEvent.ReturnClosed.class, AGENCY, SHARED_IN_MATTER, ORIGINAL);
    row(ReturnEvent.ReturnProposalAnswered.class, AGENCY, SHARED_IN_MATTER, ORIGINAL);
    row(ReturnEvent.ReturnRestricted.class, AGENCY, NO_TEXT, ORIGINAL);
    row(ReturnEvent.ReturnUploaded.class, AGENCY, SHARED_IN_MATTER, ORIGINAL);
    row(ReviewEvent.CaseOpened.class, REVIEW, NO_TEXT, ORIGINAL);
    row(ReviewEvent.CasePassedOn.class, CASE_STATUS, CONFINED, ORIGINAL);
    row(ReviewEvent.CaseVoided.class, CASE_STATUS, CONFINED, ORIGINAL);
    row(ReviewEvent.ReviewEndedEarly.class, CASE_STATUS, CONFINED, ORIGINAL);
    row(ReviewEvent.ReviewContinued.class, REVIEW, NO_TEXT, ORIGINAL);
    row(ReviewEvent.FactsRecorded.class, REFERRAL, CONFINED, ORIGINAL);
    row(ReviewEvent.ReviewOpened.class, REFERRAL, SHARED_IN_MATTER, ORIGINAL);
    row(SamplingEvent.SampleDrawn.class, AUDITORS, NO_TEXT, ORIGINAL);
    row(ScrutinyAuditEvent.BlindAuditBegan.class, AUTHOR, NO_TEXT, ORIGINAL);
    row(ScrutinyAuditEvent.DiaryEntryAdded.class, AUTHOR, CONFINED, ORIGINAL);
    row(ScrutinyAuditEvent.DiaryEntryRemoved.class, AUTHOR, NO_TEXT, ORIGINAL);
    row(ScrutinyAuditEvent.JointAuditJoined.class, AUTHOR, NO_TEXT, ORIGINAL);
    row(ScrutinyAuditEvent.OwnDecisionRecorded.class, AUTHOR, CONFINED, ORIGINAL);
    row(ScrutinyAuditEvent.ScrutinyReportDrafted.class, AUTHOR, CONFINED, ORIGINAL);
    row(ScrutinyAuditEvent.ScrutinyReportSubmitted.class, REVIEW, SHARED_IN_MATTER, ORIGINAL);
    row(ScrutinyAuditEvent.ScrutinySampleTaken.class, AUTHOR, NO_TEXT, ORIGINAL);
    row(ScrutinyAuditEvent.WorksheetFiled.class, AUDITORS, CONFINED, ORIGINAL);
    row(ScrutinyAuditEvent.WorksheetSaved.class, AUTHOR, CONFINED, ORIGINAL);
    row(ScrutinyEvent.ChallengeAnswered.class, REVIEW, SHARED_IN_MATTER, ORIGINAL);
    row(ScrutinyEvent.DecisionChallenged.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(ScrutinyEvent.DecisionReopened.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(ScrutinyEvent.ScrutinyNoted.class, REVIEW, SHARED_IN_MATTER, MAY_QUOTE);
    row(WebhookEvent.WebhookSwitched.class, AUDITORS, NO_TEXT, ORIGINAL);
  }

  private static void row(
      Class<? extends JournalEvent> kind, Audience audience, Reach reach, Wording wording) {
    TABLE.put(kind, new EventTraits(audience, reach, wording));
  }

  public static EventTraits of(JournalEvent event) {
    return of(event.getClass());
  }

  static EventTraits of(Class<?> kind) {
    EventTraits traits = TABLE.get(kind);
    if (traits == null) {
      throw new IllegalStateException("No traits are declared for " + kind.getSimpleName());
    }
    return traits;
  }

  public boolean mayQuote() {
    return wording == MAY_QUOTE;
  }
}
