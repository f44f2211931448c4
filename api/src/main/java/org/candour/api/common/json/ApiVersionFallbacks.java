package org.candour.api.common.json;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  /** The second of the four API versions before release 1.0.0. */
  private static final LocalDate PRE_RELEASE_2 = LocalDate.of(2026, 12, 23);

  /** The third of them. */
  private static final LocalDate PRE_RELEASE_3 = LocalDate.of(2026, 12, 25);

  /** The last of them, and the first to which the newer requirements apply. */
  public static final LocalDate PRE_RELEASE_4 = LocalDate.of(2026, 12, 26);

  /** The API version of release 1.0.0. */
  public static final LocalDate RELEASE_1_0 = LocalDate.of(2026, 12, 30);

  /** The API version of release 1.1.0. */
  public static final LocalDate RELEASE_1_1 = LocalDate.of(2026, 12, 31);

  /** The API version of release 1.2.0. */
  public static final LocalDate RELEASE_1_2 = LocalDate.of(2027, 1, 2);

  /** The API version of the next release. It takes that release's name when it is pinned. */
  public static final LocalDate UNRELEASED = LocalDate.of(2027, 1, 4);

  /** The version at the top of the specification. A fallback names its own date, never this. */
  public static final LocalDate NEWEST = UNRELEASED;

  /** The first API version with partial dates (a year, or a month and year). */
  public static final LocalDate PARTLY_KNOWN = PRE_RELEASE_2;

  /** All current fallbacks, oldest version first. */
  public static final ApiVersionFallbacks DECLARED =
      of(
          addedIn(PRE_RELEASE_2, AccessEvent.AccessDecisionApproved.class)
              .fallingBackTo(AccessEvent.AccessRequested.class),
          addedIn(PRE_RELEASE_2, AccessEvent.RepresentativeRemoved.class)
              .fallingBackTo(AccessEvent.AccessRevoked.class),
          addedIn(PRE_RELEASE_2, AccessEvent.RepresentativeAdded.class)
              .fallingBackTo(AccessEvent.AccessGranted.class),
          addedIn(PRE_RELEASE_2, DecisionEvent.MemberAgreed.class)
              .fallingBackTo(AccessEvent.DeclarationsMade.class),
          addedIn(PRE_RELEASE_2, AgencyEvent.AgenciesAsked.class)
              .fallingBackTo(AgencyEvent.AgenciesNamed.class),
          addedIn(
                  PRE_RELEASE_2,
                  CalendarEvent.DaysReopened.class,
                  MeetingEvent.MeetingCancelled.class,
                  ProgressEvent.DecisionUnscheduled.class,
                  ReviewEvent.CaseVoided.class)
              .fallingBackTo(CorrectionEvent.Corrected.class),
          addedIn(PRE_RELEASE_2, CalendarEvent.DaysClosed.class)
              .fallingBackTo(DutyEvent.DutyDone.class),
          addedIn(PRE_RELEASE_2, FieldKind.CHRONOLOGY).fallingBackTo(FieldKind.GROUP),
          addedIn(
                  PRE_RELEASE_2,
                  MeetingEvent.MeetingInvitationAnswered.class,
                  MeetingEvent.MeetingFileAttached.class,
                  MeetingEvent.MeetingDetailsSet.class,
                  MeetingEvent.MeetingRescheduled.class,
                  MinutesEvent.MinutesAnswered.class,
                  MinutesEvent.MinutesSent.class)
              .fallingBackTo(MeetingEvent.MeetingCalled.class),
          addedIn(
                  PRE_RELEASE_2,
                  InvitationEvent.InvitationAccepted.class,
                  InvitationEvent.InvitationWithdrawn.class,
                  InvitationEvent.PersonInvited.class,
                  PersonEvent.ContactDetailsSet.class,
                  PolicyEvent.PolicyApproved.class,
                  PolicyEvent.PolicyReturned.class,
                  PolicyEvent.PolicySubmitted.class,
                  PolicyEvent.PolicyWithdrawn.class,
                  PolicyEvent.InterpretationConfirmed.class,
                  RestoreEvent.DatabaseRestored.class,
                  WebhookEvent.WebhookSwitched.class)
              .fallingBackTo(PersonEvent.PersonNamed.class),
          addedIn(PRE_RELEASE_2, ReadKind.ACTIONS).fallingBackTo(ReadKind.CASE),
          addedIn(PRE_RELEASE_2, ReadKind.FILE).fallingBackTo(ReadKind.PAPER),
          addedIn(
                  PRE_RELEASE_2,
                  ActionPlanEvent.ActionAgreed.class,
                  ActionPlanEvent.ActionAnswered.class,
                  ActionPlanEvent.ActionChanged.class,
                  ActionPlanEvent.ActionReported.class,
                  ActionPlanEvent.ActionsReminded.class,
                  ActionPlanEvent.Recommended.class,
                  CaseMigrationEvent.CaseMigrated.class,
                  FileEvent.FileAttached.class,
                  ProgressEvent.NoticeSent.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(
                  PRE_RELEASE_2,
                  CalendarEvent.CalendarChangeDecided.class,
                  CorrectionEvent.MeetingRecordAnswered.class)
              .fallingBackTo(ScrutinyEvent.ChallengeAnswered.class),
          addedIn(
                  PRE_RELEASE_3,
                  RetentionEvent.HoldLifted.class,
                  RetentionEvent.HoldPlaced.class,
                  RetentionEvent.RetentionEnded.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(PRE_RELEASE_4, ActionPlanEvent.ActionReported.Progress.COMMITTED)
              .fallingBackTo(ActionPlanEvent.ActionReported.Progress.UNDER_WAY),
          addedIn(
                  PRE_RELEASE_4,
                  HistoryEvent.HistoryImported.class,
                  HistoryEvent.HistoryRemoved.class)
              .fallingBackTo(DutyEvent.DutyDone.class),
          addedIn(PRE_RELEASE_4, EntryFlag.Kind.GAP).fallingBackTo(EntryFlag.Kind.NOTE),
          addedIn(PRE_RELEASE_4, FieldKind.DOCUMENT).fallingBackTo(FieldKind.NUMBER),
          addedIn(
                  PRE_RELEASE_4,
                  FieldKind.CASES,
                  FieldKind.MONEY,
                  FieldKind.PERSON,
                  FieldKind.WEB_ADDRESS)
              .fallingBackTo(FieldKind.TEXT),
          addedIn(
                  PRE_RELEASE_4,
                  BusinessEvent.ItemActionsAgreed.class,
                  BusinessEvent.ItemChanged.class,
                  BusinessEvent.ItemClosed.class,
                  BusinessEvent.ItemRaised.class,
                  BusinessEvent.MeetingPublished.class,
                  BusinessEvent.MotionPut.class,
                  BusinessEvent.PaperAttached.class,
                  BusinessEvent.QuestionAnswered.class,
                  BusinessEvent.QuestionReceived.class,
                  BusinessEvent.StreamLinked.class)
              .fallingBackTo(MeetingEvent.MeetingCalled.class),
          addedIn(
                  PRE_RELEASE_4,
                  InvitationEvent.AccountChangeStarted.class,
                  InvitationEvent.AccountChanged.class,
                  InvitationEvent.AccountConfirmationRequested.class,
                  InvitationEvent.AccountConfirmed.class,
                  InvitationEvent.AccountDeclined.class,
                  OrganisationEvent.OrganisationRecorded.class)
              .fallingBackTo(PersonEvent.PersonNamed.class),
          addedIn(PRE_RELEASE_4, ReadKind.SEARCH).fallingBackTo(ReadKind.CASE),
          addedIn(PRE_RELEASE_4, ReadKind.SUBJECT_ACCESS).fallingBackTo(ReadKind.EXPORT),
          addedIn(
                  PRE_RELEASE_4,
                  ActionPlanEvent.ImpactCheckBooked.class,
                  ActionPlanEvent.ImpactChecked.class,
                  ActionPlanEvent.MeasureSet.class,
                  ActionPlanEvent.RecommendationAnswered.class,
                  AuditEvent.AuditConcernRaised.class,
                  AuditEvent.AuditConcernUpdated.class,
                  AuditEvent.AuditFormSent.class,
                  AuditEvent.AuditModerated.class,
                  AuditEvent.AuditQuestionsSet.class,
                  AuditEvent.AuditSubjectRecorded.class,
                  AuditEvent.AuditSubjectRemoved.class,
                  CommentEvent.CommentAnswered.class,
                  CommentEvent.DraftCirculated.class,
                  CommentEvent.DraftCommented.class,
                  CommissionEvent.CandidateRecorded.class,
                  CommissionEvent.CostRecorded.class,
                  CommissionEvent.ReviewerAppointed.class,
                  CommissionEvent.ReviewerAsked.class,
                  CommissionEvent.ReviewerRemoved.class,
                  CommissionEvent.ReviewerReplied.class,
                  ContactEvent.ContactDetailsRecorded.class,
                  ContactEvent.ContactMade.class,
                  ContactEvent.ContactNoted.class,
                  ContactEvent.FamilyContactNamed.class,
                  ContactEvent.PromiseClosed.class,
                  ContactEvent.PromiseMade.class,
                  FamilyEvent.FamilyMemberChanged.class,
                  FamilyEvent.RelativeAdded.class,
                  FamilyEvent.RelativeRemoved.class,
                  LearningEvent.AttendeeNamed.class,
                  LearningEvent.BulletinSent.class,
                  LearningEvent.CourseFindingsLinked.class,
                  LearningEvent.FindingClassified.class,
                  LearningEvent.FindingRecorded.class,
                  LearningEvent.LearningMeetingArranged.class,
                  LearningEvent.LearningMeetingCancelled.class,
                  LearningEvent.LearningMeetingHeld.class,
                  LearningEvent.LearningShared.class,
                  LearningEvent.ParticipantAdded.class,
                  LearningEvent.RecommendationClassified.class,
                  LearningEvent.SurveySent.class,
                  NoteEvent.CaseNoteAdded.class,
                  PublicationEvent.ReleaseConfirmed.class,
                  PublicationEvent.ReleaseKept.class,
                  PublicationEvent.ReleasePrepared.class,
                  PublicationEvent.ReleasePublished.class,
                  PublicationEvent.ReleaseReturned.class,
                  PublicationEvent.ReleaseSubmitted.class,
                  PublicationEvent.ReleaseWithdrawn.class,
                  ReportEvent.ReportFiguresFrozen.class,
                  ReportEvent.ReportReturned.class,
                  ReportEvent.ReportSectionRequested.class,
                  ReportEvent.ReportSectionSaved.class,
                  ReportEvent.ReportSignedOff.class,
                  ReportEvent.ReportSubmitted.class,
                  ScrutinyAuditEvent.BlindAuditBegan.class,
                  ScrutinyAuditEvent.DiaryEntryAdded.class,
                  ScrutinyAuditEvent.DiaryEntryRemoved.class,
                  ScrutinyAuditEvent.OwnDecisionRecorded.class,
                  ScrutinyAuditEvent.ScrutinyReportDrafted.class,
                  ScrutinyAuditEvent.ScrutinyReportSubmitted.class,
                  ScrutinyAuditEvent.ScrutinySampleTaken.class,
                  ScrutinyAuditEvent.WorksheetFiled.class,
                  ScrutinyAuditEvent.WorksheetSaved.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(
                  RELEASE_1_0,
                  PersonEvent.SessionsEnded.class,
                  PrivacyEvent.PrivacyNoticeSaved.class,
                  PublicReferralEvent.PublicReferralHandled.class,
                  PublicReferralEvent.ReferralFormSwitched.class)
              .fallingBackTo(DutyEvent.DutyDone.class),
          addedIn(RELEASE_1_0, EntryFlag.Kind.OUTSIDE, EntryFlag.Kind.UNDATED)
              .fallingBackTo(EntryFlag.Kind.NOTE),
          addedIn(RELEASE_1_0, BusinessEvent.MeetingSubmitted.class)
              .fallingBackTo(MeetingEvent.MeetingCalled.class),
          addedIn(RELEASE_1_0, ReportEvent.ReportRedirected.class)
              .fallingBackTo(ReportEvent.ReportSubmitted.class),
          addedIn(
                  RELEASE_1_0,
                  AccessEvent.InviteeJoined.class,
                  CaseLinkEvent.CaseLinked.class,
                  CaseLinkEvent.CaseUnlinked.class,
                  DisclosureEvent.MatchesConfirmed.class,
                  FamilyEvent.SubjectRecorded.class,
                  FamilyEvent.SubjectWithdrawn.class,
                  ProgressEvent.PackSent.class,
                  ReturnEvent.ColleagueProposed.class,
                  ReturnEvent.MoreTimeRequested.class,
                  ReturnEvent.ReturnClosed.class,
                  ReturnEvent.ReturnProposalAnswered.class,
                  ReturnEvent.ReturnRestricted.class,
                  ReturnEvent.ReturnUploaded.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(RELEASE_1_1, Copy.Fate.KEPT).fallingBackTo(Copy.Fate.ON_HOLD),
          addedIn(RELEASE_1_1, DecisionEvent.MemberAgreed.Act.DECIDE)
              .fallingBackTo(DecisionEvent.MemberAgreed.Act.SETTLE),
          addedIn(
                  RELEASE_1_1,
                  PublicReferralEvent.PublicReferralRedacted.class,
                  PublicReferralEvent.ReferralConflictRecorded.class)
              .fallingBackTo(DutyEvent.DutyDone.class),
          addedIn(RELEASE_1_1, IdentifierKind.RESTRICTED).fallingBackTo(IdentifierKind.REFERENCE),
          addedIn(
                  RELEASE_1_1,
                  FurtherReferralEvent.FactsReferred.class,
                  FurtherReferralEvent.PersonReferred.class,
                  FurtherReferralEvent.ReferralAdded.class)
              .fallingBackTo(NoteEvent.CaseNoteAdded.class),
          addedIn(RELEASE_1_1, ReportEvent.ReportTextChecked.class)
              .fallingBackTo(ReportEvent.ReportSectionSaved.class),
          addedIn(
                  RELEASE_1_1,
                  DelayEvent.DelayEnded.class,
                  DelayEvent.DelayReviewed.class,
                  DelayEvent.DelayStarted.class,
                  ProtectionEvent.ProtectionsRecorded.class,
                  ReviewEvent.CasePassedOn.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(
                  UNRELEASED,
                  ActionPlanEvent.ActionTimeDeclined.class,
                  ActionPlanEvent.ActionTimeRequested.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(UNRELEASED, AgencyEvent.AgenciesLeftOut.class, ReviewEvent.ReviewContinued.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(
                  UNRELEASED,
                  QuestionEvent.QuestionAsked.class,
                  QuestionEvent.QuestionChased.class,
                  QuestionEvent.QuestionReplied.class,
                  QuestionEvent.QuestionWithdrawn.class)
              .fallingBackTo(NoteEvent.CaseNoteAdded.class),
          addedIn(
                  UNRELEASED,
                  ProposalEvent.ActionProposed.class,
                  ProposalEvent.ProposalAdopted.class,
                  ProposalEvent.ProposalRemoved.class,
                  ProposalEvent.RecommendationProposed.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(
                  UNRELEASED,
                  CommentEvent.DraftSentToAgency.class,
                  CommentEvent.FactCheckDeclined.class,
                  CommentEvent.FactCheckProposed.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(UNRELEASED, ScrutinyEvent.DecisionChallenged.class)
              .fallingBackTo(ScrutinyEvent.ScrutinyNoted.class),
          addedIn(UNRELEASED, ScrutinyEvent.DecisionReopened.class)
              .fallingBackTo(ScrutinyEvent.ChallengeAnswered.class),
          addedIn(UNRELEASED, ScrutinyAuditEvent.JointAuditJoined.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(RELEASE_1_2, ReviewEvent.ReviewEndedEarly.class)
              .fallingBackTo(ReviewEvent.FactsRecorded.class),
          addedIn(
                  UNRELEASED,
                  MeetingEvent.AgendaOrdered.class,
                  MeetingEvent.MeetingModeChanged.class)
              .fallingBackTo(MeetingEvent.MeetingDetailsSet.class),
          addedIn(
                  UNRELEASED,
                  ProtectionEvent.ProtectionCarried.class,
                  ProtectionEvent.ProtectionReviewed.class)
              .fallingBackTo(ProtectionEvent.ProtectionsRecorded.class));

  /** The version that introduced a code, and the code sent to older clients instead. */
  public record Fallback(LocalDate since, Object before) {}

  private record Added(LocalDate version, List<Object> codes) {
    ApiVersionFallbacks fallingBackTo(Object before) {
      Fallback fallback = new Fallback(version, before);
      return new ApiVersionFallbacks(
          codes.stream().collect(Collectors.toMap(code -> code, code -> fallback)));
    }
  }

  private static Added addedIn(LocalDate version, Object... codes) {
    return new Added(version, List.of(codes));
  }

  /** Joins the groups, and fails if a code is in two of them. */
  private static ApiVersionFallbacks of(ApiVersionFallbacks... groups) {
    return new ApiVersionFallbacks(
        Stream.of(groups)
            .flatMap(group -> group.all().entrySet().stream())
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  public ApiVersionFallbacks {
    all = Map.copyOf(all);
  }

  /** Whether a request with this {@link #HEADER} names an earlier version than the given one. */
  public static boolean predates(@Nullable String header, LocalDate version) {
    return (header == null ? FIRST : LocalDate.parse(header)).isBefore(version);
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
