package org.candour.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.records.audittrail.ExportSummary;
import org.candour.domain.body.Actor;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.LeadEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.Engine;
import org.candour.engine.Northshire;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.family.Family;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.text.FormattedEntry;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Each kind of case entry")
class CaseEntryDescriptionsTest {
  private static final Instant NOW = Instant.parse("2026-04-01T10:00:00Z");
  private static final LocalDate DAY = LocalDate.of(2026, 4, 1);
  private static final PersonId MO = new PersonId("mo");
  private static final Map<String, Value> REASON = Map.of("reason", new Value.Text("So it is."));
  private static final Map<String, Value> TEXT = Map.of("text", new Value.Text("Seen."));

  private static final String SAID =
      """
      1 Case opened
      2 Case details updated
      3 Another review opened: Rapid review | Referring agency: Northshire Police.
      4 Agencies added to the review | Northshire Council, Northshire Police.
      5 Return what you hold | Northshire Police: nothing held.
      6 Meeting booked: What happens next | Review Panel, 1 April 2026.
      7 Date set: What happens next | 1 April 2026.
      8 Deadline extended: Return what you hold | Now due by the end of 1 April 2026.
      9 Disagreement recorded: What happens next | Review Panel, with Chief inspector. 1 disagreed. \
      1 withdrew because of a conflict of interest.
      10 Disagreement escalated: What happens next | Escalated to the Chief Executive. Review \
      Panel, with Chief inspector. 1 disagreed. 1 withdrew because of \
      a conflict of interest.
      11 Disagreement settled: Learning exercise | Review Panel, with Chief inspector. 1 disagreed. \
      1 withdrew because of a conflict of interest. \
      Confirms the decision of 1 April 2026.
      12 Decision recorded: Learning exercise | Review Panel, with Chief inspector. 1 disagreed. \
      1 withdrew because of a conflict of interest.
      13 Scrutineer's answer: Agrees
      14 Attendance corrected at the Review Panel
      15 Entry 2 corrected | Corrected: The child died.
      16 Entry 3 corrected | The date was corrected.
      17 Entry 4 corrected | The entry was withdrawn.
      18 Personal information erased | What happened, in entry 3.
      19 Scrutineer’s challenge
      20 Response to the challenge in entry 19 recorded
      21 Conflict of interest declared: Mo Field | They can no longer see this case.
      22 Conflict of interest ended: Mo Field
      23 Declaration made: Mo Field
      24 Access requested for Mo Field
      25 Mo Field was granted access to the case | Access ends after 1 April 2026.
      26 Access request refused: Mo Field
      27 Access ended: Ash Ford
      28 Agreed: Scrutineer's answer: Agrees | Individual agreement by one member.
      29 Agreed: an extension for “Return what you hold”, until 1 April 2026 | Individual agreement \
      by one member.
      30 Meeting record in entry 12: “I did not attend”
      31 Booking cancelled: What happens next | Review Panel.
      32 Opened by mistake | The correct case is NS-2.
      33 Contact for Northshire Police: Mo Field
      34 No longer represents Northshire Police: Mo Field
      35 Moved to version 2 of the policy | Earlier entries still follow the previous version.
      36 Agreed: Mo Field can see the case, until 1 April 2026 | Individual agreement by one member.
      37 New version of a file: Return what you hold, Northshire Police | It replaces the file in \
      entry 4.
      38 Chased: Return what you hold | Northshire Police.
      39 Requested: Return what you hold | Northshire Police to reply by 1 April 2026.
      40 Recommendation 1 | From: What happens next.
      41 Action 1 agreed | Northshire Police, due 1 April 2026. It addresses recommendation 1.
      42 Action 1 sent for sign-off
      43 Action 1 changed | Northshire Council, due 1 April 2026.
      44 Action 1 signed off
      45 Chased action 2, 10
      46 Notice emailed: Return what you hold | To Mo Field. The task is complete when the \
      email has been sent to all recipients.
      47 Return what you hold | The notice in entry 46 was emailed to all recipients.
      48 Legal hold placed | Nothing in this record can be erased.
      49 Legal hold lifted
      50 Erased at the end of the retention period
      51 Family member added
      52 Family member’s details changed | Sam Reed (father).
      53 Family member removed | Sam Reed (father).
      54 Case note added
      55 Report edited: analysis
      56 Report sent to Mo Field for sign-off
      57 Report returned for changes
      58 Report signed off
      59 Mo Field asked to write “analysis” by 20 March 2026
      60 Figures frozen for approval
      61 Version 2 of a document sent for comment | Sent to Review Panel. Comments close on 20 March 2026.
      62 Audit questions set
      63 Subject 1 recorded
      64 Subject 1 removed from the audit
      65 Audit form received: Northshire Police, Subject 1
      66 Grades moderated: Northshire Police
      67 Urgent concern raised: Northshire Police, Subject 1
      68 Urgent concern updated | It was raised in entry 7.
      69 Comment on version 2 of a document: Northshire Police
      70 Comment on a document accepted | It answers entry 7.
      71 Family contact named | Mo Field.
      72 Contact details recorded | Sam Reed (father).
      73 Outcome recorded: Return what you hold | Sam Reed (father).
      74 Contact noted
      75 Promise made to the family, due 1 April 2026 | Sam Reed (father).
      76 Promise to the family closed | Sam Reed (father).
      77 Recommendation 1 superseded | Recommendation 2 replaces it.
      78 Measure set for action 1
      79 Impact check booked for action 1 | Due 1 April 2026.
      80 Impact of action 1 checked | Too early to say. Check again by 1 April 2026.
      81 Candidate for reviewer recorded | Quote: £1,200.50.
      82 Candidate appointed to this review
      83 Invoice recorded | £300.25.
      84 Written request sent to the reviewer | Reply due by 1 April 2026.
      85 Reviewer replied to a written request
      86 Reviewer’s appointment ended
      87 Publication prepared
      88 Publication sent to Mo Field for confirmation | Details of the case that the search \
      found: 2. Parts that it could not check: 1.
      89 Publication returned for changes
      90 Publication confirmed by a second person
      91 Published on the public page
      92 Publication to stay public after the case is erased
      93 Publication withdrawn urgently
      94 Finding recorded
      95 Themes of a finding confirmed | Themes: Neglect. Something to improve, found before. Not shared beyond the review.
      96 Themes of a recommendation confirmed | Themes: Neglect.
      97 Bulletin sent | Sent to: Northshire Police.
      98 Learning event arranged for 1 April 2026 | Invited: Northshire Police.
      99 Attendee named for Northshire Police | Role: Auditor.
      100 Attendance at a learning event recorded | Attended: Northshire Police.
      101 Learning shared by Northshire Police | Staff were briefed on 2 April 2026.
      102 Learning event cancelled
      103 Findings linked to the course | Number linked: 1.
      104 Participant added
      105 Survey sent to the managers who had not answered
      106 Possible personal details confirmed for sharing
      107 Request closed: return not received | Northshire Police.
      108 More time requested | Northshire Police asked for until 2 April 2026.
      109 Colleague proposed as contact | Northshire Police.
      110 Agency’s request agreed | Northshire Police asked in entry 4.
      111 Restrictions on a return set | Northshire Police: 1 answer and 1 file restricted.
      112 Invited contact for Northshire Police joined: Mo Field
      113 Report redirected to Mo Field for sign-off
      114 Linked to case NO-2026-0002 | Same family.
      115 Unlinked from case NO-2026-0002
      116 Further subject recorded | Sam Reed (father).
      117 Further subject withdrawn | Sam Reed (father).
      118 Meeting pack sent: What happens next
      119 Return uploaded | Northshire Police: the file in entry 4.
      120 Report checked: analysis
      121 Protected information withheld
      122 Further referral added | Referral R-1 was received on 2 March 2026.
      123 Person in a further referral | As given in referral R-1.
      124 Case details in a further referral | As given in referral R-1.
      125 Passed to another area | Agreed on 1 April 2026.
      126 Review ended: another review | Opened by mistake.
      127 Delay recorded | Delayed for an inquest since 1 April 2026. To be reviewed by 1 April 2026.
      128 Delay reviewed | Delayed for an inquest since 1 April 2026. To be reviewed by 1 April 2026.
      129 Delay ended | Ended on 1 April 2026.
      130 Copied from another record: a conflict of interest for Mo Field | Both records name the same person.
      131 Protection lifted | It concerns a conflict of interest for Mo Field.
      132 Reviews joined | “another review” keeps the referral date and the decision of “another review”.
      133 Question put to an agency | Northshire Police to reply by 8 April 2026.
      134 Agency reminded of a question | Northshire Police: the question in entry 4.
      135 Reply to a question received | Northshire Police: the question in entry 4.
      136 Question withdrawn | Northshire Police: the question in entry 4.
      137 Recommendation proposed
      138 Action proposed | Northshire Police, due 1 April 2026.
      139 Proposal removed
      140 Proposal adopted as action 2
      141 Fact check of version 2 of a document requested | To be sent to Northshire Police.
      142 Fact check of a document declined
      143 Version 2 of a document sent to Northshire Police | Comments are due by 1 April 2026.
      144 More time requested for action 1 | Until 1 April 2026.
      145 More time declined for action 1
      146 Audit AUD-2026-0001 disagreed with the decision
      147 The national Panel disagreed with the decision
      148 Decision to be made again, in response to the challenge in entry 19
      149 Agencies left out of a request | Northshire Police.
      150 Added to the log | Only the business unit can read it.
      151 Saved email kept in the log | It belongs to entry 150.
      152 Entry 150 pinned as “Where we are”
      153 To-do set for Mo Field | It is due on 20 March 2026.
      154 To-do done | It was set in entry 153.
      155 Mo Field became the lead officer
      156 Task chased by a call | The call was on 1 March 2026. It was promised for 20 March 2026. Only the business unit can read this.
      157 File left out of packs | It was attached in entry 4.
      158 To-do changed | It was set in entry 153, and is now for Mo Field. It is due on 23 March 2026.
      159 Contact with the family paused | Asked for on 2 March 2026. To be checked on 20 March 2026.
      160 Pause in contact with the family ended
      161 Parallel proceedings updated
      162 Referral taken on by the business unit
      163 Target set: What happens next | 23 March 2026.
      164 Date of a question changed | Northshire Police: the question in entry 4. The reply is now due by 9 April 2026.
      """;

  private static List<JournalEvent> events() {
    Optional<Sitting> sitting = Optional.of(sitting());
    return List.of(
        new ReviewEvent.CaseOpened("NS-1"),
        new ReviewEvent.FactsRecorded(Map.of("died", new Value.YesNo(false))),
        new ReviewEvent.ReviewOpened(
            "r1", "rapid", "police", Map.of("summary", new Value.Text("A fall."))),
        new AgencyEvent.AgenciesNamed("r1", Set.of("police", "council")),
        new ProgressEvent.StepDone(
            "r1", "returns", Optional.of("police"), Optional.of("nothing-held"), Map.of()),
        new ProgressEvent.DecisionScheduled(
            "r1", "what-next", "panel", "m1", "i1", new OnDate(DAY), Map.of()),
        new ProgressEvent.StepDatePlanned("r1", "what-next", new OnDate(DAY)),
        new ProgressEvent.DeadlineExtended("r1", "returns", "NS-H-03", DAY, REASON),
        new DecisionEvent.DisagreementRaised("r1", "what-next", REASON, sitting),
        new DecisionEvent.DisagreementEscalated("r1", "what-next", 1, REASON, sitting),
        new DecisionEvent.DisagreementSettled(
            "r1", "what-next", "exercise", Map.of(), sitting, Optional.of(7L)),
        new DecisionEvent.DecisionMade(
            "r1", "what-next", "exercise", Map.of(), sitting, Optional.empty()),
        new DecisionEvent.EndorsementGiven("r1", "scrutiny", "agree", Map.of()),
        new DecisionEvent.AttendanceCorrected("r1", "what-next", "panel", "m1", "i1", sitting()),
        new CorrectionEvent.Corrected(
            2, "died", Map.of("died", new Value.YesNo(true), "why", new Value.Text("Misread."))),
        new CorrectionEvent.Corrected(
            3, "happened", Map.of("happened", new Value.Moment(new OnDate(DAY)))),
        new CorrectionEvent.Corrected(4, "withdrawn", Map.of("withdrawn", new Value.YesNo(true))),
        new ErasureEvent.ValuesErased(
            List.of(new ErasureEvent.Erasure(3, "summary", "v1")), REASON),
        new ScrutinyEvent.ScrutinyNoted(
            ScrutinyEvent.ScrutinyNoted.Note.CHALLENGE, Optional.empty(), TEXT),
        new ScrutinyEvent.ChallengeAnswered(19, TEXT),
        new AccessEvent.ConflictDeclared(MO, REASON),
        new AccessEvent.ConflictEnded(MO, REASON),
        new AccessEvent.DeclarationsMade(MO, Set.of()),
        new AccessEvent.AccessRequested(MO, REASON),
        new AccessEvent.AccessGranted(MO, DAY, REASON),
        new AccessEvent.AccessRefused(MO, REASON),
        new AccessEvent.AccessRevoked(new PersonId("ash"), REASON),
        new DecisionEvent.MemberAgreed(
            "r1",
            "scrutiny",
            DecisionEvent.MemberAgreed.Act.ENDORSE,
            "agree",
            Optional.empty(),
            Map.of()),
        new DecisionEvent.MemberAgreed(
            "r1",
            "returns",
            DecisionEvent.MemberAgreed.Act.EXTEND,
            "NS-H-03",
            Optional.of(DAY),
            REASON),
        new CorrectionEvent.MeetingRecordAnswered(
            12, CorrectionEvent.MeetingRecordAnswered.Answer.NOT_THERE, Map.of()),
        new ProgressEvent.DecisionUnscheduled("r1", "what-next", "panel", "m1", "i1"),
        new ReviewEvent.CaseVoided(Optional.of("NS-2"), REASON),
        new AccessEvent.RepresentativeAdded("police", MO, true),
        new AccessEvent.RepresentativeRemoved("police", MO),
        new CaseMigrationEvent.CaseMigrated(2, Set.of("r1")),
        new AccessEvent.AccessDecisionApproved(
            MO, AccessEvent.AccessDecisionApproved.Reply.GIVE, Optional.of(DAY), REASON),
        new FileEvent.FileAttached(
            Optional.of("r1"),
            Optional.of("returns"),
            Optional.of("police"),
            new AttachedFile("f1", "application/pdf", 312, "00ff", Optional.of(4L)),
            Map.of(AttachedFile.NAME, new Value.Text("Notes.pdf")),
            Optional.empty()),
        new AgencyEvent.AgenciesAsked(
            "r1", "returns", Set.of("police"), Optional.empty(), true, Map.of()),
        new AgencyEvent.AgenciesAsked(
            "r1", "returns", Set.of("police"), Optional.of(DAY), false, REASON),
        new ActionPlanEvent.Recommended(
            "recommendation-1", "r1", Optional.of("what-next"), Map.of()),
        new ActionPlanEvent.ActionAgreed(
            "action-1",
            "r1",
            Optional.empty(),
            Optional.of("recommendation-1"),
            "police",
            Optional.of(MO),
            DAY,
            Map.of()),
        new ActionPlanEvent.ActionReported(
            "action-1", ActionPlanEvent.ActionReported.Progress.DONE, Map.of()),
        new ActionPlanEvent.ActionChanged("action-1", "council", Optional.empty(), DAY, REASON),
        new ActionPlanEvent.ActionAnswered("action-1", true, Map.of()),
        new ActionPlanEvent.ActionsReminded(Set.of("action-10", "action-2")),
        new ProgressEvent.NoticeSent("r1", "returns", Set.of(MO)),
        ProgressEvent.StepDone.byMail("r1", "returns", 46),
        new RetentionEvent.HoldPlaced(Optional.empty(), Optional.empty(), REASON),
        new RetentionEvent.HoldLifted(Optional.empty(), Optional.empty(), REASON),
        new RetentionEvent.RetentionEnded(Optional.empty(), Optional.empty()),
        new FamilyEvent.RelativeAdded(
            "relative-1",
            Map.of("name", new Value.Text("Sam Reed"), "relationship", new Value.Choice("father"))),
        new FamilyEvent.FamilyMemberChanged(
            "relative-1", Map.of("household", new Value.YesNo(true))),
        new FamilyEvent.RelativeRemoved("relative-1"),
        new NoteEvent.CaseNoteAdded(Map.of()),
        new ReportEvent.ReportSectionSaved("r1", "analysis", Map.of()),
        new ReportEvent.ReportSubmitted("r1", MO),
        new ReportEvent.ReportReturned("r1", 56, REASON),
        new ReportEvent.ReportSignedOff("r1", 56),
        new ReportEvent.ReportSectionRequested("r1", "analysis", MO, LocalDate.of(2026, 3, 20)),
        new ReportEvent.ReportFiguresFrozen("r1", Map.of()),
        new CommentEvent.DraftCirculated(
            "r1", "report", 2, Set.of("panel"), LocalDate.of(2026, 3, 20), Map.of()),
        new AuditEvent.AuditQuestionsSet("r1", Map.of()),
        new AuditEvent.AuditSubjectRecorded("r1", "subject-1", Map.of()),
        new AuditEvent.AuditSubjectRemoved("r1", "subject-1"),
        new AuditEvent.AuditFormSent("r1", "police", "subject-1", Map.of()),
        new AuditEvent.AuditModerated("r1", "police", Map.of()),
        new AuditEvent.AuditConcernRaised("r1", "police", "subject-1", Map.of()),
        new AuditEvent.AuditConcernUpdated("r1", 7, Map.of()),
        new CommentEvent.DraftCommented("r1", "report", 2, Optional.of("police"), false, Map.of()),
        new CommentEvent.CommentAnswered("r1", "report", 7, true, Map.of()),
        new ContactEvent.FamilyContactNamed(MO),
        new ContactEvent.ContactDetailsRecorded(
            "relative-1", Map.of("telephone", new Value.Text("01632 960 001"))),
        new ContactEvent.ContactMade("r1", "returns", "relative-1", TEXT),
        new ContactEvent.ContactNoted("relative-1", Map.of()),
        new ContactEvent.PromiseMade("promise-1", "relative-1", DAY, TEXT),
        new ContactEvent.PromiseClosed("promise-1", "relative-1", TEXT),
        new ActionPlanEvent.RecommendationAnswered(
            "recommendation-1",
            ActionPlanEvent.RecommendationAnswered.Response.SUPERSEDED,
            Optional.of("recommendation-2"),
            REASON),
        new ActionPlanEvent.MeasureSet("action-1", Map.of()),
        new ActionPlanEvent.ImpactCheckBooked("action-1", DAY, Map.of()),
        new ActionPlanEvent.ImpactChecked(
            "action-1", ActionPlanEvent.ImpactChecked.Result.TOO_EARLY, Optional.of(DAY), Map.of()),
        new CommissionEvent.CandidateRecorded("r1", "returns", Optional.empty(), 120_050, Map.of()),
        new CommissionEvent.ReviewerAppointed(
            "r1", "returns", "reviewer", "appointment-1", 74, Map.of()),
        new CommissionEvent.CostRecorded(
            "r1", CommissionEvent.CostKind.INVOICE, 30_025, Optional.empty(), Map.of()),
        new CommissionEvent.ReviewerAsked("r1", Optional.of(DAY), TEXT),
        new CommissionEvent.ReviewerReplied("r1", 77, TEXT),
        new CommissionEvent.ReviewerRemoved("r1", "appointment-1", REASON),
        new PublicationEvent.ReleasePrepared(
            "r1", "returns", Optional.empty(), List.of(37L), List.of(), Map.of()),
        new PublicationEvent.ReleaseSubmitted("r1", "returns", 80, MO, 2, 1, Map.of()),
        new PublicationEvent.ReleaseReturned("r1", "returns", 80, REASON),
        new PublicationEvent.ReleaseConfirmed("r1", "returns", 80),
        new PublicationEvent.ReleasePublished("r1", "returns", 80, "release-1", true, Map.of()),
        new PublicationEvent.ReleaseKept("r1", "returns"),
        new PublicationEvent.ReleaseWithdrawn("r1", "returns", true, REASON),
        new LearningEvent.FindingRecorded("r1", "f1", Map.of()),
        new LearningEvent.FindingClassified(
            "r1", "f1", List.of("neglect"), false, true, false, List.of("action-1")),
        new LearningEvent.RecommendationClassified("r1", "recommendation-1", List.of("neglect")),
        new LearningEvent.BulletinSent("r1", "returns", List.of("police")),
        new LearningEvent.LearningMeetingArranged(
            "r1", "e1", new OnDate(LocalDate.of(2026, 4, 1)), List.of("police"), Map.of()),
        new LearningEvent.AttendeeNamed("r1", "e1", "police", AttendeeRole.AUDITOR, Map.of()),
        new LearningEvent.LearningMeetingHeld("r1", "e1", List.of("police")),
        new LearningEvent.LearningShared("r1", "e1", "police", LocalDate.of(2026, 4, 2), Map.of()),
        new LearningEvent.LearningMeetingCancelled("r1", "e1"),
        new LearningEvent.CourseFindingsLinked("r1", List.of("f1")),
        new LearningEvent.ParticipantAdded("r1", Map.of()),
        new LearningEvent.SurveySent("r1", SurveyAudience.MANAGERS),
        new DisclosureEvent.MatchesConfirmed(List.of(1L), List.of(), Map.of()),
        new ReturnEvent.ReturnClosed("r1", "returns", "police", Map.of()),
        new ReturnEvent.MoreTimeRequested(
            "r1", "returns", "police", LocalDate.of(2026, 4, 2), Map.of()),
        new ReturnEvent.ColleagueProposed("r1", "returns", "police", Map.of()),
        new ReturnEvent.ReturnProposalAnswered("r1", "returns", "police", 4, true, Map.of()),
        new ReturnEvent.ReturnRestricted("r1", "returns", "police", Set.of("fact"), Set.of(4L)),
        new AccessEvent.InviteeJoined("police", new PersonId("invited 1"), MO),
        new ReportEvent.ReportRedirected("r1", MO, 2, REASON),
        new CaseLinkEvent.CaseLinked("NO-2026-0002", CaseLinkEvent.Relation.SAME_FAMILY),
        new CaseLinkEvent.CaseUnlinked("NO-2026-0002"),
        new FamilyEvent.SubjectRecorded("relative-1", Map.of()),
        new FamilyEvent.SubjectWithdrawn("relative-1"),
        new ProgressEvent.PackSent("r1", "what-next", "m1"),
        new ReturnEvent.ReturnUploaded("r1", "returns", "police", 4, Map.of()),
        new ReportEvent.ReportTextChecked("r1", List.of("analysis"), 7),
        new ProtectionEvent.ProtectionsRecorded(List.of(), List.of(), List.of()),
        new FurtherReferralEvent.ReferralAdded(
            "r1", "R-1", 1, "appraisal", "police", new OnDate(LocalDate.of(2026, 3, 2)), Map.of()),
        new FurtherReferralEvent.PersonReferred("r1", "R-1", 1, Optional.empty(), Map.of()),
        new FurtherReferralEvent.FactsReferred("r1", "R-1", 0, Optional.of("subject"), Map.of()),
        new ReviewEvent.CasePassedOn(DAY, Map.of()),
        new ReviewEvent.ReviewEndedEarly("review-1", Optional.empty(), REASON),
        new DelayEvent.DelayStarted("r1", DelayKind.INQUEST, DAY, DAY, Map.of()),
        new DelayEvent.DelayReviewed("r1", DelayKind.INQUEST, DAY, DAY, Map.of()),
        new DelayEvent.DelayEnded("r1", DAY),
        new ProtectionEvent.ProtectionCarried(
            ProtectionKey.conflict(MO),
            ProtectionEvent.Source.inCase("case-1", ProtectionKey.conflict(MO)),
            ProtectionEvent.Ground.SAME_PERSON),
        new ProtectionEvent.ProtectionReviewed(
            ProtectionKey.conflict(MO), ProtectionEvent.Decision.LIFT, Map.of()),
        new ReviewEvent.ReviewContinued("review-2", "review-1", Optional.of("full")),
        new QuestionEvent.QuestionAsked(
            "review-1",
            "returns",
            "police",
            LocalDate.of(2026, 4, 8),
            QuestionEvent.Cause.PERSON,
            Map.of()),
        new QuestionEvent.QuestionChased("review-1", "returns", "police", 4),
        new QuestionEvent.QuestionReplied(
            "review-1", "returns", "police", 4, Set.of(), Optional.empty(), Map.of()),
        new QuestionEvent.QuestionWithdrawn("review-1", "returns", "police", 4),
        new ProposalEvent.RecommendationProposed(
            "proposal-1", "review-1", Optional.empty(), Map.of()),
        new ProposalEvent.ActionProposed(
            "proposal-2",
            "review-1",
            Optional.empty(),
            "police",
            Optional.empty(),
            LocalDate.of(2026, 4, 1),
            Map.of()),
        new ProposalEvent.ProposalRemoved("proposal-1", "review-1"),
        new ProposalEvent.ProposalAdopted("proposal-2", "review-1", "action-2"),
        new CommentEvent.FactCheckProposed("r1", "report", 2, Set.of("police"), DAY, Map.of()),
        new CommentEvent.FactCheckDeclined("r1", "report", Map.of()),
        new CommentEvent.DraftSentToAgency("r1", "report", 2, "police", DAY, Map.of()),
        new ActionPlanEvent.ActionTimeRequested("action-1", LocalDate.of(2026, 4, 1), Map.of()),
        new ActionPlanEvent.ActionTimeDeclined("action-1", Map.of()),
        new ScrutinyEvent.DecisionChallenged(
            "r1", "decide", Optional.of("AUD-2026-0001"), Map.of()),
        new ScrutinyEvent.DecisionChallenged("r1", "decide", Optional.empty(), Map.of()),
        new ScrutinyEvent.DecisionReopened("r1", "decide", 19, Map.of()),
        new AgencyEvent.AgenciesLeftOut("r1", "returns", Set.of("police")),
        new LogEvent.LogEntryAdded(Map.of()),
        new LogEvent.LogFileAttached(150, true, AttachedFile.withheld(), Map.of()),
        new LogEvent.LogEntryPinned(150, true),
        new LogEvent.ToDoSet(150, MO, LocalDate.of(2026, 3, 20), Optional.empty(), Map.of()),
        new LogEvent.ToDoClosed(153),
        new LeadEvent.LeadOfficerSet(Optional.of(MO)),
        new LogEvent.TaskChased(
            "review-1/facts/agency:police",
            true,
            Optional.of(LocalDate.of(2026, 3, 1)),
            Optional.of(LocalDate.of(2026, 3, 20)),
            Optional.of(150L)),
        new FileEvent.FilePackChoiceMade(4, false),
        new LogEvent.ToDoSet(150, MO, LocalDate.of(2026, 3, 23), Optional.of(153L), Map.of()),
        new ContactEvent.ContactPaused(
            LocalDate.of(2026, 3, 2), LocalDate.of(2026, 3, 20), Map.of()),
        new ContactEvent.ContactResumed(),
        new ProceedingsEvent.ProceedingsUpdated(Map.of()),
        new ReviewEvent.ReferralTakenOn(),
        new TargetEvent.TargetSet("r1", "what-next", Optional.of(LocalDate.of(2026, 3, 23))),
        new QuestionEvent.QuestionRedated(
            "review-1", "returns", "police", 4, LocalDate.of(2026, 4, 9)));
  }

  private static Sitting sitting() {
    Attendee chair =
        Attendee.guest(
            MO,
            Optional.of("police"),
            AttendanceClass.MEMBER,
            MeetingMode.IN_ROOM,
            "Chief inspector");
    List<Vote> votes = List.of(new Vote(MO, "police", Ballot.NO));
    return new Sitting(
        "panel",
        "m1",
        "i1",
        4,
        "00ff",
        Optional.of(MO),
        List.of(chair),
        votes,
        1,
        Map.of(),
        Set.of());
  }

  private static CaseView view() {
    JournalSubject subject = JournalSubject.ofCase("case-1");
    EntryMetadata metadata =
        new EntryMetadata(
            new OnDate(DAY), NOW, new Actor(MO, "Business Manager"), EntryBasis.REPORT, 1, 1);
    EntryFlag flag =
        new EntryFlag(EntryFlag.Kind.OVERRIDDEN, Optional.empty(), "The chair was away.");
    List<JournalEntry> entries = new ArrayList<>();
    for (JournalEvent event : events()) {
      Verdict verdict = new Verdict(true, List.of(flag), Map.of());
      entries.add(new JournalEntry(subject, entries.size() + 1L, metadata, event, verdict));
    }
    CaseFile caseFile =
        new CaseFile(
            subject,
            entries.subList(0, 3),
            new FrameworkHistory(List.of(Northshire.FIRST)),
            new WorkingCalendar("england-and-wales", 1, Map.of(), LocalDate.of(2027, 12, 31)),
            new Appointments(List.of()));
    TenantUser user = new TenantUser(Northshire.FIRST.partnership(), MO);
    Assessment assessment = Engine.assess(caseFile, NOW, NOW);
    return new CaseView(
        new Caller(user, "Mo Field", List.of(), Set.of(), true, false, Northshire.FIRST),
        "case-1",
        "NS-1",
        "A case",
        Northshire.FIRST,
        new FrameworkHistory(List.of(Northshire.FIRST)),
        assessment,
        entries,
        List.of(),
        Map.of("mo", "Mo Field", "ash", "Ash Ford"),
        List.of(),
        Family.of(entries, assessment.knownAt()).withFacts(assessment.facts(), Northshire.FIRST),
        new CaseView.Restrictions(
            List.of(), List.of(), Set.of(), List.of(), Set.of(), PlanProposals.UsedNumbers.NONE),
        new CaseView.Permissions(
            List.copyOf(AssignedTask.all(assessment)),
            List.of(),
            Set.of(),
            new CaseView.AccessManagement(false, 0),
            List.of(),
            List.of()),
        "");
  }

  private static String line(FormattedEntry formattedEntry) {
    String message =
        formattedEntry.sentences().isEmpty()
            ? ""
            : " | " + String.join(" ", formattedEntry.sentences());
    return formattedEntry.entry().sequence() + " " + formattedEntry.title() + message;
  }

  @Test
  void has_a_description() {
    CaseView view = view();
    CaseEntryFormatter formatter = view.formatter();
    List<String> lines = view.history().stream().map(e -> line(formatter.of(e))).toList();
    assertEquals(SAID, String.join("\n", lines) + "\n");
  }

  @Test
  void has_the_same_description_in_an_export_without_personal_names() {
    CaseView view = view();
    String export =
        new ExportSummary(view, view.history(), Optional.empty(), Facts.none(), NOW).text();
    for (JournalEntry entry : view.history()) {
      String title =
          view.formatter()
              .title(entry)
              .replace("Mo Field", "Business Manager")
              .replace("Ash Ford", "A user");
      assertTrue(export.contains(entry.sequence() + ". " + title + ", 1 April 2026, "), title);
    }
    assertTrue(export.contains("Reason given: The chair was away."), export);
    assertFalse(export.contains("Mo Field") || export.contains("ash"), export);
  }
}
