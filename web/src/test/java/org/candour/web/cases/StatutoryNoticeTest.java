package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;
import static org.candour.web.PageEvents.stepDone;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.ReviewRecord;
import org.candour.config.BundledFrameworks;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.Offer;
import org.candour.engine.casemigration.CaseMigration;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The notice of an incident that was known on 23 February and referred on 2 March")
class StatutoryNoticeTest {
  private static final PartnershipId MK = new PartnershipId("mk-together");
  private static final Instant NOW = Instant.parse("2026-03-02T12:00:00Z");
  private static final PersonId TEAM = new PersonId("team-member");
  private static final OnDate SENT = new OnDate(LocalDate.of(2026, 2, 24));
  private static final LocalDate NATIONAL_DATE = LocalDate.of(2026, 3, 17);
  private static final StepDone OF_CASE =
      stepDone(ReviewType.OF_CASE, "serious-incident-notification");
  private static final StepDone OF_REVIEW = stepDone("review-1", "national-panel-notice");
  private static final StepDone THRESHOLD =
      new StepDone(
          "review-1",
          "threshold-agreement",
          Optional.empty(),
          Optional.of("strategy-meeting"),
          Map.of());

  static List<StepDone> names() {
    return List.of(OF_CASE, OF_REVIEW);
  }

  @Test
  void is_one_task_for_the_councils_team_which_can_give_its_true_date() {
    CasePageFixture fixture = referred(BundledFrameworks.framework(MK)).onReferral(THRESHOLD);
    PersonId officer = fixture.holderOf("safeguarding-and-quality", "mkcc");
    CaseFile file = fixture.caseFile();

    assertThat(tasks(file)).contains(OF_CASE.step()).doesNotContain(OF_REVIEW.step());
    assertThat(AccessEngine.checkAccess(file, assess(file), officer).open()).isTrue();
    assertThat(nationalDate(record(file, OF_REVIEW, SENT, officer))).contains(NATIONAL_DATE);
    assertThat(fixture.seenBy(officer).tasks())
        .anyMatch(shown -> shown.isToDo(NOW) && shown.task().step().equals(OF_CASE.step()));
    assertThat(nationalDate(record(file, OF_CASE, SENT, officer))).contains(NATIONAL_DATE);
  }

  @ParameterizedTest
  @MethodSource("names")
  void is_completed_under_either_name_and_accepted_once_under_each(StepDone first) {
    CaseFile file = record(referred(BundledFrameworks.framework(MK)).caseFile(), first, SENT, TEAM);
    assertThat(tasks(file)).doesNotContain(OF_CASE.step(), OF_REVIEW.step());
    assertThat(nationalDate(file)).contains(NATIONAL_DATE);

    CaseFile both =
        record(file, first.equals(OF_CASE) ? OF_REVIEW : OF_CASE, new AtInstant(NOW), TEAM);
    assertThat(nationalDate(both)).contains(NATIONAL_DATE);
    assertThat(names())
        .noneMatch(again -> report(both, again, SENT, TEAM) instanceof Ruling.Admitted);
  }

  @Test
  void gives_the_report_the_panels_reference_for_each_notice() {
    CasePageFixture fixture =
        referred(BundledFrameworks.framework(MK))
            .reported(withReference("NP-7"))
            .with(new ReviewEvent.FactsRecorded(Map.of("died", new Value.YesNo(true))))
            .reported(withReference("NP-8"));
    CaseView view = fixture.view();

    assertThat(
            ReviewRecord.current(view, view.assessment().reviews().get(0))
                .recipientReference(fixture.type.report().orElseThrow()))
        .contains("NP-7 and NP-8");
  }

  private static StepDone withReference(String reference) {
    return new StepDone(
        OF_CASE.review(),
        OF_CASE.step(),
        Optional.empty(),
        Optional.empty(),
        Map.of("panel-reference", new Value.Text(reference)));
  }

  @ParameterizedTest
  @MethodSource("names")
  void is_owed_once_more_after_a_death_by_that_date_alone(StepDone second) {
    CasePageFixture fixture =
        referred(BundledFrameworks.framework(MK))
            .with(new ReviewEvent.FactsRecorded(Map.of("died", new Value.YesNo(true))))
            .reportedOn(SENT, OF_REVIEW);

    assertThat(fixture.view().tasks())
        .filteredOn(shown -> isNotice(shown.task()))
        .singleElement()
        .matches(shown -> !shown.task().isOverdue(CasePageFixture.NOW));
    assertThat(fixture.reported(second).view().tasks()).noneMatch(shown -> isNotice(shown.task()));
    assertThat(
            fixture.view().assessment().all().stream().flatMap(review -> review.steps().stream()))
        .filteredOn(step -> names().stream().anyMatch(name -> name.step().equals(step.step().id())))
        .hasSize(2)
        .allSatisfy(
            step ->
                assertThat(step.occurrences().flatMap(each -> each.met().stream()))
                    .containsExactly(SENT, new AtInstant(CasePageFixture.NOW)));
  }

  @Test
  void is_not_too_early_under_a_stored_version() {
    CaseFile file = referred(BundledFrameworks.framework(MK, 5)).onReferral(THRESHOLD).caseFile();

    assertThat(tasks(file)).contains(OF_REVIEW.step());
    assertThat(assess(file).reviews().get(0).offers())
        .filteredOn(offer -> offer.step().equals(OF_REVIEW.step()))
        .isNotEmpty()
        .allMatch(Offer::open);
    assertThat(names())
        .allSatisfy(
            notice ->
                assertThat(nationalDate(record(file, notice, SENT, TEAM))).contains(NATIONAL_DATE));
  }

  @ParameterizedTest
  @MethodSource("names")
  void stays_given_when_its_case_moves_from_version_5(StepDone notice) {
    Framework old = BundledFrameworks.framework(MK, 5);
    Framework newest = BundledFrameworks.framework(MK);
    CaseFile given = record(referred(old).onReferral(THRESHOLD).caseFile(), notice, SENT, TEAM);
    CaseMigration migration = new CaseMigration(given, assess(given), newest);
    assertThat(migration.blockingReasons()).isEmpty();

    List<JournalEntry> entries = new ArrayList<>(given.journal());
    entries.add(
        new JournalEntry(
            given.subject(),
            entries.size() + 1L,
            entries.get(entries.size() - 1).metadata(),
            migration.entry(),
            new Verdict(true, List.of(), Map.of())));
    CaseFile moved =
        new CaseFile(
            given.subject(),
            entries,
            new FrameworkHistory(List.of(old, newest)),
            given.calendar(),
            given.appointments());

    assertThat(tasks(moved)).doesNotContain(OF_CASE.step(), OF_REVIEW.step());
    assertThat(nationalDate(moved)).contains(NATIONAL_DATE);
  }

  private static boolean isNotice(Task task) {
    return names().stream().anyMatch(notice -> notice.step().equals(task.step()));
  }

  private static CasePageFixture referred(Framework framework) {
    Value aware = day("2026-02-23");
    Map<String, Value> facts =
        new HashMap<>(
            Map.of("died", new Value.YesNo(false), "incident-on", aware, "council-aware", aware));
    facts.keySet().retainAll(framework.facts().keySet());
    return CasePageFixture.of(framework, framework.pathway("child-rapid-review").orElseThrow())
        .orElseThrow()
        .referredWith(facts);
  }

  private static Ruling report(CaseFile file, StepDone notice, EventTime when, PersonId by) {
    return Engine.validate(
        file,
        new Proposal(
            List.of(notice),
            when,
            NOW,
            new Actor(by, "Officer"),
            EntryBasis.REPORT,
            Optional.empty()));
  }

  private static CaseFile record(CaseFile file, StepDone notice, EventTime when, PersonId by) {
    Ruling ruling = report(file, notice, when, by);
    assertThat(ruling).isInstanceOf(Ruling.Admitted.class);
    List<JournalEntry> entries = new ArrayList<>(file.journal());
    entries.addAll(((Ruling.Admitted) ruling).entries());
    assertThat(entries).allMatch(JournalEntry::effective);
    return file.withJournal(entries);
  }

  private static Assessment assess(CaseFile file) {
    return Engine.assess(file, NOW, NOW);
  }

  private static List<String> tasks(CaseFile file) {
    return new CaseTasks(file, assess(file))
        .all().stream().filter(task -> task.isCurrent(NOW)).map(Task::step).toList();
  }

  private static Optional<LocalDate> nationalDate(CaseFile file) {
    Assessment assessment = assess(file);
    return NationalDeadline.of(assessment.reviews().get(0), assessment).map(NationalDeadline::due);
  }
}
