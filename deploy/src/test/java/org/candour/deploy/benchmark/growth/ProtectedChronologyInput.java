package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.util.List;

/**
 * A case with one hidden address and one long chronology, beside a small case. Neither a short save
 * nor work on another family should depend on the chronology's length.
 */
record ProtectedChronologyInput(Partnership partnership, Case large, Case other) {
  static Scenario<ProtectedChronologyInput> scenario() {
    return Scenario.of(
        300,
        "chronology rows",
        ProtectedChronologyInput::generate,
        List.of(
            read(
                "search for another child",
                in ->
                    in.partnership
                        .unit()
                        .post("/find", "{'text': '%s'}".formatted(in.other.name()))
                        .holds(in.other.reference())),
            write("save a note, with one hidden address", in -> in.large.shareNote()),
            write(
                "referral of another child",
                in -> Referral.of(in.partnership).send(in.partnership.unit()))));
  }

  private static ProtectedChronologyInput generate(Partnership partnership, int size) {
    Case other = Referral.of(partnership).start();
    Case large =
        Referral.of(partnership).withHiddenRelatives(partnership.words().unique(1)).start();
    large.addChronology(partnership.addOrganisations(1), size);
    return new ProtectedChronologyInput(partnership, large, other);
  }
}
