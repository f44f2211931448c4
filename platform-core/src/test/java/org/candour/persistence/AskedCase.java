package org.candour.persistence;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Policies;
import org.candour.casework.store.AppointmentRow;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.Store;
import org.candour.criteria.Value;
import org.candour.journal.Happening;
import org.candour.tenancy.PersonId;

/**
 * Test fixture: a case whose return deadlines can be extended, and the two members of the business
 * unit.
 */
record AskedCase(TestStore db, Casework casework, String reference) {
  /** Creates the case and requests returns from the agencies. */
  static final Command.OnCase ASK =
      new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of());

  static AskedCase on(TestStore db) {
    AskedCase referred = referred(db);
    done(referred.does("ann", ASK, Terms.now()));
    return referred;
  }

  /** Creates the case without requesting returns. */
  static AskedCase referred(TestStore db) {
    for (String person : List.of("ann", "ben")) {
      db.run(tx -> appoint(tx, db, new PersonId(person)));
    }
    Casework casework =
        new Casework(db.store(), new Policies(new InventedTexts()), () -> TestStore.NOW);
    Command.Refer referral =
        new Command.Refer(
            "rapid",
            "council",
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("A fall.")));
    CaseView referred = done(casework.cases().refer(who(db, "ann"), referral, Terms.now()));
    return new AskedCase(db, casework, referred.reference());
  }

  private static void appoint(Store.Tx tx, TestStore db, PersonId person) {
    tx.appointments().know(db.here(), new PersonRow(person, person.value()));
    tx.appointments()
        .appoint(
            db.here(),
            new AppointmentRow(
                TestStore.id(),
                person,
                "council",
                "post",
                Optional.empty(),
                Optional.of("manager"),
                LocalDate.of(2026, 1, 1),
                Optional.empty()));
  }

  static Who who(TestStore db, String person) {
    return new Who(db.here(), new PersonId(person));
  }

  Outcome<CaseView> does(String person, Command.OnCase command, Terms terms) {
    return casework.cases().on(who(db, person), reference, command, terms);
  }

  CaseView seen() {
    return casework.cases().view(who(db, "ben"), reference).orElseThrow();
  }

  long extensions() {
    return seen().history().stream().filter(e -> e.what() instanceof Happening.Extended).count();
  }

  static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> it) {
      return it.now();
    }
    throw new AssertionError(outcome);
  }
}
