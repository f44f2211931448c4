package org.candour.api.common.json;

import java.time.LocalDate;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.store.ReadKind;
import org.candour.application.records.copies.Copy;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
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
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.journal.InvitationEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MinutesEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PolicyEvent;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RestoreEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.WebhookEvent;
import org.jspecify.annotations.Nullable;

/**
 * Fallbacks for codes added after the first API version, keyed by enum constant or class. A client
 * may fail on an unknown code, so it receives the nearest code that exists in its version.
 */
public record ApiVersionFallbacks(Map<Object, Fallback> all) {
  /** The request header with the date of the API version that a client was written against. */
  public static final String HEADER = "Candour-Description";

  /** The first API version, assumed when a client names none. */
  public static final LocalDate FIRST = LocalDate.of(2026, 12, 18);

  private static final LocalDate DECEMBER = LocalDate.of(2026, 12, 23);

  private static final LocalDate HOLDS = LocalDate.of(2026, 12, 25);

  /** The first API version to which the newer requirements apply. */
  public static final LocalDate DECEMBER_26 = LocalDate.of(2026, 12, 26);

  /** The API version of release 1.0.0. */
  public static final LocalDate DECEMBER_30 = LocalDate.of(2026, 12, 30);

  /** The API version of release 1.1.0. */
  public static final LocalDate DECEMBER_31 = LocalDate.of(2026, 12, 31);

  /** The API version that follows release 1.1.0. */
  public static final LocalDate JANUARY_2 = LocalDate.of(2027, 1, 2);

  /** The version at the top of the specification. A fallback names its own date, never this. */
  public static final LocalDate NEWEST = JANUARY_2;

  /** The first API version with partial dates (a year, or a month and year). */
  public static final LocalDate PARTLY_KNOWN = DECEMBER;

  /** All current fallbacks. */
  public static final ApiVersionFallbacks TODAY =
      new ApiVersionFallbacks(
          Map.<Object, Fallback>ofEntries(
              Map.entry(DecisionEvent.Agreed.class, fallbackTo(AccessEvent.DeclarationsMade.class)),
              Map.entry(
                  DecisionEvent.Agreed.Act.DECIDE,
                  new Fallback(DECEMBER_31, DecisionEvent.Agreed.Act.SETTLE)),
              Map.entry(AccessEvent.AnswerAgreed.class, fallbackTo(AccessEvent.AccessAsked.class)),
              Map.entry(
                  CorrectionEvent.RecordAnswered.class,
                  fallbackTo(ScrutinyEvent.ChallengeAnswered.class)),
              Map.entry(
                  ProgressEvent.SittingCalledOff.class,
                  fallbackTo(CorrectionEvent.Corrected.class)),
              Map.entry(
                  ReviewEvent.CaseSetAside.class, fallbackTo(CorrectionEvent.Corrected.class)),
              Map.entry(
                  DelayEvent.DelayStarted.class,
                  new Fallback(DECEMBER_31, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  DelayEvent.DelayReviewed.class,
                  new Fallback(DECEMBER_31, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  DelayEvent.DelayEnded.class,
                  new Fallback(DECEMBER_31, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReviewEvent.CasePassedOn.class,
                  new Fallback(DECEMBER_31, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReviewEvent.ReviewSetAside.class,
                  new Fallback(JANUARY_2, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  RetentionEvent.HoldPlaced.class,
                  new Fallback(HOLDS, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  RetentionEvent.HoldLifted.class,
                  new Fallback(HOLDS, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  RetentionEvent.RetentionEnded.class,
                  new Fallback(HOLDS, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CaseMigrationEvent.GoesByVersion.class,
                  fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  AgencyEvent.AgenciesAsked.class, fallbackTo(AgencyEvent.AgenciesNamed.class)),
              Map.entry(
                  AccessEvent.InviteeJoined.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReturnEvent.ReturnClosed.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReturnEvent.MoreTimeAsked.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReturnEvent.ColleagueProposed.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReturnEvent.ReturnProposalAnswered.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReturnEvent.ReturnUploaded.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReturnEvent.ReturnRestricted.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ProgressEvent.PackSent.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ProgressEvent.NoticeSent.class, fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(FileEvent.FileAttached.class, fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  MeetingEvent.MeetingFileAttached.class,
                  fallbackTo(MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  ActionPlanEvent.Recommended.class, fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ActionAgreed.class, fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ActionReported.class,
                  fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ActionChanged.class, fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ActionsReminded.class,
                  fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ActionAnswered.class,
                  fallbackTo(ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.RecommendationAnswered.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ActionReported.Progress.COMMITTED,
                  new Fallback(DECEMBER_26, ActionPlanEvent.ActionReported.Progress.UNDER_WAY)),
              Map.entry(
                  ActionPlanEvent.MeasureSet.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ImpactCheckBooked.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ActionPlanEvent.ImpactChecked.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ContactEvent.FamilyContactNamed.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ContactEvent.ContactDetailsRecorded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ContactEvent.ContactMade.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ContactEvent.ContactNoted.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ContactEvent.PromiseMade.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ContactEvent.PromiseClosed.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  FamilyEvent.RelativeAdded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  FamilyEvent.FamilyMemberChanged.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  FamilyEvent.RelativeRemoved.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  FamilyEvent.SubjectRecorded.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  FamilyEvent.SubjectWithdrawn.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.FindingRecorded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.FindingClassified.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.RecommendationClassified.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.BulletinSent.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.LearningMeetingArranged.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.LearningMeetingCancelled.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.AttendeeNamed.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.LearningMeetingHeld.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.LearningShared.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.CourseFindingsLinked.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.ParticipantAdded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  LearningEvent.SurveySent.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  FurtherReferralEvent.ReferralAdded.class,
                  new Fallback(DECEMBER_31, NoteEvent.CaseNoteAdded.class)),
              Map.entry(
                  FurtherReferralEvent.PersonReferred.class,
                  new Fallback(DECEMBER_31, NoteEvent.CaseNoteAdded.class)),
              Map.entry(
                  FurtherReferralEvent.FactsReferred.class,
                  new Fallback(DECEMBER_31, NoteEvent.CaseNoteAdded.class)),
              Map.entry(
                  NoteEvent.CaseNoteAdded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReportEvent.ReportSectionSaved.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReportEvent.ReportSubmitted.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReportEvent.ReportSectionRequested.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReportEvent.ReportFiguresFrozen.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReportEvent.ReportSignedOff.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ReportEvent.ReportReturned.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicationEvent.ReleasePrepared.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicationEvent.ReleaseSubmitted.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicationEvent.ReleaseConfirmed.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicationEvent.ReleaseReturned.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicationEvent.ReleasePublished.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicationEvent.ReleaseWithdrawn.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicationEvent.ReleaseKept.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(FieldKind.WEB_ADDRESS, new Fallback(DECEMBER_26, FieldKind.TEXT)),
              Map.entry(
                  AuditEvent.AuditQuestionsSet.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  AuditEvent.AuditSubjectRecorded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  AuditEvent.AuditSubjectRemoved.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  AuditEvent.AuditFormSent.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  AuditEvent.AuditModerated.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  AuditEvent.AuditConcernRaised.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  AuditEvent.AuditConcernUpdated.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommentEvent.DraftCirculated.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommentEvent.DraftCommented.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommentEvent.CommentAnswered.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CaseLinkEvent.CaseLinked.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CaseLinkEvent.CaseUnlinked.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  PublicReferralEvent.PublicReferralRedacted.class,
                  new Fallback(DECEMBER_31, DutyEvent.DutyDone.class)),
              Map.entry(Copy.Fate.KEPT, new Fallback(DECEMBER_31, Copy.Fate.ON_HOLD)),
              Map.entry(
                  PublicReferralEvent.ReferralFormSwitched.class,
                  new Fallback(DECEMBER_30, DutyEvent.DutyDone.class)),
              Map.entry(
                  PublicReferralEvent.ReferralConflictRecorded.class,
                  new Fallback(DECEMBER_31, DutyEvent.DutyDone.class)),
              Map.entry(
                  PublicReferralEvent.PublicReferralHandled.class,
                  new Fallback(DECEMBER_30, DutyEvent.DutyDone.class)),
              Map.entry(
                  PersonEvent.SessionsEnded.class,
                  new Fallback(DECEMBER_30, DutyEvent.DutyDone.class)),
              Map.entry(
                  PrivacyEvent.PrivacyNoticeSaved.class,
                  new Fallback(DECEMBER_30, DutyEvent.DutyDone.class)),
              Map.entry(
                  ProtectionEvent.ProtectionsRecorded.class,
                  new Fallback(DECEMBER_31, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  IdentifierKind.RESTRICTED, new Fallback(DECEMBER_31, IdentifierKind.REFERENCE)),
              Map.entry(
                  DisclosureEvent.MatchesConfirmed.class,
                  new Fallback(DECEMBER_30, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  BusinessEvent.MeetingSubmitted.class,
                  new Fallback(DECEMBER_30, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  ReportEvent.ReportRedirected.class,
                  new Fallback(DECEMBER_30, ReportEvent.ReportSubmitted.class)),
              Map.entry(
                  ReportEvent.ReportTextChecked.class,
                  new Fallback(DECEMBER_31, ReportEvent.ReportSectionSaved.class)),
              Map.entry(ReadKind.ACTIONS, fallbackTo(ReadKind.CASE)),
              Map.entry(
                  BusinessEvent.ItemRaised.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.ItemChanged.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.ItemClosed.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.MotionPut.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.PaperAttached.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.ItemActionsAgreed.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.StreamLinked.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.QuestionReceived.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.QuestionAnswered.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  BusinessEvent.MeetingPublished.class,
                  new Fallback(DECEMBER_26, MeetingEvent.MeetingCalled.class)),
              Map.entry(ReadKind.SEARCH, new Fallback(DECEMBER_26, ReadKind.CASE)),
              Map.entry(ReadKind.SUBJECT_ACCESS, new Fallback(DECEMBER_26, ReadKind.EXPORT)),
              Map.entry(
                  ScrutinyAuditEvent.ScrutinySampleTaken.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.BlindAuditBegan.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.OwnDecisionRecorded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.WorksheetSaved.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.WorksheetFiled.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.ScrutinyReportDrafted.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.ScrutinyReportSubmitted.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.DiaryEntryAdded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  ScrutinyAuditEvent.DiaryEntryRemoved.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(ReadKind.FILE, fallbackTo(ReadKind.PAPER)),
              Map.entry(FieldKind.CHRONOLOGY, fallbackTo(FieldKind.GROUP)),
              Map.entry(
                  CommissionEvent.CandidateRecorded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommissionEvent.ReviewerAppointed.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommissionEvent.ReviewerRemoved.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommissionEvent.CostRecorded.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommissionEvent.ReviewerAsked.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(
                  CommissionEvent.ReviewerReplied.class,
                  new Fallback(DECEMBER_26, ReviewEvent.FactsRecorded.class)),
              Map.entry(FieldKind.MONEY, new Fallback(DECEMBER_26, FieldKind.TEXT)),
              Map.entry(FieldKind.PERSON, new Fallback(DECEMBER_26, FieldKind.TEXT)),
              Map.entry(FieldKind.CASES, new Fallback(DECEMBER_26, FieldKind.TEXT)),
              Map.entry(FieldKind.DOCUMENT, new Fallback(DECEMBER_26, FieldKind.NUMBER)),
              Map.entry(EntryFlag.Kind.OUTSIDE, new Fallback(DECEMBER_30, EntryFlag.Kind.NOTE)),
              Map.entry(EntryFlag.Kind.UNDATED, new Fallback(DECEMBER_30, EntryFlag.Kind.NOTE)),
              Map.entry(EntryFlag.Kind.GAP, new Fallback(DECEMBER_26, EntryFlag.Kind.NOTE)),
              Map.entry(AccessEvent.TakesPart.class, fallbackTo(AccessEvent.AccessGiven.class)),
              Map.entry(
                  AccessEvent.TakesPartNoLonger.class, fallbackTo(AccessEvent.AccessEnded.class)),
              Map.entry(
                  MeetingEvent.MeetingMoved.class, fallbackTo(MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  MeetingEvent.MeetingCalledOff.class, fallbackTo(CorrectionEvent.Corrected.class)),
              Map.entry(
                  MeetingEvent.MeetingLinked.class, fallbackTo(MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  MeetingEvent.MeetingAnswered.class, fallbackTo(MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  MinutesEvent.MinutesSent.class, fallbackTo(MeetingEvent.MeetingCalled.class)),
              Map.entry(
                  MinutesEvent.MinutesAnswered.class, fallbackTo(MeetingEvent.MeetingCalled.class)),
              Map.entry(PolicyEvent.PolicySent.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  PolicyEvent.PolicyApproved.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  PolicyEvent.PolicyReturned.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  PolicyEvent.PolicyWithdrawn.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  PolicyEvent.ReadingConfirmed.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  RestoreEvent.DatabaseRestored.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(WebhookEvent.ProgramTold.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.PersonInvited.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.InvitationAccepted.class,
                  fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.InvitationWithdrawn.class,
                  fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.AccountConfirmationRequested.class,
                  new Fallback(DECEMBER_26, PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.AccountConfirmed.class,
                  new Fallback(DECEMBER_26, PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.AccountDeclined.class,
                  new Fallback(DECEMBER_26, PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.AccountChangeStarted.class,
                  new Fallback(DECEMBER_26, PersonEvent.PersonNamed.class)),
              Map.entry(
                  InvitationEvent.AccountChanged.class,
                  new Fallback(DECEMBER_26, PersonEvent.PersonNamed.class)),
              Map.entry(
                  OrganisationEvent.OrganisationRecorded.class,
                  new Fallback(DECEMBER_26, PersonEvent.PersonNamed.class)),
              Map.entry(
                  HistoryEvent.HistoryImported.class,
                  new Fallback(DECEMBER_26, DutyEvent.DutyDone.class)),
              Map.entry(
                  HistoryEvent.HistoryRemoved.class,
                  new Fallback(DECEMBER_26, DutyEvent.DutyDone.class)),
              Map.entry(PersonEvent.HowToReach.class, fallbackTo(PersonEvent.PersonNamed.class)),
              Map.entry(CalendarEvent.DaysClosed.class, fallbackTo(DutyEvent.DutyDone.class)),
              Map.entry(
                  CalendarEvent.DaysOpened.class, fallbackTo(CorrectionEvent.Corrected.class)),
              Map.entry(
                  CalendarEvent.DaysAnswered.class,
                  fallbackTo(ScrutinyEvent.ChallengeAnswered.class))));

  /** The version that introduced a code, and the code sent to older clients instead. */
  public record Fallback(LocalDate since, Object before) {}

  private static Fallback fallbackTo(Object before) {
    return new Fallback(DECEMBER, before);
  }

  public ApiVersionFallbacks {
    all = Map.copyOf(all);
  }

  /** Whether a request with this {@link #HEADER} was written for release 1.0.0 or earlier. */
  public static boolean predatesDecember31(@Nullable String header) {
    return header == null || LocalDate.parse(header).isBefore(DECEMBER_31);
  }

  /** Returns the dates of all API versions, oldest first. */
  public SortedSet<LocalDate> dates() {
    SortedSet<LocalDate> dates = new TreeSet<>();
    dates.add(FIRST);
    dates.add(NEWEST);
    all.values().forEach(later -> dates.add(later.since()));
    return dates;
  }

  /** Returns the code, or its nearest fallback in the given API version. */
  Object resolve(LocalDate apiVersion, Object code) {
    Fallback later = all.get(code);
    return later == null || !later.since().isAfter(apiVersion)
        ? code
        : resolve(apiVersion, later.before());
  }
}
