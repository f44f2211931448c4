package org.candour.config.part;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.pathway.CriteriaTest;
import org.candour.pathway.Prohibition;
import org.candour.pathway.ReviewType;
import org.candour.rule.Rule;

/** Parses a review type: its tests, referral and steps. */
public final class ReviewPart {
  private final PartContext known;

  public ReviewPart(PartContext known) {
    this.known = known;
  }

  public java.util.Map<String, ReviewType> reviews(Section root) {
    return root.entries("reviews", node -> review(node, new StepNames(node, known.names())));
  }

  private ReviewType review(Node node, StepNames steps) {
    return Section.read(node, known.defects(), section -> review(section, steps));
  }

  private ReviewType review(Section section, StepNames steps) {
    CriterionPart criteria = new CriterionPart(known);
    Rule rule = known.rules().of(section);
    StepPart step = new StepPart(known, steps);
    return new ReviewType(
        section.id(),
        section.text("name"),
        section.text("concept"),
        rule,
        criteria.maybe(section, "for"),
        List.copyOf(section.each("tests", this::test).values()),
        section
            .needed("referral")
            .map(n -> Section.read(n, known.defects(), this::referral))
            .orElse(
                new ReviewType.Referral(rule, List.of(), Set.of(), List.of(), Optional.empty())),
        List.copyOf(section.each("steps", step::step).values()),
        List.copyOf(section.each("prohibits", s -> prohibition(s, steps)).values()),
        section.maybe("until").map(text -> Dates.day(text, known.defects())),
        step.blind(),
        section.maybe("otherwise").map(Node.Text::text),
        step.mails());
  }

  private Prohibition prohibition(Section section, StepNames steps) {
    return new Prohibition(
        known.rules().of(section),
        section.text("name"),
        new CriterionPart(known).maybe(section, "when"),
        new MovePart(Optional.of(steps)).moves(section, "steps"));
  }

  private CriteriaTest test(Section section) {
    return new CriteriaTest(
        known.rules().of(section),
        section.text("name"),
        WordSet.STRENGTHS.of(section.needed("strength").flatMap(section::text), known.defects()),
        new CriterionPart(known).in(section));
  }

  /**
   * Reports a time limit written on the referral itself. It belongs on a duty marked {@code done by
   * referral}.
   */
  private static void limited(Section section) {
    Stream.of("limits", "within", "between", "earliest of")
        .filter(section::holds)
        .findFirst()
        .ifPresent(
            key -> {
              section.elsewhere(
                  key,
                  "Write a duty below “steps” with “done by referral: yes”, and the time limit"
                      + " there.");
              List.of("of", "target", "extension").stream()
                  .filter(section::holds)
                  .forEach(section::has);
            });
  }

  private ReviewType.Referral referral(Section section) {
    limited(section);
    section.maybe("event");
    Set<String> facts = new LinkedHashSet<>();
    section.texts("facts").forEach(id -> facts.add(known.names().check(Name.FACT, id)));
    return new ReviewType.Referral(
        known.rules().of(section),
        new OwnerPart(known).all(section, "by"),
        facts,
        new AskPart(known).asks(section, Set.of()),
        section.maybe("reason").map(known.rules()::named));
  }
}
