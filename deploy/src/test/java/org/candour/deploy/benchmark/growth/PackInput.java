package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.prepared;

import java.time.Duration;
import java.util.List;
import org.candour.deploy.benchmark.growth.Row.Kind;

/**
 * A case whose pack holds a long chronology.
 *
 * @param events the word that begins each row
 */
record PackInput(Case aCase, List<String> events) {
  private static final String PACKS = Case.REVIEW + "/packs";

  /** A pack that has not been sent is built again under the same number. */
  private static final String PACK = PACKS + "/1";

  /** Seldom, because each poll adds to the time. */
  private static final Duration BETWEEN_POLLS = Duration.ofSeconds(1);

  static Scenario<PackInput> scenario() {
    return Scenario.of(
        100,
        "chronology rows",
        PackInput::generate,
        List.of(
            prepared(
                "pack, built and downloaded", Kind.PACK, PackInput::change, PackInput::build)));
  }

  private static PackInput generate(Partnership partnership, int size) {
    Case aCase = Referral.of(partnership).start();
    return new PackInput(aCase, aCase.addChronology(partnership.addOrganisations(4), size));
  }

  /** Adds a relative and returns their first name, because an unchanged pack is not built again. */
  private String change() {
    String firstName = aCase.partnership().words().unique();
    aCase.post(
        "/entries",
        "{'do': 'add-relative', 'details': {'name': '%s Field', 'relationship': 'sister'}}"
            .formatted(firstName));
    return firstName;
  }

  private void build(String relative) {
    aCase.post(PACKS, "");
    long deadline = System.nanoTime() + Client.TIME_LIMIT.toNanos();
    do {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException(
            "The pack took over " + Client.TIME_LIMIT.toSeconds() + " s");
      }
      Client.pause(BETWEEN_POLLS);
    } while (aCase.get(PACK).at("/pdf/state").equals("waits"));
    aCase.get(PACK + "/pdf").holdsWords(events).holds(relative);
  }
}
