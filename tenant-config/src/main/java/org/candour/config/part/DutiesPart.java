package org.candour.config.part;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.pathway.Owner;
import org.candour.pathway.StandingDuty;

/** Parses the standing duties, which belong to no review, at the top level and in bodies. */
public final class DutiesPart {
  private final PartContext known;
  private final Map<String, StandingDuty> all = new LinkedHashMap<>();

  DutiesPart(PartContext known) {
    this.known = known;
  }

  /** Parses the top-level {@code duties}. Duty ids are unique across the whole framework. */
  public void read(Section root) {
    root.each("duties", section -> duty(section, Optional.empty()));
  }

  /** Parses the duties declared in a body. */
  public void ofBody(Section body) {
    body.each("duties", section -> duty(section, Optional.of(body.id())));
  }

  public Map<String, StandingDuty> all() {
    return all;
  }

  private StandingDuty duty(Section section, Optional<String> body) {
    known.names().slug(new Node.Text(section.place(), section.id()));
    FrequencyPart part = new FrequencyPart(known);
    StandingDuty duty =
        new StandingDuty(
            section.id(),
            section.text("duty"),
            known.rules().of(section),
            new OwnerPart(known).who(section),
            section.texts("tells").stream()
                .map(new OwnerPart(known)::told)
                .map(Owner::name)
                .toList(),
            part.frequencies(section),
            part.since(section),
            body);
    StandingDuty other = all.putIfAbsent(duty.id(), duty);
    if (other != null) {
      known
          .defects()
          .add(
              section.place(),
              Kind.NAME_TWICE,
              duty.id(),
              "the duty “" + other.name() + "”",
              "the duty “" + duty.name() + "”");
    }
    return duty;
  }
}
