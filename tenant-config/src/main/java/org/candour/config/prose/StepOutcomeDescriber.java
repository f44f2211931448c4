package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** Describes a step's outcomes and their effects, including silence and disagreement. */
record StepOutcomeDescriber(
    FrameworkDisplayNames displayNames, ReviewType type, Step step, ClauseCollector clauses) {
  private static final String OUTCOMES = "Outcomes";

  void addStatements() {
    if (step instanceof Step.Obligation duty && duty.agreedFirst()) {
      add(
          "a manager agrees first",
          OUTCOMES,
          "Before it is sent, it must be approved by a manager in the agency who did"
              + " not write it.");
    }
    if (step instanceof Step.Decision decision) {
      decision(decision);
    } else if (step instanceof Step.Endorsement endorsement) {
      add(
          "outcomes",
          OUTCOMES,
          "The possible responses are:",
          endorsement.outcomes().stream()
              .map(endorsementOutcome -> outcome(endorsement, endorsementOutcome))
              .toList());
      silence(endorsement);
    } else if (!StepGraph.outcomes(step).isEmpty()) {
      add(
          "answers",
          OUTCOMES,
          "One of these responses is required:",
          StepGraph.outcomes(step).stream()
              .map(option -> RuleDescription.of(option.label()))
              .toList());
      involves((Step.Obligation) step);
    }
  }

  private void involves(Step.Obligation duty) {
    String involving = FrameworkDisplayNames.labels(duty.answers(), duty.involving());
    if (!involving.isEmpty()) {
      add(
          "involves",
          OUTCOMES,
          "An agency that responds " + involving + " is then treated as involved in the case.");
    }
  }

  private void silence(Step.Endorsement endorsement) {
    switch (endorsement.silence()) {
      case WAITS ->
          add(
              "silence means",
              "No response",
              "The review waits for a response, with no time limit.");
      case AGREES ->
          add("silence means", "No response", "No response by the deadline counts as agreement.");
      case REFUSES ->
          add("silence means", "No response", "No response by the deadline counts as a refusal.");
      case NOT_SET ->
          clauses
              .forKey("silence means")
              .addNotSet(
                  step.rule(),
                  "No response",
                  "The effect of no response is not set in the policy, so the review waits for"
                      + " one.");
    }
    endorsement
        .returns()
        .ifPresent(
            times ->
                add(
                    "returns",
                    OUTCOMES,
                    "The decision can be sent back "
                        + Plural.choose(times, "once", times + " times")
                        + ". After that, a different response must be given."));
  }

  private RuleDescription outcome(Step.Endorsement endorsement, EndorsementOutcome outcome) {
    Optional<OutsideApproval> resubmitted =
        OutsideApproval.repliedAt(type, endorsement.id()).filter(any -> outcome.resubmits());
    if (resubmitted.isPresent()) {
      return RuleDescription.of(
          FrameworkDisplayNames.quoted(outcome.label())
              + ": "
              + Sentence.and(
                  type.steps().stream()
                      .filter(other -> resubmitted.get().mayRepeat(other.id(), outcome.id()))
                      .filter(
                          other ->
                              outcome.outcomeEffect().reopens().stream()
                                  .anyMatch(first -> type.from(first).contains(other.id())))
                      .map(other -> FrameworkDisplayNames.quoted(other.name()))
                      .toList())
              + " are repeated, and other work carries on"
              + ruledOut(endorsement, outcome)
              + sequel(new OutcomeEffect(Set.of(), outcome.outcomeEffect().closes())));
    }
    return RuleDescription.of(
        FrameworkDisplayNames.quoted(outcome.label())
            + switch (outcome.effect()) {
              case PASSES -> ": the decision stands and the review continues";
              case RETURNS -> ": the decision is sent back to be made again";
            }
            + ruledOut(endorsement, outcome)
            + instead(endorsement, outcome)
            + (outcome.keepsOtherSteps()
                ? "; only that decision and this response are repeated"
                : "")
            + (outcome.invitesReconsideration()
                ? "; the decision can be made again until a later step is completed"
                : "")
            + (outcome.needsNewVersion()
                ? "; publishing needs a newer signed-off version, or a reason"
                : "")
            + sequel(outcome.outcomeEffect()));
  }

  private String instead(Step.Endorsement endorsement, EndorsementOutcome outcome) {
    return outcome
        .instead()
        .map(
            option ->
                type.step(endorsement.of()).stream()
                    .flatMap(decision -> StepGraph.outcomes(decision).stream())
                    .filter(candidate -> candidate.id().equals(option))
                    .map(candidate -> FrameworkDisplayNames.quoted(candidate.label()))
                    .findFirst()
                    .orElse(option))
        .map(option -> "; " + option + " replaces the original decision from that date")
        .orElse("");
  }

  private String ruledOut(Step.Endorsement endorsement, EndorsementOutcome outcome) {
    List<Option> all = type.step(endorsement.of()).map(StepGraph::outcomes).orElse(List.of());
    String options = FrameworkDisplayNames.labels(all, outcome.rulesOut());
    return options.isEmpty() ? "" : "; the new decision cannot be " + options;
  }

  /** Describes the steps that an outcome reopens and whether it closes the review. */
  private String sequel(OutcomeEffect effect) {
    String again =
        Sentence.and(
            effect.reopens().stream()
                .sorted()
                .map(id -> FrameworkDisplayNames.step(type, id))
                .map(FrameworkDisplayNames::quoted)
                .toList());
    return (effect.reopens().isEmpty()
            ? ""
            : "; these steps and all that follow them are repeated: " + again)
        + (effect.closes() ? "; this ends the review" : "")
        + (effect.unlessDone().isEmpty()
            ? ""
            : ", unless "
                + Sentence.or(
                    effect.unlessDone().stream()
                        .map(id -> FrameworkDisplayNames.step(type, id))
                        .map(FrameworkDisplayNames::quoted)
                        .toList())
                + " has been completed");
  }

  private void decision(Step.Decision decision) {
    List<RuleDescription> plain = new ArrayList<>();
    for (DecisionOption choice : decision.options()) {
      RuleDescription description =
          new ConditionDescriber(displayNames, choice.onlyWhen()).appendTo(choice(choice));
      if (choice.rule().isPresent()) {
        clauses
            .forKey("options." + choice.id())
            .addStatement(
                choice.rule().get(),
                OUTCOMES,
                "This option is available: " + description.message(),
                description.parts());
      } else {
        plain.add(description);
      }
    }
    if (!plain.isEmpty()) {
      add("options", OUTCOMES, "The options are:", plain);
    }
    disagreement(decision);
  }

  private String choice(DecisionOption choice) {
    String concepts =
        String.join(
            ", ", choice.concepts().stream().sorted().map(c -> c.replace('-', ' ')).toList());
    return FrameworkDisplayNames.quoted(choice.label())
        + (concepts.isEmpty() ? "" : " (counts as: " + concepts + ")")
        + choice.leadsTo().map(kind -> " (leads to: " + kind.keyword() + ")").orElse("")
        + choice
            .called()
            .map(name -> " (the review is then called " + FrameworkDisplayNames.quoted(name) + ")")
            .orElse("")
        + sequel(choice.effect());
  }

  private void disagreement(Step.Decision decision) {
    Optional<EscalationPath> found =
        decision.escalationPath().map(id -> displayNames.framework().escalationPaths().get(id));
    if (found.isEmpty()) {
      clauses
          .forKey("if they disagree")
          .addNotSet(step.rule(), "Disagreements", "An escalation route is not set in the policy.");
      return;
    }
    EscalationPath escalationPath = found.get();
    clauses
        .forKey("if they disagree")
        .addStatement(
            escalationPath.rule(),
            "Disagreements",
            "The escalation route is "
                + FrameworkDisplayNames.quoted(escalationPath.name())
                + ". "
                + EscalationChapterBuilder.introduction(escalationPath),
            EscalationChapterBuilder.levels(displayNames, escalationPath));
  }

  private void add(String key, String topic, String statement) {
    add(key, topic, statement, List.of());
  }

  private void add(String key, String topic, String statement, List<RuleDescription> parts) {
    clauses.forKey(key).addStatement(step.rule(), topic, statement, parts);
  }
}
