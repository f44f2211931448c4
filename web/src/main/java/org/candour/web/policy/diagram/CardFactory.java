package org.candour.web.policy.diagram;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.pathway.IdleSettings;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.StepSummary;
import org.candour.config.pathway.StepType;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Sentence;
import org.candour.web.policy.diagram.Diagram.Card;
import org.candour.web.policy.diagram.Diagram.Fact;
import org.candour.web.policy.diagram.Diagram.Tag;

/** Builds the cards of a diagram, marking what differs from the base version. */
record CardFactory(
    Framework framework,
    ReviewType review,
    Framework base,
    Predicate<String> changed,
    UnaryOperator<String> urlOfPath,
    Map<String, UnreachableSteps.Finding> unreachable) {

  private Optional<ReviewType> baseReview() {
    return base.pathway(review.id());
  }

  List<String> removedSteps() {
    return baseReview().stream()
        .flatMap(
            old ->
                old.steps().stream()
                    .filter(step -> review.step(step.id()).isEmpty())
                    .map(step -> new StepSummary(base, old, step).name()))
        .toList();
  }

  Card referral() {
    String path = PathwayGraph.path(review) + ".referral";
    if (review.isOfCase()) {
      return new Card(
          "referral-card",
          "",
          "First referral of the case",
          "",
          "",
          List.of(),
          List.of(),
          List.of(),
          "");
    }
    List<Fact> facts = compare(referralFacts(review), baseReview().map(CardFactory::referralFacts));
    List<Tag> tags = new ArrayList<>();
    String style = markChange(baseReview().isEmpty(), changed.test(path), tags);
    return new Card(
        "referral-card",
        "",
        review.isMatter() ? "Opening form" : "Referral",
        urlOfPath.apply(path),
        style,
        tags,
        facts,
        List.of(),
        "");
  }

  private static Map<String, String> referralFacts(ReviewType type) {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("Who", StepSummary.referrers(type));
    facts.put("Form", StepSummary.questions(StepSummary.referralQuestions(type)));
    return facts;
  }

  /**
   * Builds a step's card.
   *
   * @param statesOrder whether to say what it waits for, because its position does not show that
   * @param forked whether its outcomes are drawn as branches, and so need no notes
   */
  Card step(Step step, boolean statesOrder, boolean forked) {
    String path = PathwayGraph.stepsPath(review) + "." + step.id();
    StepSummary summary = new StepSummary(framework, review, step);
    Optional<StepSummary> old =
        baseReview()
            .flatMap(was -> was.step(step.id()).map(before -> new StepSummary(base, was, before)));
    boolean showsOrder =
        statesOrder
            || (changed.test(path)
                && old.filter(before -> !before.after().equals(summary.after())).isPresent());
    List<Fact> facts =
        compare(facts(summary, showsOrder), old.map(before -> facts(before, showsOrder)));
    List<Tag> tags = new ArrayList<>();
    if (step.rule().national()
        || summary.limits().stream().anyMatch(limit -> limit.rule().national())) {
      tags.add(new Tag("National rule", "grey"));
    }
    StepType type = StepType.of(step);
    String style =
        markChange(
            old.isEmpty(),
            changed.test(path) || facts.stream().anyMatch(fact -> !fact.was().isEmpty()),
            tags);
    Optional<UnreachableSteps.Finding> finding = Optional.ofNullable(unreachable.get(step.id()));
    finding.ifPresent(
        found ->
            tags.add(new Tag(found.never() ? "Cannot be reached" : "Sometimes dropped", "red")));
    if (finding.isPresent()) {
      style = "unreachable";
    } else if (style.isEmpty() && type == StepType.DECISION) {
      style = "decision";
    }
    return new Card(
        "step-" + step.id(),
        type.label(),
        summary.name(),
        urlOfPath.apply(path),
        style,
        tags,
        facts,
        notes(summary, forked),
        finding
            .map(found -> Sentence.capitalise(found.why()))
            .or(
                () ->
                    new IdleSettings(review, step)
                        .findings()
                        .findFirst()
                        .map(IdleSettings.Finding::message))
            .map(warning -> warning + ".")
            .orElse(""));
  }

  /** Builds the card of a step that is drawn without branches, and so lists its outcomes. */
  Card withOutcomes(Step step) {
    Card card = step(step, false, false);
    List<String> outcomes = StepGraph.outcomes(step).stream().map(Option::label).toList();
    return outcomes.isEmpty()
        ? card
        : card.with(new Fact("Outcomes", String.join("; ", outcomes), ""));
  }

  private static String markChange(boolean added, boolean differs, List<Tag> tags) {
    if (added) {
      tags.add(new Tag("New", "green"));
      return "new";
    }
    if (differs) {
      tags.add(new Tag("Changed", "yellow"));
      return "changed";
    }
    return "";
  }

  private static Map<String, String> facts(StepSummary summary, boolean statesOrder) {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("Not a task", summary.notATask());
    facts.put("Who", summary.owner());
    facts.put("Deadline", summary.statedDeadline().orElse(""));
    facts.put("Quorum", summary.quorum().equals(StepSummary.NOT_SET) ? "" : summary.quorum());
    facts.put("Form", summary.form());
    facts.put("Notifies", summary.notifies());
    facts.put("Starts after", statesOrder ? summary.after() : "");
    return facts;
  }

  private static List<Fact> compare(Map<String, String> now, Optional<Map<String, String>> before) {
    List<Fact> facts = new ArrayList<>();
    now.forEach(
        (label, value) -> {
          String was = before.map(old -> old.getOrDefault(label, "")).orElse(value);
          if (!was.equals(value)) {
            facts.add(
                new Fact(label, value.isEmpty() ? "None" : value, was.isEmpty() ? "None" : was));
          } else if (!value.isEmpty()) {
            facts.add(new Fact(label, value, ""));
          }
        });
    return facts;
  }

  private static List<String> notes(StepSummary summary, boolean forked) {
    List<String> notes = new ArrayList<>();
    if (summary.step().guard().onlyWhen().isPresent()) {
      notes.add("Applies to some cases only");
    }
    for (Option outcome : StepGraph.outcomes(summary.step())) {
      String effect = summary.effect(outcome.id());
      if (!forked && !effect.isEmpty()) {
        notes.add("“" + outcome.label() + "” " + Sentence.uncapitalise(effect));
      }
    }
    return notes;
  }
}
