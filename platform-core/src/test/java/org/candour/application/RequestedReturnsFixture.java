package org.candour.application;

import static org.candour.application.PanelFixture.done;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.domain.journal.ProgressEvent;
import org.candour.persistence.TestStore;

/**
 * Test fixture: a case whose return deadlines can be extended, and the two members of the business
 * unit.
 */
public record RequestedReturnsFixture(TestStore db, Casework casework, String reference)
    implements CaseworkFixture {
  /** Creates the case and requests returns from the agencies. */
  public static final CaseCommand ASK = Commands.doStep("request");

  public static RequestedReturnsFixture on(TestStore db) {
    RequestedReturnsFixture referred = referred(db);
    done(referred.does("ann", ASK, CommandOptions.now()));
    return referred;
  }

  /** Creates the case without requesting returns. */
  public static RequestedReturnsFixture referred(TestStore db) {
    for (String person : List.of("ann", "ben")) {
      PanelFixture.manager(db, person);
    }
    Casework casework = new Casework(db.store(), TestStore.newCache(), () -> TestStore.NOW);
    CaseView referred =
        done(
            casework
                .cases()
                .refer(db.user("ann"), PanelFixture.referral("council"), CommandOptions.now()));
    return new RequestedReturnsFixture(db, casework, referred.reference());
  }

  public Outcome<CaseView> does(String person, CaseCommand command, CommandOptions options) {
    return casework.cases().execute(db.user(person), reference, command, options);
  }

  public CaseView seen() {
    return casework.cases().view(db.user("ben"), reference).orElseThrow();
  }

  public long extensions() {
    return seen().history().stream()
        .filter(e -> e.event() instanceof ProgressEvent.DeadlineExtended)
        .count();
  }
}
