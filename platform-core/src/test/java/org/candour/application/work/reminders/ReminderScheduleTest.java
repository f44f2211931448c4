package org.candour.application.work.reminders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.StubPolicyTextService;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StepMailSettings;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.RecordCopy;
import org.candour.engine.RuleFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Reminders follow the schedule in the policy")
class ReminderScheduleTest {
  private static final Owner NURSE = new Owner.HolderOf("nurse", "Designated Nurse");
  private static final Owner CHIEF = new Owner.HolderOf("commissioner", "Chief Constable");

  private static ReminderSchedule schedule(Reminder... reminders) {
    return new ReminderSchedule(
        Optional.of(RuleFixtures.rule("NS-R-01", "People are reminded.")), List.of(reminders));
  }

  private static Reminder reminder(int days, boolean ofThatAgency, Owner... who) {
    return new Reminder(days, true, List.of(who), ofThatAgency);
  }

  /** The fictional policy with this reminder schedule, and with these for single steps. */
  private static Framework policy(ReminderSchedule whole, Map<String, StepMailSettings> own) {
    ReviewType rapid = RecordCopy.with(PathwayFixtures.rapidReview(10), "mails", own);
    return RecordCopy.with(Northshire.first(rapid), "administration.reminders", whole);
  }

  /** Asks the police for a return by 27 January. */
  private static PanelFixture requestReturn(TestStore db, ReferenceDataCache cache) {
    PanelFixture panel = PanelFixture.appointed(db);
    panel.holds("commissioner", "police");
    for (String person : List.of("officer", "nurse", "commissioner")) {
      db.giveAddress(person);
    }
    Casework first = new Casework(db.store(), cache, () -> TestStore.NOW);
    String reference =
        done(first
                .cases()
                .refer(
                    panel.user("officer"),
                    Commands.refer("police", "Alex fell."),
                    CommandOptions.now()))
            .reference();
    for (CaseCommand command :
        List.of(Commands.doStep("request"), Commands.nameAgencies("police"))) {
      done(first.cases().execute(panel.user("manager"), reference, command, CommandOptions.now()));
    }
    return panel;
  }

  /** Returns, by day, the recipients and content of reminders about that return. */
  private static Map<String, List<String>> remindersByDay(TestStore db, Framework framework) {
    ReferenceDataCache cache = TestStore.newCache(framework);
    requestReturn(db, cache);
    Map<String, List<String>> all = new TreeMap<>();
    for (int day = 19; day <= 40; day++) {
      Instant nine = Instant.parse("2026-01-01T09:00:00Z").plus(Duration.ofDays(day - 1L));
      new Casework(db.store(), cache, () -> nine).reminders().enqueue(db.here());
      new Casework(db.store(), cache, () -> nine.plusSeconds(1800)).reminders().enqueue(db.here());
      List<String> lines = sent(db, cache, nine.plusSeconds(3600));
      if (!lines.isEmpty()) {
        all.put(nine.toString().substring(0, 10), lines);
      }
    }
    return all;
  }

  private static List<String> sent(TestStore db, ReferenceDataCache cache, Instant when) {
    MailOutbox outbox = new MailOutbox(db.store(), cache, () -> when);
    List<String> all = new ArrayList<>();
    for (RenderedMail mail : db.deliver(outbox)) {
      mail.items().stream()
          .filter(
              item ->
                  item.subject()
                      .matches(
                          ".*(your return|information request|Return what you hold).* \\(.+-\\d+\\)"))
          .forEach(item -> all.add(mail.person() + ": " + item.kind()));
    }
    return all.stream().sorted().toList();
  }

  @Test
  void the_owner_is_reminded_on_each_set_day_and_others_once_it_stays_overdue(TestStore db) {
    ReminderSchedule whole =
        schedule(
            Reminder.before(5), Reminder.before(2), Reminder.after(1), reminder(5, false, NURSE));
    assertEquals(
        Map.of(
            "2026-01-20", List.of("officer: SOON"),
            "2026-01-23", List.of("officer: SOON"),
            "2026-01-28", List.of("officer: LATE"),
            "2026-02-03", List.of("nurse: UNDONE", "officer: LATE")),
        remindersByDay(db, policy(whole, Map.of())));
  }

  @Test
  void a_step_with_its_own_schedule_reminds_only_the_agency_that_owes_it(TestStore db) {
    assertEquals(
        Map.of(
            "2026-01-26", List.of("officer: SOON"),
            "2026-01-29", List.of("commissioner: UNDONE", "officer: LATE")),
        remindersByDay(
            db,
            policy(
                ReminderSchedule.defaults(),
                Map.of(
                    "returns",
                    new StepMailSettings(
                        Optional.of(schedule(Reminder.before(1), reminder(2, true, NURSE, CHIEF))),
                        Optional.empty())))));
  }

  @Test
  void an_owner_whom_the_policy_also_alerts_is_told_that_the_work_is_her_own(TestStore db) {
    Owner police = new Owner.OfAgency("police", "Police");
    // One day's notifications have no fixed order, so the test takes eight days.
    Reminder[] daily =
        IntStream.rangeClosed(1, 8)
            .mapToObj(day -> reminder(day, false, NURSE, police))
            .toArray(Reminder[]::new);
    assertThat(remindersByDay(db, policy(schedule(daily), Map.of())).values())
        .hasSize(8)
        .allSatisfy(
            day ->
                assertThat(day)
                    .contains("nurse: UNDONE", "officer: LATE")
                    .doesNotContain("officer: UNDONE"));
  }

  @Test
  void more_people_cost_no_more_queries_and_no_case_is_assessed(TestStore db) {
    StepMailSettings returns =
        new StepMailSettings(Optional.of(schedule(Reminder.before(1))), Optional.empty());
    StubPolicyTextService texts =
        new StubPolicyTextService(policy(ReminderSchedule.defaults(), Map.of("returns", returns)));
    PanelFixture panel = requestReturn(db, new ReferenceDataCache(texts));
    Instant dayBefore = Instant.parse("2026-01-26T09:00:00Z");
    List<String> few = queriesOfReminders(db, new ReferenceDataCache(texts), dayBefore);
    assertThat(sent(db, new ReferenceDataCache(texts), dayBefore.plusSeconds(3600)))
        .containsExactly("officer: SOON");

    for (int number = 0; number < 10; number++) {
      panel.appoint("colleague-" + number, "police", "post", Optional.of("officer"));
      db.giveAddress("colleague-" + number);
    }
    ReferenceDataCache cache = new ReferenceDataCache(texts);
    List<String> many = queriesOfReminders(db, cache, dayBefore);

    assertThat(many).hasSameSizeAs(few).filteredOn(sql -> sql.contains(" from due ")).hasSize(1);
    assertThat(cache.assessments().statistics().misses()).isZero();
  }

  private static List<String> queriesOfReminders(
      TestStore db, ReferenceDataCache cache, Instant now) {
    return StatementRecorder.during(
            () -> new Casework(db.store(), cache, () -> now).reminders().enqueue(db.here()))
        .stream()
        .filter(sql -> sql.startsWith("select"))
        .toList();
  }
}
