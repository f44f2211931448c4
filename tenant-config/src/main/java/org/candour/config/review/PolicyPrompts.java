package org.candour.config.review;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.SharedRule;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.review.DraftQuestion.Choice;
import org.candour.config.review.DraftQuestion.Kind;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Rule;

/** Builds the questions about a draft's rules and steps. */
final class PolicyPrompts {
  private static final String EVERYWHERE = "everywhere";
  private static final String HERE = "here";
  private static final String KEEP = "keep";
  private static final Choice KEEP_STEP =
      new Choice(KEEP, "Yes, ask for it even when the review ends");
  private static final String WHY =
      "Why is this change needed? The approver will see your reason first.";
  private static final int MAX_LISTED = 8;

  private PolicyPrompts() {}

  /** Returns the questions, those about national rules first. */
  static List<Prompt> of(DraftComparison comparison) {
    return Stream.of(
            comparison.departures().stream()
                .filter(Departure::needsReason)
                .map(departure -> national(comparison, departure)),
            dropped(comparison),
            comparison.mismatches().stream().map(mismatch -> wording(comparison.text(), mismatch)))
        .flatMap(prompts -> prompts)
        .toList();
  }

  private static Prompt national(DraftComparison comparison, Departure departure) {
    return new Prompt(
        new DraftQuestion(
            "national:" + departure.rule(),
            Kind.NATIONAL_RULE,
            "This weakens or removes a national rule",
            Stream.concat(
                    departure.changes().stream().limit(MAX_LISTED),
                    Stream.ofNullable(comparison.oldFramework().rules().get(departure.rule()))
                        .map(PolicyPrompts::standing))
                .toList(),
            comparison.text().layout().has(departure.at()) ? departure.at() : "",
            List.of(),
            departure
                .earlierReason()
                .map(
                    earlier ->
                        "This has changed since the reason “"
                            + earlier
                            + "” was given. Why is the further change needed?")
                .orElse(WHY),
            "",
            true),
        (text, answer) ->
            answer.text().isEmpty()
                ? text
                : new DepartureReasons(EditablePolicy.of(text).orElseThrow())
                    .with(departure, answer.text()));
  }

  /** Asks once for the reason that each of these questions asks for. */
  static Prompt together(List<Prompt> reasons) {
    DraftQuestion first = reasons.get(0).question();
    return new Prompt(
        new DraftQuestion(
            first.id(),
            first.kind(),
            "This weakens or removes " + reasons.size() + " national rules",
            reasons.stream().flatMap(prompt -> prompt.question().details().stream()).toList(),
            first.at(),
            List.of(),
            WHY,
            "",
            true),
        (text, answer) -> {
          String explained = text;
          for (Prompt reason : reasons) {
            explained = reason.edit().apply(explained, answer);
          }
          return explained;
        });
  }

  private static Stream<Prompt> dropped(DraftComparison comparison) {
    StatutorySteps statutory = new StatutorySteps(comparison.framework());
    Map<String, Prompt> byId = new LinkedHashMap<>();
    Stream.concat(
            comparison.framework().pathways().stream()
                .flatMap(review -> dropped(review, statutory)),
            comparison.obstacles().stream()
                .filter(Obstacle::endsReview)
                .flatMap(obstacle -> overtaken(comparison, obstacle, statutory).stream()))
        .forEach(prompt -> byId.putIfAbsent(prompt.question().id(), prompt));
    return byId.values().stream();
  }

  /** Offers to keep a statutory notification that a step running beside it could drop. */
  private static Optional<Prompt> overtaken(
      DraftComparison comparison, Obstacle obstacle, StatutorySteps statutory) {
    PolicyPath at = obstacle.step();
    return at.stepIn(comparison.framework())
        .filter(step -> step instanceof Step.Obligation duty && !duty.recipients().isEmpty())
        .filter(step -> StepGraph.links(step).stream().allMatch(link -> link.outcomes().isEmpty()))
        .map(
            step ->
                new Prompt(
                    stillNeeded(
                        at,
                        step,
                        statutory,
                        "It " + obstacle.description() + ".",
                        List.of(KEEP_STEP),
                        false),
                    (text, answer) -> YamlEdits.set(text, at.child("even when closed"), "yes")));
  }

  private static DraftQuestion stillNeeded(
      PolicyPath at,
      Step step,
      StatutorySteps statutory,
      String why,
      List<Choice> choices,
      boolean required) {
    List<String> details = new ArrayList<>(List.of(why));
    statutory.ruleOf(step).ifPresent(rule -> details.add(standing(rule)));
    return new DraftQuestion(
        "dropped:" + at,
        Kind.DROPPED_STEP,
        "Is “" + step.name() + "” still needed when the review ends?",
        details,
        at.text(),
        choices,
        "",
        "",
        required);
  }

  /** Quotes a national rule, saying whether it is law. */
  private static String standing(Rule rule) {
    return (rule.cites().isLaw()
            ? "This is a legal duty (" + rule.cites().displayText() + "). The rule"
            : "The national rule")
        + " says: “"
        + rule.text()
        + "”";
  }

  private static Stream<Prompt> dropped(ReviewType review, StatutorySteps statutory) {
    return UnreachableSteps.in(review).values().stream()
        .flatMap(
            finding ->
                finding
                    .closedBy()
                    .flatMap(review::step)
                    .map(closer -> dropped(review, finding, closer, statutory))
                    .stream());
  }

  private static Prompt dropped(
      ReviewType review, UnreachableSteps.Finding finding, Step closer, StatutorySteps statutory) {
    PolicyPath at = PolicyPath.ofStep(review, finding.step());
    Step step = review.step(finding.step()).orElseThrow();
    List<String> continuing =
        StepGraph.outcomeIds(closer).stream()
            .filter(
                outcome ->
                    !closer.effect(outcome).closes()
                        && StepGraph.follows(review, step, closer, outcome))
            .toList();
    List<Choice> choices = new ArrayList<>(List.of(KEEP_STEP));
    if (!finding.never() && !continuing.isEmpty()) {
      choices.add(new Choice("skip", "No, only when the review continues"));
    }
    String why =
        "It will "
            + (finding.never() ? "never" : "not")
            + " be asked for, because "
            + finding.why()
            + ".";
    return new Prompt(
        stillNeeded(at, step, statutory, why, choices, step.rule().national()),
        (text, answer) ->
            answer.choice().equals(KEEP)
                ? YamlEdits.set(text, at.child("even when closed"), "yes")
                : following(text, at, closer.id(), continuing));
  }

  /** Makes a step follow only these outcomes of an earlier one. */
  private static String following(
      String text, PolicyPath at, String earlier, List<String> outcomes) {
    PolicyNode step = EditablePolicy.of(text).orElseThrow().at(at);
    PolicyNode narrowed = PolicyNode.empty().put(earlier, outcomes);
    String changed = text;
    for (String key : List.of("after", "after one of")) {
      if (step.has(key)) {
        List<PolicyNode> links =
            step.items(key).stream()
                .map(link -> link.is(earlier) || link.has(earlier) ? narrowed : link)
                .toList();
        changed = YamlEdits.set(changed, at.child(key), links);
      }
    }
    return changed;
  }

  private static Prompt wording(EditablePolicy policy, WordingMismatch mismatch) {
    SharedRule rule = new SharedRule(policy, mismatch.rule());
    int places = rule.places().size();
    List<Choice> choices = new ArrayList<>();
    boolean shared = places > rule.placesAt(mismatch.at()).size();
    choices.add(
        new Choice(
            HERE, shared ? "Yes, use the wording below only here" : "Yes, use the wording below"));
    if (shared) {
      choices.add(
          new Choice(EVERYWHERE, "Yes, use it in all " + places + " places that share this rule"));
    }
    choices.add(new Choice(KEEP, "No, keep the wording. The approver will see that they differ"));
    return new Prompt(
        new DraftQuestion(
            "wording:" + mismatch.rule() + ":" + mismatch.at(),
            Kind.WORDING,
            mismatch.message() + " Do you want to update the rule’s wording?",
            List.of("The rule says: “" + mismatch.text() + "”"),
            mismatch.at(),
            choices,
            "New wording",
            mismatch.suggested(),
            false),
        (text, answer) -> {
          String message = answer.text().isEmpty() ? mismatch.suggested() : answer.text();
          SharedRule current =
              new SharedRule(EditablePolicy.of(text).orElseThrow(), mismatch.rule());
          if (answer.choice().equals(KEEP)
              || message.equals(mismatch.text())
              || current.places().isEmpty()) {
            return text;
          }
          return answer.choice().equals(EVERYWHERE)
              ? current.reword(message)
              : current.rewordAt(mismatch.at(), message);
        });
  }

  /**
   * Asks whether wording that was confined to one place should apply wherever the rule is used.
   *
   * @param at the path of the section that got its own rule
   */
  static Optional<Prompt> shared(EditablePolicy policy, String rule, String at) {
    String own = policy.at(at).text("rule");
    List<PolicyPath> others = new SharedRule(policy, rule).places();
    if (others.isEmpty()
        || policy.ruleDefinitionPath(rule).isEmpty()
        || !policy.at(at).has("says")
        || own.isEmpty()
        || own.equals(rule)) {
      return Optional.empty();
    }
    int all = others.size() + new SharedRule(policy, own).places().size();
    return Optional.of(
        new Prompt(
            new DraftQuestion(
                "shared:" + rule,
                Kind.SHARED_RULE,
                "This rule is shared. Change it only here, or in all " + all + " places?",
                others.stream()
                    .map(path -> "Also used in: " + policy.breadcrumb(path))
                    .distinct()
                    .limit(MAX_LISTED)
                    .toList(),
                "",
                List.of(
                    new Choice(HERE, "Only here: " + policy.breadcrumb(at)),
                    new Choice(EVERYWHERE, "In all " + all + " places")),
                "",
                "",
                false),
            (text, answer) ->
                answer.choice().equals(EVERYWHERE)
                    ? new SharedRule(EditablePolicy.of(text).orElseThrow(), own).mergeInto(rule)
                    : text));
  }
}
