package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** Builds the chapter on escalation paths and what is blocked during a disagreement. */
record EscalationChapterBuilder(FrameworkDisplayNames displayNames) {

  PolicyChapter chapter() {
    ClauseCollector clauses = new ClauseCollector(displayNames, "ladders");
    displayNames
        .framework()
        .escalationPaths()
        .values()
        .forEach(
            path -> {
              ClauseCollector clauseCollector = clauses.forKey(path.id());
              clauseCollector.addStatement(
                  path.rule(), path.name(), introduction(path), levels(displayNames, path));
              within(path, clauseCollector.forKey("rungs"));
              path.blocks().forEach(block -> block(path, block, clauseCollector.forKey("blocks")));
            });
    return clauses.chapter("ladders", "Escalation routes");
  }

  /** Returns the sentence that introduces the list of levels. */
  static String introduction(EscalationPath path) {
    return Plural.choose(
        path.levels().size(),
        "The disagreement is resolved by:",
        "The disagreement goes through each stage that applies to the case, in this"
            + " order, until it is resolved:");
  }

  static List<RuleDescription> levels(FrameworkDisplayNames displayNames, EscalationPath path) {
    List<RuleDescription> levels = new ArrayList<>();
    path.levels().forEach(level -> levels.add(level(displayNames, level)));
    if (path.levels().stream()
        .flatMap(level -> level.routes().stream())
        .allMatch(route -> route.onlyWhen().isPresent())) {
      levels.add(RuleDescription.of("in any other case, this is not set in the policy"));
    }
    return levels;
  }

  private static RuleDescription level(
      FrameworkDisplayNames displayNames, EscalationPath.EscalationLevel level) {
    List<RuleDescription> routes =
        level.routes().stream()
            .map(
                route ->
                    new ConditionDescriber(displayNames, route.onlyWhen())
                        .appendTo(describeResolver(route.owner())))
            .toList();
    return routes.size() == 1
        ? routes.get(0)
        : new RuleDescription("the first of these that applies to the case:", routes);
  }

  /** Names who settles a level. A body does so at a meeting, as for any decision. */
  private static String describeResolver(Owner owner) {
    return owner instanceof Owner.OfBody
        ? owner.displayText() + ", at a meeting"
        : owner.displayText();
  }

  private static void within(EscalationPath path, ClauseCollector clauses) {
    for (int i = 0; i < path.levels().size(); i++) {
      EscalationPath.EscalationLevel level = path.levels().get(i);
      String owners =
          Sentence.or(level.routes().stream().map(r -> r.owner().displayText()).toList());
      Rule rule = level.rule().orElse(path.rule());
      level
          .within()
          .ifPresent(
              limit ->
                  clauses.addStatement(
                      rule,
                      path.name(),
                      "Once it is escalated to "
                          + owners
                          + ", they have "
                          + limit.displayText()
                          + "."));
      if (level.within().isEmpty() && level.rule().isPresent()) {
        clauses.addStatement(rule, path.name(), "It is escalated to " + owners + ".");
      }
    }
  }

  private void block(EscalationPath path, EscalationPath.Block block, ClauseCollector clauses) {
    List<RuleDescription> blocked = new ArrayList<>();
    block.moves().stream()
        .map(displayNames::stepOutcome)
        .map(RuleDescription::of)
        .forEach(blocked::add);
    block.reviews().stream()
        .sorted()
        .map(id -> RuleDescription.of("starting this type of review: " + displayNames.review(id)))
        .forEach(blocked::add);
    clauses.addStatement(
        block.rule(),
        "While it is unresolved",
        "While “" + path.name() + "” is unresolved, these are not allowed:",
        blocked);
    if (!block.openedBy().isEmpty()) {
      List<String> owners = block.openedBy().stream().map(Owner::displayText).toList();
      clauses.addStatement(
          block.rule(),
          "While it is unresolved",
          "They can only go ahead once it is resolved by " + Sentence.or(owners) + ".");
    }
    block
        .unless()
        .ifPresent(
            criterion ->
                clauses.addStatement(
                    block.rule(),
                    "While it is unresolved",
                    criterion
                        .describe(displayNames.facts())
                        .after("They can still go ahead where")));
  }
}
