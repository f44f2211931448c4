package org.candour.engine.access;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.CalendarEvent;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DutyEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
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
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RestoreEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.SamplingEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.WebhookEvent;

/**
 * The audience of every kind of journal entry. There is no default: a kind that is missing here
 * fails the build ({@code AudiencesTest}) and cannot be read at run time.
 */
public final class Audiences {
  private static final Map<Audience, List<Class<? extends JournalEvent>>> KINDS =
      Map.ofEntries(
          Map.entry(
              Audience.REVIEW,
              List.of(
                  ReviewEvent.CaseOpened.class,
                  CaseMigrationEvent.GoesByVersion.class,
                  AccessEvent.DeclarationsMade.class,
                  NoteEvent.CaseNoteAdded.class,
                  CommentEvent.DraftCirculated.class,
                  CommentEvent.DraftCommented.class,
                  CommentEvent.CommentAnswered.class,
                  LearningEvent.FindingRecorded.class,
                  LearningEvent.FindingClassified.class,
                  LearningEvent.RecommendationClassified.class,
                  LearningEvent.BulletinSent.class,
                  LearningEvent.LearningMeetingArranged.class,
                  LearningEvent.LearningMeetingCancelled.class,
                  LearningEvent.AttendeeNamed.class,
                  LearningEvent.LearningMeetingHeld.class,
                  LearningEvent.LearningShared.class,
                  LearningEvent.CourseFindingsLinked.class,
                  LearningEvent.ParticipantAdded.class,
                  LearningEvent.SurveySent.class,
                  CommissionEvent.ReviewerAsked.class,
                  CommissionEvent.ReviewerReplied.class,
                  PublicationEvent.ReleasePrepared.class,
                  PublicationEvent.ReleaseSubmitted.class,
                  PublicationEvent.ReleaseConfirmed.class,
                  PublicationEvent.ReleaseReturned.class,
                  PublicationEvent.ReleasePublished.class,
                  PublicationEvent.ReleaseWithdrawn.class,
                  PublicationEvent.ReleaseKept.class,
                  ReportEvent.ReportSectionSaved.class,
                  ReportEvent.ReportSubmitted.class,
                  ReportEvent.ReportSignedOff.class,
                  ReportEvent.ReportReturned.class,
                  ScrutinyAuditEvent.ScrutinyReportSubmitted.class,
                  ReportEvent.ReportSectionRequested.class,
                  ReportEvent.ReportFiguresFrozen.class,
                  ScrutinyEvent.ScrutinyNoted.class,
                  ScrutinyEvent.ChallengeAnswered.class)),
          Map.entry(
              Audience.REFERRAL,
              List.of(ReviewEvent.ReviewOpened.class, ReviewEvent.FactsRecorded.class)),
          Map.entry(
              Audience.AGENCY,
              List.of(
                  AgencyEvent.AgenciesNamed.class,
                  AgencyEvent.AgenciesAsked.class,
                  AccessEvent.TakesPart.class,
                  AccessEvent.TakesPartNoLonger.class)),
          Map.entry(
              Audience.TASK,
              List.of(
                  ProgressEvent.StepDone.class,
                  ProgressEvent.NoticeSent.class,
                  ProgressEvent.DayPlanned.class,
                  ProgressEvent.Extended.class)),
          Map.entry(
              Audience.DELIBERATION,
              List.of(
                  ProgressEvent.SittingPlanned.class,
                  ProgressEvent.SittingCalledOff.class,
                  DecisionEvent.DecisionMade.class,
                  DecisionEvent.EndorsementGiven.class,
                  DecisionEvent.Agreed.class,
                  DecisionEvent.DisagreementRaised.class,
                  DecisionEvent.DisagreementEscalated.class,
                  DecisionEvent.DisagreementSettled.class,
                  DecisionEvent.AttendanceCorrected.class)),
          Map.entry(
              Audience.ACTION,
              List.of(
                  ActionPlanEvent.Recommended.class,
                  ActionPlanEvent.ActionAgreed.class,
                  ActionPlanEvent.ActionReported.class,
                  ActionPlanEvent.ActionChanged.class,
                  ActionPlanEvent.ActionAnswered.class,
                  ActionPlanEvent.ActionsReminded.class,
                  ActionPlanEvent.RecommendationAnswered.class,
                  ActionPlanEvent.MeasureSet.class,
                  ActionPlanEvent.ImpactCheckBooked.class,
                  ActionPlanEvent.ImpactChecked.class)),
          Map.entry(
              Audience.CONTACT,
              List.of(
                  ContactEvent.FamilyContactNamed.class,
                  ContactEvent.ContactDetailsRecorded.class,
                  ContactEvent.ContactMade.class,
                  ContactEvent.ContactNoted.class,
                  ContactEvent.PromiseMade.class,
                  ContactEvent.PromiseClosed.class)),
          Map.entry(
              Audience.FAMILY,
              List.of(
                  FamilyEvent.RelativeAdded.class,
                  FamilyEvent.FamilyMemberChanged.class,
                  FamilyEvent.RelativeRemoved.class)),
          Map.entry(
              Audience.COMMISSIONERS,
              List.of(
                  CommissionEvent.CandidateRecorded.class,
                  CommissionEvent.ReviewerAppointed.class,
                  CommissionEvent.ReviewerRemoved.class,
                  CommissionEvent.CostRecorded.class)),
          Map.entry(
              Audience.AUTHOR,
              List.of(
                  ScrutinyAuditEvent.ScrutinySampleTaken.class,
                  ScrutinyAuditEvent.BlindAuditBegan.class,
                  ScrutinyAuditEvent.OwnDecisionRecorded.class,
                  ScrutinyAuditEvent.WorksheetSaved.class,
                  ScrutinyAuditEvent.ScrutinyReportDrafted.class,
                  ScrutinyAuditEvent.DiaryEntryAdded.class,
                  ScrutinyAuditEvent.DiaryEntryRemoved.class)),
          Map.entry(
              Audience.AUDIT,
              List.of(
                  AuditEvent.AuditQuestionsSet.class,
                  AuditEvent.AuditSubjectRecorded.class,
                  AuditEvent.AuditSubjectRemoved.class,
                  AuditEvent.AuditFormSent.class,
                  AuditEvent.AuditModerated.class,
                  AuditEvent.AuditConcernRaised.class,
                  AuditEvent.AuditConcernUpdated.class)),
          Map.entry(Audience.ATTACHMENT, List.of(FileEvent.FileAttached.class)),
          Map.entry(
              Audience.AMENDED_ENTRY,
              List.of(CorrectionEvent.Corrected.class, CorrectionEvent.RecordAnswered.class)),
          Map.entry(
              Audience.CASE_STATUS,
              List.of(ReviewEvent.CaseSetAside.class, RetentionEvent.RetentionEnded.class)),
          Map.entry(
              Audience.CONFLICT_MANAGERS,
              List.of(AccessEvent.ConflictDeclared.class, AccessEvent.ConflictEnded.class)),
          Map.entry(
              Audience.ACCESS_MANAGERS,
              List.of(
                  AccessEvent.AccessAsked.class,
                  AccessEvent.AccessGiven.class,
                  AccessEvent.AccessRefused.class,
                  AccessEvent.AnswerAgreed.class,
                  AccessEvent.AccessEnded.class)),
          Map.entry(
              Audience.RETENTION_MANAGERS,
              List.of(RetentionEvent.HoldPlaced.class, RetentionEvent.HoldLifted.class)),
          Map.entry(
              Audience.MEETING,
              List.of(
                  MeetingEvent.MeetingCalled.class,
                  MeetingEvent.MeetingMoved.class,
                  MeetingEvent.MeetingCalledOff.class,
                  AttendanceEvent.Arrived.class,
                  AttendanceEvent.Departed.class,
                  AttendanceEvent.ChairTaken.class,
                  DutyEvent.DutyDone.class)),
          Map.entry(
              Audience.AGENDA_ITEM,
              List.of(
                  AgendaEvent.ItemListed.class,
                  AgendaEvent.InterestDeclared.class,
                  AgendaEvent.Invited.class,
                  AgendaEvent.InvitationEnded.class,
                  AgendaEvent.ItemConcluded.class)),
          Map.entry(
              Audience.MEETING_PAPERS,
              List.of(
                  MeetingEvent.MeetingLinked.class,
                  MeetingEvent.MeetingAnswered.class,
                  MeetingEvent.MeetingFileAttached.class,
                  BusinessEvent.ItemRaised.class,
                  BusinessEvent.ItemChanged.class,
                  BusinessEvent.ItemClosed.class,
                  BusinessEvent.MotionPut.class,
                  BusinessEvent.PaperAttached.class,
                  BusinessEvent.ItemActionsAgreed.class,
                  BusinessEvent.StreamLinked.class,
                  BusinessEvent.QuestionReceived.class,
                  BusinessEvent.QuestionAnswered.class,
                  BusinessEvent.MeetingPublished.class,
                  MinutesEvent.MinutesSent.class,
                  MinutesEvent.MinutesAnswered.class)),
          Map.entry(
              Audience.AUDITORS,
              List.of(
                  ErasureEvent.ValuesErased.class,
                  PersonEvent.PersonNamed.class,
                  InvitationEvent.PersonInvited.class,
                  InvitationEvent.InvitationAccepted.class,
                  InvitationEvent.InvitationWithdrawn.class,
                  InvitationEvent.AccountConfirmationRequested.class,
                  InvitationEvent.AccountConfirmed.class,
                  InvitationEvent.AccountDeclined.class,
                  InvitationEvent.AccountChangeStarted.class,
                  InvitationEvent.AccountChanged.class,
                  PersonEvent.HowToReach.class,
                  AppointmentEvent.Appointed.class,
                  AppointmentEvent.AppointmentEnded.class,
                  SamplingEvent.SampleDrawn.class,
                  ScrutinyAuditEvent.WorksheetFiled.class,
                  PolicyEvent.PolicySent.class,
                  PolicyEvent.PolicyApproved.class,
                  PolicyEvent.PolicyReturned.class,
                  PolicyEvent.PolicyWithdrawn.class,
                  PolicyEvent.ReadingConfirmed.class,
                  OrganisationEvent.OrganisationRecorded.class,
                  HistoryEvent.HistoryImported.class,
                  HistoryEvent.HistoryRemoved.class,
                  WebhookEvent.ProgramTold.class,
                  RestoreEvent.DatabaseRestored.class,
                  CalendarEvent.DaysClosed.class,
                  CalendarEvent.DaysOpened.class,
                  CalendarEvent.DaysAnswered.class)));

  private static final Map<Class<? extends JournalEvent>, Audience> BY_KIND =
      KINDS.entrySet().stream()
          .flatMap(row -> row.getValue().stream().map(kind -> Map.entry(kind, row.getKey())))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private Audiences() {}

  public static Audience of(JournalEvent event) {
    return of(event.getClass());
  }

  static Audience of(Class<?> kind) {
    Audience audience = BY_KIND.get(kind);
    if (audience == null) {
      throw new IllegalStateException("No audience is declared for " + kind.getSimpleName());
    }
    return audience;
  }
}
