package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.callbacks.OutgoingChanges;
import org.candour.casework.callbacks.WhyNotTold;
import org.candour.casework.callbacks.WrittenChange;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.request.Policies;
import org.candour.casework.secret.PartnershipKeys;
import org.candour.casework.secret.Seal;
import org.candour.casework.store.changes.CallbackRow;
import org.candour.criteria.Value;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A webhook subscriber")
class ProgramsToldTest {
  private static final Instant NOW = TestStore.NOW;
  private static final PartnershipKeys KEYS = new PartnershipKeys(Octets.of(new byte[32]));

  /** Registers a webhook for the cases that this person can access. */
  private static Panel telling(TestStore db, String person, String... kinds) {
    Panel panel = Panel.appointed(db);
    tell(db, "c1", person, kinds);
    return panel;
  }

  private static void tell(TestStore db, String id, String person, String... kinds) {
    var key = KEYS.of(db.here(), "callbacks");
    db.run(
        tx ->
            tx.callbacks()
                .put(
                    db.here(),
                    new CallbackRow(
                        id,
                        new PersonId(person),
                        "cases.example.org",
                        Set.of(kinds),
                        Seal.of(key, "address " + id)
                            .close(Octets.utf8("https://cases.example.org/" + id)),
                        Seal.of(key, "secret " + id).close(TestStore.sha()),
                        Optional.empty(),
                        NOW,
                        Optional.empty())));
  }

  private static OutgoingChanges outgoing(TestStore db, Instant now) {
    return new OutgoingChanges(db.store(), new Policies(new InventedTexts()), () -> now, KEYS);
  }

  private static List<WrittenChange> told(TestStore db, Instant now) {
    List<WrittenChange> all = new ArrayList<>();
    OutgoingChanges outgoing = outgoing(db, now);
    for (Optional<WrittenChange> next = outgoing.next(db.here());
        next.isPresent();
        next = outgoing.next(db.here())) {
      all.add(next.get());
      outgoing.sent(next.get());
    }
    return all;
  }

  private static List<String> kinds(List<WrittenChange> changes) {
    return changes.stream().map(WrittenChange::kind).toList();
  }

  private static String referred(Panel at) {
    Command.Refer referral =
        new Command.Refer(
            "rapid",
            "police",
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("A fall.")));
    return done(at.casework().cases().refer(at.who("officer"), referral, Terms.now())).reference();
  }

  private static void records(Panel at, String reference) {
    at.onCase(
        "manager", reference, new Command.RecordFacts(Map.of("abuse", new Value.YesNo(true))));
  }

  @Test
  void is_told_once_of_each_change_of_the_kinds_it_wants(TestStore db) {
    Panel panel = telling(db, "manager", "case-referred", "case-changed");
    tell(db, "c2", "manager", "step-done");
    String reference = referred(panel);
    records(panel, reference);
    panel.onCase(
        "manager",
        reference,
        new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()));
    List<WrittenChange> changes = told(db, NOW);
    assertEquals(
        List.of("case-changed", "case-referred", "step-done"),
        kinds(changes).stream().sorted().toList());
    assertTrue(changes.stream().allMatch(its -> its.reference().equals(Optional.of(reference))));
    assertEquals(
        Set.of(
            URI.create("https://cases.example.org/c1"), URI.create("https://cases.example.org/c2")),
        Set.copyOf(changes.stream().map(WrittenChange::address).distinct().toList()));
    assertEquals(List.of(), told(db, NOW.plus(Duration.ofDays(2))));
  }

  @Test
  void is_told_nothing_of_a_case_that_does_not_open_or_opens_no_more(TestStore db) {
    Panel panel = Panel.appointed(db);
    panel.appoint("visitor", "icb", "agency", Optional.empty());
    tell(db, "c1", "visitor", "case-referred", "case-changed");
    tell(db, "c2", "inspector", "case-referred");
    String reference = referred(panel);
    done(
        panel
            .casework()
            .access()
            .on(
                panel.who("manager"),
                reference,
                new Command.DeclareConflict(new PersonId("inspector"), "They are kin."),
                Terms.now()));
    assertEquals(List.of(), told(db, NOW));
    assertFalse(
        db.get(tx -> tx.outbox().notToldPrograms(db.here(), 5)).stream()
            .anyMatch(row -> row.callback().equals("c1")));
  }

  @Test
  void that_is_away_is_left_alone_for_longer_each_time_and_told_again_when_asked(TestStore db) {
    Panel panel = telling(db, "manager", "case-referred", "case-changed");
    String reference = referred(panel);
    records(panel, reference);
    Instant now = NOW;
    List<Duration> pauses = new ArrayList<>();
    for (int tried = 0; tried < 5; tried++) {
      OutgoingChanges outgoing = outgoing(db, now);
      WrittenChange change = outgoing.next(db.here()).orElseThrow();
      outgoing.failed(change, WhyNotTold.AWAY);
      assertTrue(outgoing.next(db.here()).isEmpty(), "nothing else is tried there either");
      Instant next =
          db.get(tx -> tx.outbox().notToldPrograms(db.here(), 5)).stream()
              .filter(row -> row.mail().equals(change.id()))
              .findFirst()
              .orElseThrow()
              .nextAt();
      pauses.add(Duration.between(now, next));
      now = next;
    }
    assertEquals(List.of(1L, 5L, 30L, 60L, 60L), pauses.stream().map(Duration::toMinutes).toList());
    Instant late = NOW.plus(Duration.ofDays(3));
    OutgoingChanges outgoing = outgoing(db, late);
    for (Optional<WrittenChange> next = outgoing.next(db.here());
        next.isPresent();
        next = outgoing.next(db.here())) {
      outgoing.failed(next.get(), WhyNotTold.answered(503));
    }
    var left = db.get(tx -> tx.outbox().notToldPrograms(db.here(), 5));
    assertEquals(2, left.size());
    assertEquals(List.of(), told(db, late.plus(Duration.ofDays(9))));
    assertTrue(db.asked(tx -> tx.outbox().again(db.here(), left.get(0).mail(), late)));
    assertEquals(1, told(db, late).size());
  }

  @Test
  void is_told_of_the_next_where_it_does_not_take_one(TestStore db) {
    Panel panel = telling(db, "manager", "case-referred", "case-changed");
    records(panel, referred(panel));
    OutgoingChanges outgoing = outgoing(db, NOW);
    outgoing.failed(outgoing.next(db.here()).orElseThrow(), WhyNotTold.answered(422));
    assertEquals(1, told(db, NOW).size());
    assertEquals(1, told(db, NOW.plus(Duration.ofMinutes(2))).size());
  }
}
