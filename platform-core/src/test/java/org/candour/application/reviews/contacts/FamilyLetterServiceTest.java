package org.candour.application.reviews.contacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProceedingsCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.Protection;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.time.LondonTime;
import org.candour.engine.DutyBuilder;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.RecordCopy;
import org.candour.engine.RuleFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages and the API both get their letters from this service. */
@OnDatabase
class FamilyLetterServiceTest {
  private static final LocalDate TODAY = LondonTime.dayOf(TestStore.NOW);
  private static final CaseCommand PAUSE =
      new ContactCommand.PauseContact("DI Okoro", Optional.empty(), TODAY.plusDays(60));
  private static final Owner DIRECTOR = PathwayFixtures.DIRECTOR;
  private static final Framework POLICY =
      RecordCopy.with(
          Northshire.withSteps(
              forEach("relatives", StepItems.ForEach.FAMILY_MEMBER),
              forEach("staff", StepItems.ForEach.PRACTITIONER),
              forEach("promises", StepItems.ForEach.PROMISE)),
          "administration.reminders",
          new ReminderSchedule(
              Optional.of(RuleFixtures.rule("NS-R-01", "People are reminded.")),
              List.of(
                  new ReminderSchedule.Reminder(
                      1, true, List.of(new Owner.HolderOf("nurse", "Nurse")), false))));

  private static Step forEach(String id, StepItems.ForEach list) {
    Step.Obligation plain =
        new DutyBuilder(
                id,
                "Duty " + id,
                RuleFixtures.rule("NS-F-01", "People are involved."),
                DIRECTOR,
                Guards.none())
            .step();
    return RecordCopy.with(plain, "guard.items.forEach", Optional.of(list));
  }

  private record Scenario(TestStore db, ReferenceDataCache cache, String reference) {
    static Scenario on(TestStore db) {
      PanelFixture panel = PanelFixture.appointed(db);
      List.of("director", "nurse").forEach(db::giveAddress);
      ReferenceDataCache cache = TestStore.newCache(POLICY);
      Casework casework = new Casework(db.store(), cache, () -> TestStore.NOW);
      CaseView view =
          done(
              casework
                  .cases()
                  .refer(
                      panel.user("manager"),
                      Commands.refer("police", "Alex fell."),
                      CommandOptions.now()));
      Scenario scenario = new Scenario(db, cache, view.reference());
      scenario.execute(
          new FamilyCommand.AddRelative(Families.details("name=Dean Sallis;relationship=father")));
      scenario.execute(
          new ContactCommand.AddPractitioner(Map.of("name", new Value.Text("Al Shah"))));
      return scenario;
    }

    Casework casework() {
      return new Casework(db.store(), cache, () -> TestStore.NOW);
    }

    TenantUser unit() {
      return db.user("manager");
    }

    CaseView view() {
      return casework().cases().view(unit(), reference).orElseThrow();
    }

    CaseView execute(CaseCommand command) {
      return done(
          casework()
              .cases()
              .execute(
                  unit(), reference, command, CommandOptions.now().withVersionTag(view().tag())));
    }

    void suspect(Value answer) {
      execute(new ContactCommand.ChangeContactDetails("relative-1", Map.of("suspected", answer)));
    }

    void erase(String field) {
      execute(
          new ErasureCommand.Erase(
              view().history().stream()
                  .filter(entry -> entry.event().answers().containsKey(field))
                  .map(entry -> new ErasureCommand.Erase.Answer(entry.sequence(), field))
                  .toList(),
              "Asked to."));
    }

    long letters(String member) {
      return Stream.of(ContactLetter.values())
          .flatMap(
              letter -> casework().contacts().letter(unit(), reference, member, letter).stream())
          .count();
    }

    /** Returns who is emailed what about the contact duties, so many days on. */
    List<String> emailsAfter(int days) {
      Instant then = TestStore.NOW.plus(Duration.ofDays(days));
      new Casework(db.store(), cache, () -> then).reminders().enqueue(db.here());
      return db.deliver(new MailOutbox(db.store(), cache, () -> then.plusSeconds(3600))).stream()
          .flatMap(
              mail ->
                  mail.items().stream()
                      .filter(item -> item.subject().contains("Duty "))
                      .map(
                          item ->
                              mail.person()
                                  + " "
                                  + item.kind()
                                  + " "
                                  + item.subject().replaceAll(".*Duty (\\w+).*", "$1")))
          .toList();
    }
  }

  @Test
  void a_suspect_gets_no_letter_until_they_are_cleared_even_if_the_answer_is_erased(TestStore db) {
    Scenario at = Scenario.on(db);
    assertThat(at.letters("relative-1")).as("unanswered").isEqualTo(4);

    at.suspect(new Value.YesNo(true));
    assertThat(at.letters("relative-1")).isZero();
    at.erase("suspected");
    assertThat(at.letters("relative-1")).as("erased").isZero();

    at.suspect(new Value.YesNo(false));
    assertThat(at.letters("relative-1")).isEqualTo(4);
  }

  @Test
  void a_pause_stops_the_familys_letters_even_once_its_wording_is_erased(TestStore db) {
    Scenario at = Scenario.on(db);
    at.execute(PAUSE);
    at.execute(
        new ProceedingsCommand.UpdateProceedings(
            "Inquest", "Adjourned.", Optional.empty(), Optional.empty()));
    List.of("pause-asked-by", "proceedings-position").forEach(at::erase);

    assertThat(at.view().history().toString()).doesNotContain("Okoro", "Adjourned");
    assertThat(at.letters("relative-1") + at.letters("subject")).isZero();
    assertThat(at.letters("practitioner-1")).isOne();

    at.execute(new ContactCommand.ResumeContact());
    assertThat(at.letters("relative-1")).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void no_email_urges_contact_that_is_paused(boolean paused, TestStore db) {
    Scenario at = Scenario.on(db);
    at.execute(new ContactCommand.MakePromise("relative-1", "Ring.", TODAY.plusDays(1)));
    if (paused) {
      at.execute(PAUSE);
    }

    List<String> emails = at.emailsAfter(2);

    if (paused) {
      assertThat(emails).containsExactly("director YOURS staff");
    } else {
      assertThat(emails)
          .contains("director YOURS relatives", "director YOURS promises", "nurse UNDONE promises");
    }
  }

  @Test
  void a_paused_task_says_so_in_the_lists_and_cannot_be_chased_by_email(TestStore db) {
    Scenario at = Scenario.on(db);
    at.execute(PAUSE);
    WaitingItem item =
        at
            .casework()
            .overview()
            .view(at.unit(), at.reference())
            .orElseThrow()
            .background()
            .waiting()
            .stream()
            .filter(each -> each.task().step().equals("relatives"))
            .findFirst()
            .orElseThrow();

    assertThat(item.row().name()).isEqualTo("Paused: Duty relatives");
    assertThat(at.casework().waiting().list(at.unit(), true, 1).orElseThrow().toString())
        .as("read from the projection")
        .contains("Paused: Duty relatives");
    assertThat(
            PanelFixture.refused(
                at.casework()
                    .waiting()
                    .execute(
                        at.unit(),
                        new ChaseCommand.RemindOfTasks(List.of(item.id()), true),
                        CommandOptions.now())))
        .contains("is paused");
  }

  @Test
  void a_restore_repeats_a_suspicion_and_a_pause_without_their_words() {
    JournalEvent paused =
        new ContactEvent.ContactPaused(
            TODAY, TODAY, Map.of("pause-asked-by", new Value.Text("DI Okoro")));
    JournalEvent suspected =
        new ContactEvent.ContactDetailsRecorded(
            "relative-1", Map.of("suspected", new Value.YesNo(true)));

    assertThat(Protection.in(paused))
        .containsExactly(new Protection(List.of("pause"), false, paused.withAnswers(Map.of())));
    assertThat(Protection.in(new ContactEvent.ContactResumed()))
        .singleElement()
        .matches(Protection::lifted);
    assertThat(Protection.in(suspected))
        .containsExactly(new Protection(List.of("suspected", "relative-1"), false, suspected));
  }
}
