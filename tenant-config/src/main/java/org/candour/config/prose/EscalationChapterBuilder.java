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
        "ladders", "Where disagreements go", clauses.at(), clauses.all(), List.of());
  }

  /** Returns the sentence that introduces the list of levels. */
  static String introduction(EscalationPath ladder) {
    return ladder.rungs().size() == 1
        ? "It is settled by:"
        : "The first of these that is for the case settles it, or lets it go up to the next. None"
            + " is skipped:";
  }

  static List<RuleDescription> rungs(FrameworkDisplayNames naming, EscalationPath ladder) {
    List<RuleDescription> rungs = new ArrayList<>();
    ladder.rungs().forEach(rung -> rungs.add(rung(naming, rung)));
    if (ladder.rungs().stream()
        .flatMap(rung -> rung.routes().stream())
        .allMatch(route -> route.onlyWhen().isPresent())) {
      rungs.add(RuleDescription.of("in any other case, nobody: that is not set by this framework"));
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
        : new RuleDescription("by kind of case, the first of these:", routes);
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
                      "From when it comes to " + who + ", they have " + limit.words() + "."));
      if (rung.within().isEmpty() && rung.rule().isPresent()) {
        clauses.addStatement(rule, ladder.name(), "It comes to " + who + ".");
      }
    }
  }

  private void block(EscalationPath ladder, EscalationPath.Block block, ClauseCollector clauses) {
    List<RuleDescription> what = new ArrayList<>();
    block.moves().stream().map(naming::stepOutcome).map(RuleDescription::of).forEach(what::add);
    block.reviews().stream()
        .sorted()
        .map(id -> RuleDescription.of("a review of this type begins: " + naming.review(id)))
        .forEach(what::add);
    clauses.addStatement(
        block.rule(),
        "What waits meanwhile",
        "While a disagreement of “" + ladder.name() + "” is open, none of this may be done:",
        what);
    if (!block.openedBy().isEmpty()) {
      List<String> who = block.openedBy().stream().map(Owner::said).toList();
      clauses.addStatement(
          block.rule(),
          "What waits meanwhile",
          "Only a settlement by " + Sentence.or(who) + " lets it go on.");
    }
    block
        .unless()
        .ifPresent(
            criterion ->
                clauses.addStatement(
                    block.rule(),
                    "What waits meanwhile",
                    criterion.describe(naming.facts()).after("It may be done all the same where")));
  }
}
