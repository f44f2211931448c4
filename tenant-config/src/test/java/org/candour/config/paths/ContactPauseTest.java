package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.paths.CaseDriver.REVIEW;
import static org.candour.config.paths.CaseDriver.text;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.Suspicion;
import org.candour.engine.protections.PersonMarks;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Journal;
import org.junit.jupiter.api.Test;

class ContactPauseTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 2);
  private static final LocalDate CHECK = LocalDate.of(2026, 3, 20);

  private final CaseDriver c =
      ListsCase.decided("review")
          .does(
              new FamilyEvent.RelativeAdded("relative-1", Map.of("name", text("Ann Reed"))),
              new ContactEvent.ContactDetailsRecorded(
                  "practitioner-1", Map.of("name", text("Al Shah"))),
              new ContactEvent.PromiseMade(
                  "promise-1", "relative-1", TODAY.plusDays(3), Map.of("promise", text("Ring."))));

  private static JournalEvent pause(LocalDate since, LocalDate checkOn, String askedBy) {
    return new ContactEvent.ContactPaused(since, checkOn, Map.of("pause-asked-by", text(askedBy)));
  }

  private static JournalEvent pause() {
    return pause(TODAY, CHECK, "DI Okoro");
  }

  private static JournalEvent contact(String step, String member, String outcome) {
    return new ContactEvent.ContactMade(
        REVIEW,
        step,
        member,
        Map.of("outcome", CaseDriver.choice(outcome), "note", text("A note.")));
  }

  private static JournalEvent suspected(String member) {
    return new ContactEvent.ContactDetailsRecorded(member, Map.of("suspected", CaseDriver.yes()));
  }

  private List<Task> tasks() {
    return new CaseTasks(c.caseFile(), c.assessment()).all();
  }

  private List<String> current() {
    return tasks().stream().filter(task -> task.isCurrent(c.now())).map(Task::label).toList();
  }

  private Journal seenBy(String person) {
    return Journal.of(
        AccessEngine.visibleTo(c.caseFile(), c.assessment(), new PersonId(person)).journal());
  }

  @Test
  void marks_the_familys_tasks_and_moves_no_deadline() {
    c.does(new ContactEvent.FamilyContactNamed(new PersonId("manager")));
    List<StepDeadline> before = c.assessment().open();
    assertThat(current()).as("queued behind the family").doesNotContain("Staff heard");

    c.does(pause());

    assertThat(c.assessment().open()).isEqualTo(before);
    assertThat(current()).contains("Paused: Report shown", "Paused: Promises kept", "Staff heard");
    c.on("2026-03-10");
    assertThat(tasks()).anyMatch(task -> task.isPaused() && task.isOverdue(c.now()));
    c.does(new ContactEvent.ContactResumed());
    assertThat(tasks()).noneMatch(Task::isPaused);
  }

  @Test
  void becomes_a_task_on_its_date_and_does_not_end_by_itself() {
    String check = "Check whether the family can be approached";
    c.does(pause()).on("2026-03-19");
    assertThat(current()).doesNotContain(check);
    c.on("2026-03-20");
    assertThat(current()).contains(check);
    c.on("2027-06-01");
    assertThat(current()).contains(check, "Paused: Promises kept");

    c.does(pause(TODAY, LocalDate.of(2027, 7, 1), "DI Okoro"));
    assertThat(current()).doesNotContain(check).contains("Paused: Promises kept");
  }

  @Test
  void makes_completing_a_contact_take_a_reason_but_not_noting_a_call() {
    c.does(pause());
    JournalEvent kept =
        new ContactEvent.PromiseClosed("promise-1", "relative-1", Map.of("note", text("Rang.")));

    assertThat(c.refused(contact("shown", "relative-1", "done")))
        .contains("has been paused since 2 March 2026");
    assertThat(c.refused(kept)).contains("has been paused");
    c.does(
        new ContactEvent.ContactNoted("relative-1", Map.of("note", text("She rang us."))),
        contact("heard", "practitioner-1", "done"),
        contact("shown", "relative-1", "not-attempted"));
    c.because("The police agreed.").does(contact("shown", "relative-1", "done"), kept);
    assertThat(c.step("shown").outcomeLabel()).contains("Done");
  }

  @Test
  void asks_no_reason_for_contact_that_came_before_it() {
    c.on("2026-03-10").does(pause(TODAY.plusDays(8), CHECK, "DI Okoro"));

    c.reporting("2026-03-09").does(contact("shown", "relative-1", "done"));

    assertThat(c.step("shown").state()).isEqualTo(StepStatus.State.MET);
  }

  @Test
  void may_begin_before_the_referral_but_needs_the_unit_a_name_and_possible_dates() {
    assertThat(c.refused(new ContactEvent.ContactResumed())).contains("is not paused");
    assertThat(c.refused(pause(CHECK, TODAY, " ")))
        .contains("Enter who asked", "today or in the past", "in the 12 months after");
    assertThat(c.refused(pause(TODAY, CHECK, "x".repeat(5000)))).contains("characters");
    assertThat(c.by("director").refused(pause())).contains("Only the business unit");

    c.by("manager").does(pause(TODAY.minusMonths(2), CHECK, "DI Okoro"));

    assertThat(ContactPause.in(c.caseFile().journal()))
        .contains(new ContactPause(TODAY.minusMonths(2), CHECK, Optional.of("DI Okoro")));
  }

  @Test
  void is_shown_to_more_readers_than_a_suspicion_is() {
    c.does(pause(), suspected("relative-1"));

    assertThat(ContactPause.in(seenBy("inspector")).flatMap(ContactPause::askedBy))
        .contains("DI Okoro");
    assertThat(Suspicion.of(seenBy("inspector"), "relative-1")).isEqualTo(Suspicion.UNANSWERED);
    assertThat(ContactPause.in(seenBy("officer"))).isEmpty();

    c.does(new ContactEvent.FamilyContactNamed(new PersonId("officer")));
    assertThat(ContactPause.in(seenBy("officer"))).isPresent();
    assertThat(Suspicion.of(seenBy("officer"), "relative-1")).isEqualTo(Suspicion.YES);
  }

  @Test
  void a_suspect_who_is_the_only_parent_is_still_owed_a_decision() {
    c.does(suspected("relative-1"));
    assertThat(c.step("shown").state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(new PersonMarks(c.caseFile().journal(), "relative-1").warnings().any()).isFalse();

    c.does(contact("shown", "relative-1", "done"));
    assertThat(c.step("shown").state()).isEqualTo(StepStatus.State.MET);
  }

  @Test
  void suspecting_a_child_or_the_subject_makes_no_contact_owed() {
    c.does(
        contact("shown", "relative-1", "done"),
        new FamilyEvent.RelativeAdded(
            "relative-2", Map.of("name", text("Bo Reed"), "born", CaseDriver.day("2012-01-01"))));

    c.does(suspected("relative-2"), suspected("subject"));
    assertThat(c.step("shown").state()).isEqualTo(StepStatus.State.MET);

    c.does(
        new ContactEvent.ContactDetailsRecorded(
            "relative-2", Map.of("telephone", text("01632 960 001"))));
    assertThat(c.step("shown").state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(c.refused(suspected("practitioner-1")))
        .contains("cannot be recorded for this person");
  }
}
