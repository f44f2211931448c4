package org.candour.application;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.AppointmentRowFixture;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.Store;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.TestStore;

/**
 * Test fixture: a case whose return deadlines can be extended, and the two members of the business
 * unit.
 */
public record RequestedReturnsFixture(TestStore db, Casework casework, String reference) {
  /** Creates the case and requests returns from the agencies. */
  public static final CaseCommand ASK =
      new ProgressCommand.DoStep(
          "review-1", "request", Optional.empty(), Optional.empty(), Map.of());

  public static RequestedReturnsFixture on(TestStore db) {
    RequestedReturnsFixture referred = referred(db);
    done(referred.does("ann", ASK, CommandOptions.now()));
    return referred;
  }

  /** Creates the case without requesting returns. */
  public static RequestedReturnsFixture referred(TestStore db) {
    for (String person : List.of("ann", "ben")) {
      db.run(tx -> appoint(tx, db, new PersonId(person)));
    }
    Casework casework =
        new Casework(
            db.store(), new ReferenceDataCache(new StubPolicyTextService()), () -> TestStore.NOW);
    ReferralCommand.Refer referral = PanelFixture.referral("council");
    CaseView referred =
        done(casework.cases().refer(user(db, "ann"), referral, CommandOptions.now()));
    return new RequestedReturnsFixture(db, casework, referred.reference());
  }

  private static void appoint(Store.Tx tx, TestStore db, PersonId person) {
    tx.appointments().upsertPerson(db.here(), new PersonRow(person, person.value()));
    tx.appointments()
        .appoint(
            db.here(),
            AppointmentRowFixture.of(
                TestStore.id(),
                person,
                "council",
                "post",
                Optional.empty(),
                Optional.of("manager"),
                LocalDate.of(2026, 1, 1),
                Optional.empty()));
  }

  public static TenantUser user(TestStore db, String person) {
    return new TenantUser(db.here(), new PersonId(person));
  }

  public Outcome<CaseView> does(String person, CaseCommand command, CommandOptions options) {
    return casework.cases().execute(user(db, person), reference, command, options);
  }

  public CaseView seen() {
    return casework.cases().view(user(db, "ben"), reference).orElseThrow();
  }

  public long extensions() {
    return seen().history().stream()
        .filter(e -> e.event() instanceof ProgressEvent.Extended)
        .count();
  }

  public static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new AssertionError(outcome);
  }
}
