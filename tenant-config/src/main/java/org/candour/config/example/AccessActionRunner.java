package org.candour.config.example;

import java.time.LocalDate;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.participants.AccessRecord;

/** Turns an example's case access action into a journal event and chooses who submits it. */
record AccessActionRunner(ExampleCommand.Access act) {
  private static final Map<String, Value> REASON =
      Map.of(AccessRecord.REASON, new Value.Text("Invented."));

  /**
   * Submits the event. Users make their own requests and declarations; the business unit responds
   * to them.
   */
  EngineReply of(ExampleActionRunner runner, ExampleAction action) {
    boolean self =
        act.operation().equals("asked")
            || act.operation().equals("conflict")
            || act.operation().equals("declared");
    return runner.submit(
        action, self ? act.person() : runner.run().businessUnitMember(), toEvent(runner));
  }

  private JournalEvent toEvent(ExampleActionRunner runner) {
    PersonId person = ExamplePeople.person(act.person());
    LocalDate until = act.until().orElseGet(runner.run()::today);
    return switch (act.operation()) {
      case "asked" -> new AccessEvent.AccessRequested(person, REASON);
      case "given" -> new AccessEvent.AccessGranted(person, until, Map.of());
      case "refused" -> new AccessEvent.AccessRefused(person, REASON);
      case "ended" -> new AccessEvent.AccessRevoked(person, Map.of());
      case "conflict" -> new AccessEvent.ConflictDeclared(person, Map.of());
      case "conflict ended" -> new AccessEvent.ConflictEnded(person, Map.of());
      default -> new AccessEvent.DeclarationsMade(person, act.declarations());
    };
  }
}
