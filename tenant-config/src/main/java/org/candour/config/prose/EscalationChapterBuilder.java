package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** Builds the chapter on escalation paths and what is blocked during a disagreement. */
record EscalationChapterBuilder(FrameworkDisplayNames naming) {

  PolicyChapter chapter() {
    ClauseCollector clauses = new ClauseCollector(naming, "ladders");
    naming
        .framework()
        .ladders()
        .values()
        .forEach(
            ladder -> {
              ClauseCollector clauseCollector = clauses.forKey(ladder.id());
              clauseCollector.addStatement(
                  ladder.rule(), ladder.name(), introduction(ladder), rungs(naming, ladder));
              within(ladder, clauseCollector.forKey("rungs"));
              ladder
                  .blocks()
                  .forEach(block -> block(ladder, block, clauseCollector.forKey("blocks")));
            });
    return new PolicyChapter(
        "ladders", "Escalation routes", clauses.at(), clauses.all(), List.of());
  }

  /** Returns the sentence that introduces the list of levels. */
  static String introduction(EscalationPath ladder) {
    return ladder.rungs().size() == 1
        ? "The disagreement is resolved by:"
        : "The disagreement goes through each stage that applies to the case, in this"
            + " order, until it is resolved:";
  }

  static List<RuleDescription> rungs(FrameworkDisplayNames naming, EscalationPath ladder) {
    List<RuleDescription> rungs = new ArrayList<>();
    ladder.rungs().forEach(rung -> rungs.add(rung(naming, rung)));
    if (ladder.rungs().stream()
        .flatMap(rung -> rung.routes().stream())
        .allMatch(route -> route.onlyWhen().isPresent())) {
      rungs.add(RuleDescription.of("in any other case, this is not set in the policy"));
    }
    return rungs;
  }

  private static RuleDescription rung(
      FrameworkDisplayNames naming, EscalationPath.EscalationLevel rung) {
    List<RuleDescription> routes =
        rung.routes().stream()
            .map(
                route ->
                    new ConditionDescriber(naming, route.onlyWhen())
                        .appendTo(describeResolver(route.owner())))
            .toList();
    return routes.size() == 1
        ? routes.get(0)
        : new RuleDescription("the first of these that applies to the case:", routes);
  }

  /** Names who settles a level. A body does so at a meeting, as for any decision. */
  private static String describeResolver(Owner who) {
    return who instanceof Owner.OfBody ? who.said() + ", at a meeting" : who.said();
  }

  private static void within(EscalationPath ladder, ClauseCollector clauses) {
    for (int i = 0; i < ladder.rungs().size(); i++) {
      EscalationPath.EscalationLevel rung = ladder.rungs().get(i);
      String who = Sentence.or(rung.routes().stream().map(r -> r.owner().said()).toList());
      Rule rule = rung.rule().orElse(ladder.rule());
      rung.within()
          .ifPresent(
              limit ->
                  clauses.addStatement(
                      rule,
                      ladder.name(),
                      "Once it is escalated to " + who + ", they have " + limit.words() + "."));
      if (rung.within().isEmpty() && rung.rule().isPresent()) {
        clauses.addStatement(rule, ladder.name(), "It is escalated to " + who + ".");
      }
    }
  }

  private void block(EscalationPath ladder, EscalationPath.Block block, ClauseCollector clauses) {
    List<RuleDescription> what = new ArrayList<>();
    block.moves().stream().map(naming::stepOutcome).map(RuleDescription::of).forEach(what::add);
    block.reviews().stream()
        .sorted()
        .map(id -> RuleDescription.of("starting this type of review: " + naming.review(id)))
        .forEach(what::add);
    clauses.addStatement(
        block.rule(),
        "While it is unresolved",
        "While “" + ladder.name() + "” is unresolved, these are not allowed:",
        what);
    if (!block.openedBy().isEmpty()) {
      List<String> who = block.openedBy().stream().map(Owner::said).toList();
      clauses.addStatement(
          block.rule(),
          "While it is unresolved",
          "They can only go ahead once it is resolved by " + Sentence.or(who) + ".");
    }
    block
        .unless()
        .ifPresent(
            criterion ->
                clauses.addStatement(
                    block.rule(),
                    "While it is unresolved",
                    criterion.describe(naming.facts()).after("They can still go ahead where")));
  }
}
