package org.candour.application.common.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.SealedTypes;
import org.candour.domain.body.Actor;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.SeatTerms;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.AccessAsked;
import org.candour.domain.journal.AccessEvent.AccessEnded;
import org.candour.domain.journal.AccessEvent.AccessGiven;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AccessEvent.TakesPart;
import org.candour.domain.journal.AccessEvent.TakesPartNoLonger;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.ActionsReminded;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.AgendaEvent.InvitationEnded;
import org.candour.domain.journal.AgendaEvent.Invited;
import org.candour.domain.journal.AgendaEvent.ItemConcluded;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.journal.AttendanceEvent.ChairTaken;
import org.candour.domain.journal.AttendanceEvent.Departed;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemActionsAgreed;
import org.candour.domain.journal.BusinessEvent.ItemChanged;
import org.candour.domain.journal.BusinessEvent.ItemClosed;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.BusinessEvent.MeetingPublished;
import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.journal.BusinessEvent.PaperAttached;
import org.candour.domain.journal.BusinessEvent.QuestionAnswered;
import org.candour.domain.journal.BusinessEvent.QuestionReceived;
import org.candour.domain.journal.BusinessEvent.StreamLinked;
import org.candour.domain.journal.CalendarEvent.DaysAnswered;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysOpened;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CaseMigrationEvent.GoesByVersion;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.RecordAnswered;
import org.candour.domain.journal.DecisionEvent.Agreed;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.DutyEvent.DutyDone;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryContent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.journal.InvitationEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MeetingEvent.MeetingAnswered;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingCalledOff;
import org.candour.domain.journal.MeetingEvent.MeetingLinked;
import org.candour.domain.journal.MeetingEvent.MeetingMoved;
import org.candour.domain.journal.MinutesEvent.MinutesAnswered;
import org.candour.domain.journal.MinutesEvent.MinutesSent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.journal.PolicyEvent.PolicySent;
import org.candour.domain.journal.PolicyEvent.PolicyWithdrawn;
import org.candour.domain.journal.PolicyEvent.ReadingConfirmed;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProgressEvent.DayPlanned;
import org.candour.domain.journal.ProgressEvent.Extended;
import org.candour.domain.journal.ProgressEvent.SittingCalledOff;
import org.candour.domain.journal.ProgressEvent.SittingPlanned;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RestoreEvent.DatabaseRestored;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.CasePassedOn;
import org.candour.domain.journal.ReviewEvent.CaseSetAside;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.journal.Sitting;
import org.candour.domain.journal.Verdict;
import org.candour.domain.journal.WebhookEvent;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The bytes of an entry")
class JournalFormatTest {
  private static final AtInstant NOW = new AtInstant(Instant.parse("2026-03-02T09:15:00.123456Z"));
  private static final PersonId MO = new PersonId("mo");
  private static final Map<String, Value> ANSWERS =
      Map.of(
          "yes", new Value.YesNo(true),
          "choice", new Value.Choice("one"),
          "day", new Value.Moment(new OnDate(LocalDate.of(2026, 3, 2))),
          "moment", new Value.Moment(NOW),
          "whole", new Value.Whole(3),
          "nobody-knows", new Value.NotKnown(),
          "none", new Value.Nil(),
          "group",
              new Value.Rows(
                  List.of(
                      Map.of(
                          "born", new Value.Moment(new OnDate(LocalDate.of(2019, 3, 4))),
                          "kin", new Value.Choice("mother")),
                      Map.of("born", new Value.NotKnown()))));
  private static final Sitting SITTING =
      new Sitting(
          "panel",
          "m1",
          "i1",
          4,
          "00ff",
          Optional.of(MO),
          List.of(
              new Attendee(
                  MO,
                  Optional.of("police"),
                  Set.of("police"),
                  Set.of("inspector"),
                  Optional.of("seat"),
                  Set.of("tag"),
                  AttendanceClass.MEMBER,
                  MeetingMode.REMOTE,
                  "Inspector",
                  new SeatTerms("Seat", Optional.of("police"), 1, true, true))),
          List.of(new Vote(MO, "seat", Ballot.NO)),
          1,
          Map.of(),
          Set.of());

  private static final AttachedFile FILE =
      new AttachedFile("f1", "application/pdf", 312, "00ff", Optional.of(4L));

  static Stream<JournalEvent> everyKind() {
    return Stream.of(
        new CaseOpened("NS-2026-0001"),
        new FactsRecorded(ANSWERS),
        new ReviewOpened("review-1", "rapid", "police", ANSWERS),
        new AgenciesNamed("review-1", Set.of("police")),
        new StepDone("review-1", "returns", Optional.of("police"), Optional.empty(), ANSWERS),
        new SittingPlanned("review-1", "decide", "panel", "m1", "i1", NOW, Map.of()),
        new DayPlanned("review-1", "publish", NOW),
        new DecisionMade(
            "review-1", "decide", "review", ANSWERS, Optional.of(SITTING), Optional.of(7L)),
        new EndorsementGiven("review-1", "scrutiny", "challenge", ANSWERS),
        new Extended("review-1", "decide", "NS-H-1", LocalDate.of(2026, 4, 1), ANSWERS),
        new DisagreementRaised("review-1", "decide", ANSWERS, Optional.of(SITTING)),
        new DisagreementEscalated("review-1", "decide", 2, ANSWERS, Optional.of(SITTING)),
        new DisagreementSettled(
            "review-1", "decide", "review", ANSWERS, Optional.of(SITTING), Optional.of(7L)),
        new Corrected(3, "died", ANSWERS),
        new ValuesErased(List.of(new Erasure(2, "name", "v1")), ANSWERS),
        new ScrutinyNoted(ScrutinyNoted.Note.CHALLENGE, ANSWERS),
        new ScrutinyAuditEvent.ScrutinySampleTaken(
            NOW.day(),
            NOW.day(),
            Optional.empty(),
            "1",
            2,
            "00ff",
            true,
            List.of("NS-1"),
            List.of("r1")),
        new ScrutinyAuditEvent.BlindAuditBegan("DAUD-1"),
        new ScrutinyAuditEvent.OwnDecisionRecorded("DAUD-1", ANSWERS),
        new ScrutinyAuditEvent.WorksheetSaved("DAUD-1", ANSWERS),
        new ScrutinyAuditEvent.WorksheetFiled("DAUD-1", ANSWERS),
        new ScrutinyAuditEvent.ScrutinyReportDrafted(ANSWERS),
        new ScrutinyAuditEvent.ScrutinyReportSubmitted(NOW.day(), NOW.day(), ANSWERS),
        new ScrutinyAuditEvent.DiaryEntryAdded(
            ScrutinyAuditEvent.DiaryKind.OBSERVATION,
            NOW.day(),
            Optional.of("panel"),
            Optional.of("m1"),
            ANSWERS),
        new ScrutinyAuditEvent.DiaryEntryRemoved(3),
        new ChallengeAnswered(4, ANSWERS),
        new FurtherReferralEvent.ReferralAdded(
            "review-1",
            "R-1",
            1,
            "appraisal",
            "police",
            new OnDate(LocalDate.of(2026, 3, 2)),
            ANSWERS),
        new FurtherReferralEvent.PersonReferred("review-1", "R-1", 1, Optional.empty(), ANSWERS),
        new FurtherReferralEvent.FactsReferred(
            "review-1", "R-1", 0, Optional.of("subject"), ANSWERS),
        new NoteEvent.CaseNoteAdded(ANSWERS),
        new LearningEvent.FindingRecorded("review-1", "f1", Map.of()),
        new LearningEvent.FindingClassified(
            "review-1", "f1", List.of("neglect"), false, true, false, List.of("action-1")),
        new LearningEvent.RecommendationClassified(
            "review-1", "recommendation-1", List.of("neglect")),
        new LearningEvent.BulletinSent("review-1", "returns", List.of("police")),
        new LearningEvent.LearningMeetingArranged(
            "review-1", "e1", new OnDate(LocalDate.of(2026, 4, 1)), List.of("police"), Map.of()),
        new LearningEvent.AttendeeNamed("review-1", "e1", "police", AttendeeRole.AUDITOR, Map.of()),
        new LearningEvent.LearningMeetingHeld("review-1", "e1", List.of("police")),
        new LearningEvent.LearningShared(
            "review-1", "e1", "police", LocalDate.of(2026, 4, 2), Map.of()),
        new LearningEvent.LearningMeetingCancelled("review-1", "e1"),
        new LearningEvent.CourseFindingsLinked("review-1", List.of("f1")),
        new LearningEvent.ParticipantAdded("review-1", Map.of()),
        new LearningEvent.SurveySent("review-1", SurveyAudience.MANAGERS),
        new ContactEvent.FamilyContactNamed(MO),
        new ContactEvent.ContactDetailsRecorded(
            "relative-1", Map.of("avoid", new Value.YesNo(true))),
        new ContactEvent.ContactMade("review-1", "tell", "relative-1", Map.of()),
        new ContactEvent.ContactNoted("relative-1", Map.of()),
        new ContactEvent.PromiseMade("promise-1", "relative-1", LocalDate.of(2026, 4, 1), Map.of()),
        new ContactEvent.PromiseClosed("promise-1", "relative-1", Map.of()),
        new ActionPlanEvent.RecommendationAnswered(
            "recommendation-1",
            ActionPlanEvent.RecommendationAnswered.Response.SUPERSEDED,
            Optional.of("recommendation-2"),
            Map.of()),
        new ActionPlanEvent.MeasureSet("action-1", Map.of()),
        new ActionPlanEvent.ImpactCheckBooked("action-1", LocalDate.of(2026, 4, 1), Map.of()),
        new ActionPlanEvent.ImpactChecked(
            "action-1",
            ActionPlanEvent.ImpactChecked.Result.TOO_EARLY,
            Optional.of(LocalDate.of(2026, 9, 1)),
            Map.of()),
        new CommissionEvent.CandidateRecorded(
            "review-1", "appoint", Optional.of("suitable"), 120_050, Map.of()),
        new CommissionEvent.ReviewerAppointed(
            "review-1", "appoint", "reviewer", "appointment-1", 7, Map.of()),
        new CommissionEvent.CostRecorded(
            "review-1", CommissionEvent.CostKind.INVOICE, 30_025, Optional.of(8L), Map.of()),
        new CommissionEvent.ReviewerAsked(
            "review-1", Optional.of(LocalDate.of(2026, 4, 1)), Map.of()),
        new CommissionEvent.ReviewerReplied("review-1", 9, Map.of()),
        new CommissionEvent.ReviewerRemoved("review-1", "appointment-1", Map.of()),
        new CommentEvent.DraftCirculated(
            "review-1", "report", 2, Set.of("panel"), LocalDate.of(2026, 3, 20), ANSWERS),
        new AuditEvent.AuditQuestionsSet("review-1", ANSWERS),
        new AuditEvent.AuditSubjectRecorded("review-1", "subject-1", ANSWERS),
        new AuditEvent.AuditSubjectRemoved("review-1", "subject-1"),
        new AuditEvent.AuditFormSent("review-1", "police", "subject-1", ANSWERS),
        new AuditEvent.AuditModerated("review-1", "police", ANSWERS),
        new AuditEvent.AuditConcernRaised("review-1", "police", "subject-1", ANSWERS),
        new AuditEvent.AuditConcernUpdated("review-1", 7, ANSWERS),
        new CommentEvent.DraftCommented(
            "review-1", "report", 2, Optional.of("police"), false, ANSWERS),
        new CommentEvent.CommentAnswered("review-1", "report", 7, true, ANSWERS),
        new PublicationEvent.ReleasePrepared(
            "review-1",
            "publish",
            Optional.of("in-full"),
            List.of(5L),
            List.of("neglect"),
            ANSWERS),
        new PublicationEvent.ReleaseSubmitted("review-1", "publish", 7, MO, 2, 1, ANSWERS),
        new PublicationEvent.ReleaseConfirmed("review-1", "publish", 7),
        new PublicationEvent.ReleaseReturned("review-1", "publish", 7, ANSWERS),
        new PublicationEvent.ReleasePublished("review-1", "publish", 7, "r1", true, ANSWERS),
        new PublicationEvent.ReleaseWithdrawn("review-1", "publish", true, ANSWERS),
        new PublicationEvent.ReleaseKept("review-1", "publish"),
        new ReportEvent.ReportSectionSaved("review-1", "analysis", ANSWERS),
        new ReportEvent.ReportSubmitted("review-1", MO),
        new ReportEvent.ReportSectionRequested(
            "review-1", "analysis", MO, LocalDate.of(2026, 3, 20)),
        new ReportEvent.ReportFiguresFrozen("review-1", ANSWERS),
        new ReportEvent.ReportRedirected("review-1", MO, 2, ANSWERS),
        new ReportEvent.ReportSignedOff("review-1", 7),
        new ReportEvent.ReportTextChecked("review-1", List.of("analysis"), 7),
        new ReportEvent.ReportReturned("review-1", 7, ANSWERS),
        new FamilyEvent.RelativeAdded("relative-1", ANSWERS),
        new FamilyEvent.FamilyMemberChanged("relative-1", ANSWERS),
        new FamilyEvent.RelativeRemoved("relative-1"),
        new FamilyEvent.SubjectRecorded("relative-1", ANSWERS),
        new FamilyEvent.SubjectWithdrawn("relative-1"),
        new AttendanceCorrected("review-1", "decide", "panel", "m1", "i1", SITTING),
        new Agreed(
            "review-1", "decide", Agreed.Act.EXTEND, "NS-H-1", Optional.of(NOW.day()), ANSWERS),
        new RecordAnswered(7, RecordAnswered.Answer.NOT_THERE, ANSWERS),
        new SittingCalledOff("review-1", "decide", "panel", "m1", "i1"),
        new CasePassedOn(LocalDate.of(2026, 3, 2), ANSWERS),
        new DelayEvent.DelayStarted(
            "r1", DelayKind.INQUEST, LocalDate.of(2026, 3, 2), LocalDate.of(2026, 3, 2), ANSWERS),
        new DelayEvent.DelayReviewed(
            "r1", DelayKind.INQUEST, LocalDate.of(2026, 3, 2), LocalDate.of(2026, 3, 2), ANSWERS),
        new DelayEvent.DelayEnded("r1", LocalDate.of(2026, 3, 2)),
        new CaseSetAside(Optional.of("NS-2026-0001"), ANSWERS),
        new ReviewEvent.ReviewSetAside("review-1", Optional.of("review-2"), ANSWERS),
        new GoesByVersion(3, Set.of("review-1")),
        new FileEvent.FileAttached(
            Optional.of("review-1"),
            Optional.of("returns"),
            Optional.of("police"),
            FILE,
            ANSWERS,
            Optional.empty()),
        new MeetingEvent.MeetingFileAttached("m1", FILE, ANSWERS),
        new AgencyEvent.AgenciesAsked(
            "review-1",
            "returns",
            Set.of("police"),
            Optional.of(LocalDate.of(2026, 4, 1)),
            false,
            ANSWERS),
        new Recommended("recommendation-1", "review-1", Optional.of("returns"), ANSWERS),
        new ActionAgreed(
            "action-1",
            "review-1",
            Optional.of("returns"),
            Optional.of("recommendation-1"),
            "police",
            Optional.of(MO),
            LocalDate.of(2026, 4, 1),
            ANSWERS),
        new ActionReported("action-1", ActionReported.Progress.DONE, ANSWERS),
        new ActionChanged(
            "action-1", "police", Optional.empty(), LocalDate.of(2026, 4, 1), ANSWERS),
        new ActionsReminded(Set.of("action-1")),
        new ProgressEvent.NoticeSent("review-1", "notice", Set.of(MO)),
        new ActionAnswered("action-1", true, ANSWERS),
        new WebhookEvent.ProgramTold("c1", "cases.example.org", Set.of("case-referred"), true),
        new DatabaseRestored("r1", NOW.instant(), 4, 7, "00ff"),
        new TakesPart("police", MO, true),
        new TakesPartNoLonger("police", MO),
        new ConflictDeclared(MO, ANSWERS),
        new ConflictEnded(MO, ANSWERS),
        new DeclarationsMade(MO, Set.of("no-conflict")),
        new AccessAsked(MO, ANSWERS),
        new AccessGiven(MO, LocalDate.of(2026, 4, 1), ANSWERS),
        new AccessRefused(MO, ANSWERS),
        new AccessEnded(MO, ANSWERS),
        new AccessEvent.AnswerAgreed(
            MO,
            AccessEvent.AnswerAgreed.Reply.GIVE,
            Optional.of(LocalDate.of(2026, 4, 1)),
            ANSWERS),
        new Invited("m1", "i1", MO),
        new InvitationEnded("m1", "i1", MO),
        new MeetingCalled("m1", NOW, MeetingMode.IN_ROOM),
        new MeetingMoved("m1", NOW),
        new MeetingCalledOff("m1", ANSWERS),
        new MeetingLinked("m1", ANSWERS),
        new MeetingAnswered("m1", MO, false, Optional.of(MO)),
        new MinutesSent("m1", MO, ANSWERS),
        new MinutesAnswered("m1", 4, "00ff", true, ANSWERS),
        new ItemListed("m1", "i1", "case", "review-1", "decide"),
        new Arrived(
            "m1",
            MO,
            Optional.of("police"),
            Optional.empty(),
            AttendanceClass.DEPUTY,
            MeetingMode.IN_ROOM),
        new Departed("m1", MO),
        new ChairTaken("m1", MO),
        new InterestDeclared("m1", "i1", MO),
        new ItemConcluded("m1", "i1", "review"),
        new ItemRaised(
            Optional.of("m1"),
            "i1",
            Optional.of("financial"),
            true,
            Optional.empty(),
            Optional.empty(),
            Optional.of("board"),
            ANSWERS),
        new ItemChanged("m1", "i1", Optional.empty(), false, ANSWERS),
        new ItemClosed("m1", "i1", ItemOutcome.REFERRED, Optional.of("board"), ANSWERS),
        new MotionPut("m1", "i1", Optional.of("financial"), SITTING, false, ANSWERS),
        new PaperAttached("m1", "i1", FILE, ANSWERS),
        new ItemActionsAgreed("m1", "i1", "case", Set.of("action-1")),
        new StreamLinked("m1", ANSWERS),
        new QuestionReceived("m1", ANSWERS),
        new QuestionAnswered("m1", 4, ANSWERS),
        new MeetingPublished("m1", true),
        new BusinessEvent.MeetingSubmitted("m1", new PersonId("sam"), 1, ANSWERS),
        new ProtectionEvent.ProtectionsRecorded(
            List.of(), List.of(new ProtectionEvent.CopiedFile(5, 4)), List.of()),
        new DisclosureEvent.MatchesConfirmed(List.of(3L), List.of(7), ANSWERS),
        new ReturnEvent.ReturnClosed("review-1", "returns", "police", ANSWERS),
        new ReturnEvent.ReturnUploaded("review-1", "returns", "police", 4, ANSWERS),
        new ReturnEvent.MoreTimeAsked(
            "review-1", "returns", "police", LocalDate.of(2026, 4, 2), ANSWERS),
        new ReturnEvent.ColleagueProposed("review-1", "returns", "police", ANSWERS),
        new ReturnEvent.ReturnProposalAnswered("review-1", "returns", "police", 4, true, ANSWERS),
        new ReturnEvent.ReturnRestricted(
            "review-1", "returns", "police", Set.of("fact"), Set.of(4L)),
        new AccessEvent.InviteeJoined("police", new PersonId("invited 1"), MO),
        new CaseLinkEvent.CaseLinked("NO-2026-0002", CaseLinkEvent.Relation.SAME_FAMILY),
        new CaseLinkEvent.CaseUnlinked("NO-2026-0002"),
        new ProgressEvent.PackSent("review-1", "decide", "m1"),
        new DutyDone("audit", ANSWERS),
        new PersonNamed(MO, ANSWERS),
        new InvitationEvent.PersonInvited(new PersonId("invited 1")),
        new InvitationEvent.InvitationAccepted(new PersonId("invited 1"), MO),
        new InvitationEvent.InvitationWithdrawn(new PersonId("invited 1")),
        new InvitationEvent.AccountConfirmationRequested(
            new PersonId("invited 1"), MO, true, ANSWERS),
        new InvitationEvent.AccountConfirmed(7),
        new InvitationEvent.AccountDeclined(7),
        new InvitationEvent.AccountChangeStarted(new PersonId("invited 1"), MO),
        new InvitationEvent.AccountChanged(new PersonId("invited 1"), MO, new PersonId("mo-2")),
        new OrganisationEvent.OrganisationRecorded(
            "org-1", "schools", "Mill School", "Ash", false, ANSWERS),
        new PublicReferralEvent.PublicReferralRedacted(
            "R-7K3M-Q9XD", List.of("facts/name"), new PersonId("mo")),
        new PublicReferralEvent.ReferralFormSwitched(true),
        new PublicReferralEvent.ReferralConflictRecorded("R-7K3M-Q9XD", MO, true),
        new PublicReferralEvent.PublicReferralHandled(
            "R-7K3M-Q9XD", PublicReferralEvent.Handling.ERASED, ANSWERS),
        new PersonEvent.HowToReach(MO, ANSWERS),
        new PersonEvent.SessionsEnded(MO, MO),
        new PrivacyEvent.PrivacyNoticeSaved(true, ANSWERS),
        new HistoryEvent.HistoryImported(List.of("past-1"), 3),
        new HistoryEvent.HistoryRemoved(List.of("past-1"), Optional.of("item-1"), ANSWERS),
        new Appointed(
            "a1",
            MO,
            "police",
            new HoldsSeat("panel", "seat"),
            LocalDate.of(2026, 4, 1),
            Optional.of(LocalDate.of(2027, 3, 31)),
            ANSWERS),
        new AppointmentEnded(
            "a1", LocalDate.of(2026, 9, 1), true, AppointmentEnded.Because.LEFT, ANSWERS),
        new SampleDrawn(
            "48213377",
            2,
            Optional.of("rapid review"),
            LocalDate.of(2026, 1, 1),
            LocalDate.of(2026, 3, 31),
            5,
            "00ff",
            List.of("NS-2026-0003", "NS-2026-0001")),
        new PolicySent(3, LocalDate.of(2026, 4, 1), "00ff", Set.of(MO)),
        new PolicyApproved(3, "00ff"),
        new PolicyReturned(3, "00ff", ANSWERS),
        new PolicyWithdrawn(3, "00ff", ANSWERS),
        new ReadingConfirmed("NS-H-1", "Working days"),
        new DaysClosed(LocalDate.of(2026, 12, 24), LocalDate.of(2026, 12, 31), "Staff training"),
        new RetentionEvent.HoldPlaced(Optional.of("m1"), Optional.empty(), ANSWERS),
        new RetentionEvent.HoldLifted(Optional.empty(), Optional.of(new PersonId("mo")), ANSWERS),
        new RetentionEvent.RetentionEnded(Optional.empty(), Optional.empty()),
        new DaysOpened(7, false, ANSWERS),
        new DaysAnswered(8, true, ANSWERS));
  }

  @Test
  void cover_everything_an_entry_can_contain() {
    for (Holding holding :
        List.of(
            new HoldsPost("inspector"),
            new HoldsSeat("panel", "seat"),
            new Deputises("panel", "seat"),
            new WorksFor("police"))) {
      EntryContent content =
          content(
              new Appointed(
                  "a1",
                  MO,
                  "police",
                  holding,
                  LocalDate.of(2026, 4, 1),
                  Optional.empty(),
                  Map.of()));
      assertEquals(content, JournalFormat.read(JournalFormat.write(content), JournalFormat.NUMBER));
    }
  }

  private static EntryContent content(JournalEvent event) {
    Verdict verdict =
        new Verdict(
            false,
            List.of(
                new EntryFlag(
                    EntryFlag.Kind.LATE, Optional.of("NS-H-1"), "Completed after the due date.")),
            Map.of(
                "NS-E-1",
                new Finding(
                    "all of these",
                    Answer.NOT_KNOWN,
                    List.of(new Finding("The child died", Answer.NOT_KNOWN, List.of())))));
    return new EntryContent(
        new EntryMetadata(
            NOW, NOW.instant(), new Actor(MO, "Business manager"), EntryBasis.REPORT, 4, 2),
        event,
        verdict);
  }

  @Test
  void of_a_sitting_include_seat_holder_counts_only_when_given() {
    Sitting sitting =
        new Sitting(
            "panel",
            "m1",
            "i1",
            4,
            "00ff",
            Optional.of(MO),
            List.of(),
            List.of(),
            0,
            Map.of("seat", 2),
            Set.of(ChairTurn.ofPost("head")));
    EntryContent with =
        content(new AttendanceCorrected("review-1", "decide", "panel", "m1", "i1", sitting));
    EntryContent without =
        content(new AttendanceCorrected("review-1", "decide", "panel", "m1", "i1", SITTING));
    assertEquals(with, JournalFormat.read(JournalFormat.write(with), JournalFormat.NUMBER));
    assertTrue(text(with).contains("\"filled\":{\"seat\":2}"));
    assertFalse(text(without).contains("filled"));
  }

  private static String text(EntryContent content) {
    return new String(JournalFormat.write(content), java.nio.charset.StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @MethodSource("everyKind")
  void read_back_as_they_were_written(JournalEvent event) {
    EntryContent content = content(event);
    assertEquals(content, JournalFormat.read(JournalFormat.write(content), JournalFormat.NUMBER));
  }

  /** Covers the stored form that has no meeting field. */
  @Test
  void of_a_disagreement_without_a_meeting_field_read_as_having_no_meeting() {
    for (JournalEvent event :
        List.of(
            new DisagreementEscalated("review-1", "decide", 2, Map.of(), Optional.empty()),
            new DisagreementSettled(
                "review-1", "decide", "review", Map.of(), Optional.empty(), Optional.empty()))) {
      EntryContent content = content(event);
      String older = text(content).replace(",\"sitting\":null", "").replace(",\"adopts\":null", "");
      assertFalse(older.contains("sitting") || older.contains("adopts"), older);
      byte[] stored = older.getBytes(StandardCharsets.UTF_8);
      assertEquals(content, JournalFormat.read(stored, JournalFormat.NUMBER));
    }
  }

  @Test
  void are_known_for_every_kind_of_entry() {
    Set<Class<?>> tried = everyKind().map(Object::getClass).collect(Collectors.toSet());
    assertEquals(SealedTypes.leaves(JournalEvent.class).collect(Collectors.toSet()), tried);
  }

  @Test
  void of_a_format_that_is_not_known_are_refused() {
    byte[] written = JournalFormat.write(content(new CaseOpened("NS-2026-0001")));
    assertThrows(IllegalArgumentException.class, () -> JournalFormat.read(written, 2));
  }

  @Nested
  class Of_a_personal_value {
    @Test
    void contain_its_salted_hash_and_not_its_content() {
      Value personal = new Value.Personal("v1", "abcd", new Value.Text("Invented Name"));
      String written =
          new String(
              JournalFormat.write(content(new FactsRecorded(Map.of("name", personal)))),
              StandardCharsets.UTF_8);
      assertTrue(written.contains("abcd"));
      assertFalse(written.contains("Invented Name"));
    }

    @Test
    void read_back_as_erased_until_the_value_is_restored() {
      Value personal = new Value.Personal("v1", "abcd", new Value.Text("Invented Name"));
      byte[] written = JournalFormat.write(content(new FactsRecorded(Map.of("name", personal))));
      assertEquals(
          new Value.Erased(),
          JournalFormat.read(written, JournalFormat.NUMBER).what().answers().get("name").open());
    }
  }
}
