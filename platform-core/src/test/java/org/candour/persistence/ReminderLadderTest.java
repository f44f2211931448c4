package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.mail.OutgoingMail;
import org.candour.casework.mail.WrittenMail;
import org.candour.casework.request.Policies;
import org.candour.casework.store.PersonRow;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.engine.Rules;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.pathway.ReminderLadder;
import org.candour.pathway.ReminderLadder.Reminder;
import org.candour.pathway.ReviewType;
import org.candour.pathway.StepMails;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Reminders follow the schedule in the policy")
class ReminderLadderTest {
  private static final Owner NURSE = new Owner.HolderOf("nurse", "Designated Nurse");
  private static final Owner CHIEF = new Owner.HolderOf("commissioner", "Chief Constable");

  private static ReminderLadder ladder(Reminder... reminders) {
    return new ReminderLadder(
        Optional.of(Rules.rule("NS-R-01", "People are reminded.")), List.of(reminders));
  }

  private static Reminder telling(int days, boolean ofThatAgency, Owner... who) {
    return new Reminder(days, true, List.of(who), ofThatAgency);
  }

  /**
   * Builds the fictional policy with this reminder schedule and a separate one for agency returns.
   */
  private static Framework policy(ReminderLadder whole, Map<String, StepMails> own) {
    Framework its = Northshire.FIRST;
    ReviewType rapid = its.reviews().get("rapid");
    Map<String, ReviewType> reviews = new TreeMap<>(its.reviews());
    reviews.put(
        rapid.id(),
        new ReviewType(
            rapid.id(),
            rapid.name(),
            rapid.concept(),
            rapid.rule(),
            rapid.onlyWhen(),
            rapid.tests(),
            rapid.referral(),
            rapid.steps(),
            rapid.prohibits(),
            rapid.until(),
            rapid.blind(),
            rapid.otherwise(),
            own));
    return new Framework(
        its.partnership(),
        its.name(),
        its.version(),
        its.inForceFrom(),
        its.changes(),
        its.counting(),
        its.assumedCounting(),
        its.bankHolidays(),
        its.words(),
        its.agencies(),
        its.posts(),
        its.bodies(),
        its.facts(),
        reviews,
        its.ladders(),
        its.rules(),
        its.appointmentAsks(),
        its.duties(),
        its.occasions(),
        its.papers(),
        its.tags(),
        its.beside(),
        its.ofCase(),
        its.access(),
        its.approving(),
        whole,
        its.retention());
  }

  /**
   * Returns, by day, the recipients and content of reminders about the police return due on 27
   * January.
   */
  private static Map<String, List<String>> told(TestStore db, Framework framework) {
    Panel panel = Panel.appointed(db);
    panel.holds("commissioner", "police");
    for (String person : List.of("officer", "nurse", "commissioner")) {
      db.run(
          tx ->
              tx.appointments()
                  .know(
                      db.here(),
                      new PersonRow(
                          new PersonId(person), person, Optional.of(person + "@example.org"))));
    }
    Policies policies = new Policies(new InventedTexts(framework));
    Casework first = new Casework(db.store(), policies, () -> TestStore.NOW);
    String reference =
        done(first
                .cases()
                .refer(
                    panel.who("officer"),
                    new Command.Refer(
                        "rapid",
                        "police",
                        Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
                        Map.of("summary", new Value.Text("Alex fell."))),
                    Terms.now()))
            .reference();
    for (Command.OnCase command :
        List.of(
            new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()),
            new Command.NameAgencies("review-1", Set.of("police")))) {
      done(first.cases().on(panel.who("manager"), reference, command, Terms.now()));
    }
    Map<String, List<String>> all = new TreeMap<>();
    for (int day = 19; day <= 40; day++) {
      Instant nine = Instant.parse("2026-01-01T09:00:00Z").plus(Duration.ofDays(day - 1L));
      new Casework(db.store(), policies, () -> nine).reminders().put(db.here());
      new Casework(db.store(), policies, () -> nine.plusSeconds(1800)).reminders().put(db.here());
      List<String> lines = sent(db, policies, nine.plusSeconds(3600));
      if (!lines.isEmpty()) {
        all.put(nine.toString().substring(0, 10), lines);
      }
    }
    return all;
  }

  private static List<String> sent(TestStore db, Policies policies, Instant when) {
    OutgoingMail outgoing = new OutgoingMail(db.store(), policies, () -> when);
    List<String> all = new java.util.ArrayList<>();
    Optional<WrittenMail> next = outgoing.next(db.here());
    while (next.isPresent()) {
      WrittenMail mail = next.get();
      mail.parts()
          .forEach(
              part ->
                  part.lines().stream()
                      .filter(line -> line.what().equals("Return what you hold"))
                      .forEach(line -> all.add(mail.person() + ": " + part.heading())));
      outgoing.sent(mail);
      next = outgoing.next(db.here());
    }
    return all.stream().sorted().toList();
  }

  @Test
  void whoever_owes_it_on_each_day_that_is_set_and_others_once_it_stays_undone(TestStore db) {
    ReminderLadder whole =
        ladder(Reminder.before(5), Reminder.before(2), Reminder.after(1), telling(5, false, NURSE));
    assertEquals(
        Map.of(
            "2026-01-20", List.of("officer: This is due soon"),
            "2026-01-23", List.of("officer: This is due soon"),
            "2026-01-28", List.of("officer: This is overdue"),
            "2026-02-03", List.of("nurse: Others have not done this", "officer: This is overdue")),
        told(db, policy(whole, Map.of())));
  }

  @Test
  void of_one_step_on_its_own_ladder_and_only_those_of_the_agency_that_owes_it(TestStore db) {
    assertEquals(
        Map.of(
            "2026-01-26", List.of("officer: This is due soon"),
            "2026-01-29",
                List.of("commissioner: Others have not done this", "officer: This is overdue")),
        told(
            db,
            policy(
                ReminderLadder.usual(),
                Map.of(
                    "returns",
                    new StepMails(
                        Optional.of(ladder(Reminder.before(1), telling(2, true, NURSE, CHIEF))),
                        Optional.empty())))));
  }
}
