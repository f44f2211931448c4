package org.candour.config.part;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.pathway.Guard;
import org.candour.pathway.ReasonOwed;

/** Parses a step's guard: when the step applies and what must precede it. */
final class GuardPart {
  private final PartContext known;
  private final StepNames steps;

  GuardPart(PartContext known, StepNames steps) {
    this.known = known;
    this.steps = steps;
  }

  Guard guard(Section section) {
    return new Guard(
        new CriterionPart(known, steps).maybe(section, "when"),
        section.items("after").stream().flatMap(node -> after(node, section).stream()).toList(),
        section.yes("even when closed", false),
        section.items("after one of").stream()
            .flatMap(node -> after(node, section).stream())
            .toList(),
        Stream.concat(
                apart(section, "other person than", false),
                apart(section, "other agency than", true))
            .toList(),
        section.items("takes a reason").stream()
            .map(node -> Section.read(node, known.defects(), this::reason))
            .toList(),
        section.items("only who answered").stream()
            .flatMap(node -> after(node, section).stream())
            .toList());
  }

  /** Parses a circumstance in which the step requires a reason. */
  private ReasonOwed reason(Section section) {
    return new ReasonOwed(
        known.rules().of(section),
        new CriterionPart(known).maybe(section, "when"),
        section.maybe("held").map(text -> WordSet.HELD.of(Optional.of(text), known.defects())));
  }

  /**
   * Parses a separation of duties: the earlier steps, which may include the referral, that this
   * step's actor must have had no part in.
   */
  private Stream<Guard.Apart> apart(Section section, String key, boolean agency) {
    return section.texts(key).stream()
        .map(
            text ->
                new Guard.Apart(
                    text.text().equals(AnchorPart.REFERRAL)
                        ? Optional.empty()
                        : Optional.of(steps.check(text)),
                    agency));
  }

  /** Parses a prerequisite: a step id, or a step with its required outcomes. */
  private List<Guard.After> after(Node node, Section section) {
    if (!(node instanceof Node.Keys keys)) {
      return section.text(node).stream()
          .map(step -> new Guard.After(steps.check(step), Set.of()))
          .toList();
    }
    return keys.entries().entrySet().stream()
        .map(
            e ->
                after(new Node.Text(e.getValue().key(), e.getKey()), e.getValue().value(), section))
        .toList();
  }

  private Guard.After after(Node.Text step, Node outcomes, Section section) {
    steps.check(step);
    Set<String> read = new LinkedHashSet<>();
    List<Node> all = outcomes instanceof Node.Items items ? items.items() : List.of(outcomes);
    for (Node one : all) {
      section.text(one).ifPresent(text -> read.add(steps.checkOutcome(step.text(), text)));
    }
    return new Guard.After(step.text(), read);
  }
}
