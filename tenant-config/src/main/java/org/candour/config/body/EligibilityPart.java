package org.candour.config.body;

import java.util.Optional;
import org.candour.body.Eligibility;
import org.candour.body.Exclusion;
import org.candour.config.part.CriterionPart;
import org.candour.config.part.Name;
import org.candour.config.part.PartContext;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.rule.Rule;

/** Parses the conditions of an appointment: exclusions, required declarations and who appoints. */
public final class EligibilityPart {
  private final PartContext known;

  public EligibilityPart(PartContext known) {
    this.known = known;
  }

  public Eligibility eligibility(Section section) {
    return new Eligibility(
        section.items("not if").stream()
            .map(node -> Section.read(node, known.defects(), this::exclusion))
            .toList(),
        section.texts("appointment asks").stream()
            .map(id -> known.names().check(Name.APPOINTMENT_ASK, id))
            .toList(),
        section.texts("appointed by").stream()
            .map(id -> known.names().check(Name.POST, id))
            .toList());
  }

  private Exclusion exclusion(Section section) {
    Optional<Rule> rule = known.rules().maybe(section);
    boolean deputies = section.yes("deputies only", false);
    Optional<Node.Text> tag = section.maybe("works for");
    return tag.isPresent()
        ? new Exclusion.WorksForOne(
            known.names().check(Name.TAG, tag.get()),
            known.names().called(Name.TAG, tag.get().text()),
            rule,
            deputies)
        : new Exclusion.Declared(
            new CriterionPart(known, Name.APPOINTMENT_ASK).in(section), rule, deputies);
  }
}
