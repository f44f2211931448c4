package org.candour.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalFormat;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryContent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.Verdict;
import org.candour.engine.people.PersonRecords;
import org.candour.engine.retention.MeetingRecords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Fails when a new kind of journal entry can hold personal data that erasure or retention would
 * miss. It runs on the stored examples, which have an entry of every kind.
 */
@DisplayName("Every kind of journal entry")
class RetentionCoverageTest {
  /** All of a case's journal is erased with the case. */
  private static final String OF_A_CASE =
      """
      AccessRequested AccessRevoked AccessGranted AccessRefused ActionAgreed ActionAnswered ActionChanged
      ActionReported AgenciesAsked MemberAgreed AccessDecisionApproved CasePassedOn CaseVoided ChallengeAnswered
      ConflictDeclared ConflictEnded DecisionMade DisagreementEscalated DisagreementRaised
      DisagreementSettled EndorsementGiven DeadlineExtended FactsRecorded FileAttached Recommended
      FamilyMemberChanged RelativeAdded CaseNoteAdded ReportSectionSaved ReportReturned
      ReferralAdded PersonReferred FactsReferred ProtectionReviewed
      QuestionAsked QuestionReplied SubjectRecorded ReviewEndedEarly DelayStarted DelayReviewed
      ReturnClosed ReturnUploaded MoreTimeRequested ColleagueProposed ReturnProposalAnswered
      ReportRedirected ReportFiguresFrozen DraftCirculated DraftCommented CommentAnswered
      DraftSentToAgency FactCheckDeclined FactCheckProposed
      DecisionChallenged DecisionReopened LogEntryAdded LogFileAttached ToDoSet
      AuditQuestionsSet AuditSubjectRecorded AuditFormSent AuditModerated AuditConcernRaised
      AuditConcernUpdated ActionProposed RecommendationProposed
      FindingRecorded LearningMeetingArranged AttendeeNamed LearningShared ParticipantAdded
      CandidateRecorded ReviewerAppointed ReviewerRemoved CostRecorded ReviewerAsked ReviewerReplied
      ReleasePrepared ReleaseSubmitted ReleaseReturned ReleasePublished ReleaseWithdrawn
      ContactDetailsRecorded ContactMade ContactNoted PromiseMade PromiseClosed
      ContactPaused ProceedingsUpdated
      ActionTimeRequested ActionTimeDeclined
      RecommendationAnswered MeasureSet ImpactCheckBooked ImpactChecked
      OwnDecisionRecorded WorksheetSaved WorksheetFiled ScrutinyReportDrafted
      ScrutinyReportSubmitted DiaryEntryAdded
      MeetingRecordAnswered ReviewOpened ScrutinyNoted DecisionScheduled StepDone""";

  /** These go with the record that they, or the entry they refer to, belong to. */
  private static final String OF_ANY_RECORD =
      "AppointmentEnded Corrected HoldLifted HoldPlaced MatchesConfirmed ValuesErased";

  /** An item raised for the next meeting joins the record of the first meeting that takes it. */
  private static final String OF_A_LATER_MEETING = "ItemRaised";

  /** The policy sets no retention period for these. They are erased from the partnership's list. */
  private static final String WITHOUT_A_PERIOD =
      "CalendarChangeDecided DaysReopened DutyDone HistoryRemoved OrganisationRecorded PolicyReturned PolicyWithdrawn PrivacyNoticeSaved PublicReferralHandled";

  /** Components that hold an id, a code, a hash or text from the framework. */
  private static final String IDS =
      """
      adoptedAs kept proposal supersedes
      audit bodies business document referral standing
      addressedBy attended finding findings themes
      action actions agencies agency answer appointment body caseId concept declarations
      drawn duty field hash instead item items kinds meeting member numbers option organisation outcome
      places populationHash promise questions reading recommendation reference release restore review reviews role
      rule seat section sections server skipped step subject supersededBy task text to type webhook
      decidedAs from joint""";

  /**
   * Typed text that is hashed into the journal. Each form tells the user to name no one. An
   * organisation's is hashed only in entries of earlier releases.
   */
  private static final String PERMANENT_TEXT =
      "DaysClosed.name OrganisationRecorded.location OrganisationRecorded.name SampleDrawn.seed"
          + " ScrutinySampleTaken.seed";

  private static List<JournalEvent> examples() {
    return StoredEntriesTest.entries()
        .map(line -> JournalFormat.read(line.getBytes(StandardCharsets.UTF_8), 1).what())
        .toList();
  }

  private static Set<String> words(String text) {
    return Set.of(text.split("\\s+"));
  }

  private static boolean holdsAnswers(JournalEvent event) {
    return Stream.of(event.getClass().getRecordComponents())
        .anyMatch(component -> component.getName().equals("answers"));
  }

  private static boolean belongsToMeetingOrPerson(JournalEvent event) {
    EntryContent example =
        JournalFormat.read(
            StoredEntriesTest.entries().findFirst().orElseThrow().getBytes(StandardCharsets.UTF_8),
            1);
    List<JournalEntry> journal =
        List.of(
            new JournalEntry(
                JournalSubject.ofBody("panel"), 1, example.stamp(), event, Verdict.plain()));
    return !MeetingRecords.in(journal).isEmpty() || !PersonRecords.in(journal).entries().isEmpty();
  }

  @Test
  void with_answers_belongs_to_a_record_that_has_a_retention_period() {
    Set<String> classified =
        words(OF_A_LATER_MEETING + " " + OF_A_CASE + " " + OF_ANY_RECORD + " " + WITHOUT_A_PERIOD);
    assertThat(examples())
        .filteredOn(RetentionCoverageTest::holdsAnswers)
        .filteredOn(event -> !classified.contains(event.getClass().getSimpleName()))
        .as("Add the kind to MeetingRecords or PersonRecords, or to a list in this test")
        .isNotEmpty()
        .allMatch(RetentionCoverageTest::belongsToMeetingOrPerson);
  }

  @Test
  void with_answers_lets_them_be_replaced_by_erasable_commitments() {
    Map<String, Value> sealed = Map.of("reason", new Value.Erased());
    assertThat(examples())
        .filteredOn(RetentionCoverageTest::holdsAnswers)
        .isNotEmpty()
        .allMatch(event -> event.withAnswers(sealed).answers().equals(sealed))
        .allMatch(event -> event.withAnswers(sealed).withAnswers(event.answers()).equals(event));
  }

  @Test
  void keeps_typed_text_in_its_answers_where_it_can_be_erased() {
    Set<String> unexplained = new TreeSet<>();
    for (JournalEvent event : examples()) {
      for (RecordComponent component : event.getClass().getRecordComponents()) {
        boolean text = component.getGenericType().getTypeName().contains("java.lang.String");
        if (text
            && !component.getName().equals("answers")
            && !words(IDS).contains(component.getName())) {
          unexplained.add(event.getClass().getSimpleName() + "." + component.getName());
        }
      }
    }
    assertThat(unexplained)
        .as("Store text in answers, or add an id to IDS")
        .containsExactlyInAnyOrderElementsOf(words(PERMANENT_TEXT));
  }
}
