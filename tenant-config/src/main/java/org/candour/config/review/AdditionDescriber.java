package org.candour.config.review;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/** Words what an approver needs to know of a step, outcome, panel or type of review that is new. */
record AdditionDescriber(DraftComparison comparison) {
  String describeNew(PolicyPath path) {
    if (path.isStep()) {
      return path.stepIn(comparison.framework())
          .map(
              step ->
                  ", for "
                      + step.owner().displayText()
                      + SettingChangeFinder.deadlines(comparison.framework(), path).stream()
                          .findFirst()
                          .map(deadline -> ", due " + deadline)
                          .orElse("")
                      + listed(", before ", followers(path, link -> true)))
          .orElse("");
    }
    if (path.text().matches(".*\\.(options|outcomes)\\.[^.]+")) {
      return describeOutcome(path.parent().parent(), path.key());
    }
    int steps = comparison.text().at(path.child("steps")).keys().size();
    int seats = comparison.text().at(path.child("seats")).keys().size();
    String noun = steps > 0 ? "step" : "member";
    return steps + seats == 0 ? "" : ", with " + Plural.count(steps + seats, noun);
  }

  private String describeOutcome(PolicyPath at, String outcome) {
    Optional<OutcomeEffect> effect =
        at.stepIn(comparison.framework()).map(step -> step.effect(outcome));
    if (effect.filter(OutcomeEffect::closes).isPresent()) {
      return ", which ends the review";
    }
    List<Step> again =
        effect.stream()
            .flatMap(found -> found.reopens().stream())
            .flatMap(id -> at.parent().child(id).stepIn(comparison.framework()).stream())
            .toList();
    return listed(", which goes back to ", again)
        + listed(", which leads to ", followers(at, link -> link.outcomes().contains(outcome)));
  }

  /** Returns the steps that wait for the one at a path, by a link that passes the test. */
  List<Step> followers(PolicyPath at, Predicate<After> test) {
    return at.pathwayIn(comparison.framework()).stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> !step.isReplaced())
        .filter(
            step ->
                StepGraph.links(step).stream()
                    .anyMatch(link -> link.step().equals(at.key()) && test.test(link)))
        .toList();
  }

  private static String listed(String lead, List<Step> steps) {
    return steps.isEmpty()
        ? ""
        : lead + Sentence.and(steps.stream().map(step -> "“" + step.name() + "”").toList());
  }
}
