package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** Describes a step's outcomes and their effects, including silence and disagreement. */
record StepOutcomeDescriber(
    FrameworkDisplayNames naming, ReviewType type, Step step, ClauseCollector clauses) {
  private static final String OUTCOMES = "What can come of it";

  /** Returns a step's options, outcomes or answers. */
  static List<Option> of(Step step) {
    if (step instanceof Step.Decision decision) {
      return decision.options().stream().map(o -> new Option(o.id(), o.label())).toList();
    }
    return step instanceof Step.Endorsement endorsement
        ? endorsement.outcomes().stream().map(o -> new Option(o.id(), o.label())).toList()
        : ((Step.Obligation) step).answers();
  }

  void addStatements() {
    if (step instanceof Step.Obligation duty && duty.agreedFirst()) {
      clauses
          .forKey("a manager agrees first")
          .addStatement(
              step.rule(),
              OUTCOMES,
              "It goes only once a manager of the agency, who did not write it, has agreed.");
    }
    if (step instanceof Step.Decision decision) {
      decision(decision);
    } else if (step instanceof Step.Endorsement endorsement) {
      clauses
          .forKey("outcomes")
          .addStatement(
              step.rule(),
              OUTCOMES,
              "The answer is one of these:",
              endorsement.outcomes().stream()
                  .map(endorsementOutcome -> outcome(endorsement, endorsementOutcome))
                  .toList());
      silence(endorsement);
    } else if (!of(step).isEmpty()) {
      clauses
          .forKey("answers")
          .addStatement(
              step.rule(),
              OUTCOMES,
              "It is answered with one of these; silence is none of them:",
              of(step).stream().map(option -> RuleDescription.of(option.label())).toList());
      involves((Step.Obligation) step);
    }
  }

  private void involves(Step.Obligation duty) {
    List<String> involving =
        duty.answers().stream()
            .filter(option -> duty.involving().contains(option.id()))
            .map(option -> FrameworkDisplayNames.quoted(option.label()))
            .toList();
    if (!involving.isEmpty()) {
      clauses
          .forKey("involves")
          .addStatement(
              step.rule(),
              OUTCOMES,
              "An agency that answers "
                  + Sentence.or(involving)
                  + " is an involved agency from then on.");
    }
  }

  private void silence(Step.Endorsement endorsement) {
    switch (endorsement.silence()) {
      case WAITS ->
          clauses
              .forKey("silence means")
              .addStatement(step.rule(), "No answer", "The answer is waited for, however long.");
      case AGREES ->
          clauses
              .forKey("silence means")
              .addStatement(
                  step.rule(), "No answer", "Whoever has not answered in time has agreed.");
      case REFUSES ->
          clauses
              .forKey("silence means")
              .addStatement(
                  step.rule(), "No answer", "Whoever has not answered in time has refused.");
      case NOT_SET ->
          clauses
              .forKey("silence means")
              .addNotSet(
                  step.rule(),
                  "No answer",
                  "What silence means is not set by this framework. The answer is waited for.");
    }
    endorsement
        .returns()
        .ifPresent(
            times ->
                clauses
                    .forKey("returns")
                    .addStatement(
                        step.rule(),
                        OUTCOMES,
                        "It can send the decision back "
                            + (times == 1 ? "once" : times + " times")
                            + ". After that only another answer is open."));
  }

  private RuleDescription outcome(Step.Endorsement endorsement, EndorsementOutcome outcome) {
    return RuleDescription.of(
        FrameworkDisplayNames.quoted(outcome.label())
            + switch (outcome.effect()) {
              case PASSES -> ": the decision stands and the review goes on";
              case RETURNS -> ": it goes back, and whoever decided must decide again";
            }
            + ruledOut(endorsement, outcome)
            + instead(endorsement, outcome)
            + (outcome.restStands()
                ? "; only that decision and this answer are taken anew, and the rest stands"
                : "")
            + sequel(outcome.sequel()));
  }

  private String instead(Step.Endorsement endorsement, EndorsementOutcome outcome) {
    return outcome
        .instead()
        .map(
            option ->
                type.step(endorsement.of()).stream()
                    .flatMap(decision -> of(decision).stream())
                    .filter(otherOption -> otherOption.id().equals(option))
                    .map(otherOption -> FrameworkDisplayNames.quoted(otherOption.label()))
                    .findFirst()
                    .orElse(option))
        .map(
            option ->
                "; " + option + " takes the place of what was decided, and counts from that day")
        .orElse("");
  }

  private String ruledOut(Step.Endorsement endorsement, EndorsementOutcome outcome) {
    List<String> options =
        type.step(endorsement.of()).stream()
            .flatMap(decision -> of(decision).stream())
            .filter(option -> outcome.rulesOut().contains(option.id()))
            .map(option -> FrameworkDisplayNames.quoted(option.label()))
            .toList();
    return options.isEmpty() ? "" : "; it may not be decided again as " + Sentence.or(options);
  }

  /** Describes the steps that an outcome reopens and whether it closes the review. */
  private String sequel(OutcomeEffect sequel) {
    String again =
        Sentence.and(
            sequel.reopens().stream()
                .sorted()
                .map(id -> FrameworkDisplayNames.step(type, id))
                .map(FrameworkDisplayNames::quoted)
                .toList());
    return (sequel.reopens().isEmpty() ? "" : "; taken anew, with all that follows: " + again)
        + (sequel.closes() ? "; it ends the review" : "");
  }

  private void decision(Step.Decision decision) {
    List<RuleDescription> plain = new ArrayList<>();
    for (DecisionOption choice : decision.options()) {
      RuleDescription description =
          new ConditionDescriber(naming, choice.onlyWhen()).appendTo(choice(choice));
      if (choice.rule().isPresent()) {
        clauses
            .forKey("options." + choice.id())
            .addStatement(
                choice.rule().get(),
                OUTCOMES,
                "This may be chosen: " + description.says(),
                description.parts());
      } else {
        plain.add(description);
      }
    }
    if (!plain.isEmpty()) {
      clauses
          .forKey("options")
          .addStatement(step.rule(), OUTCOMES, "One of these is chosen:", plain);
    }
    disagreement(decision);
  }

  private String choice(DecisionOption choice) {
    String concepts =
        String.join(
            ", ", choice.concepts().stream().sorted().map(c -> c.replace('-', ' ')).toList());
    return FrameworkDisplayNames.quoted(choice.label())
        + (concepts.isEmpty() ? "" : " (counts as: " + concepts + ")")
        + sequel(choice.sequel());
  }

  private void disagreement(Step.Decision decision) {
    Optional<EscalationPath> ladder =
        decision.ladder().map(id -> naming.framework().ladders().get(id));
    if (ladder.isEmpty()) {
      clauses
          .forKey("if they disagree")
          .addNotSet(
              step.rule(),
              "If they disagree",
              "Where a disagreement goes is not set by this framework.");
      return;
    }
    EscalationPath escalationPath = ladder.get();
    clauses
        .forKey("if they disagree")
        .addStatement(
            escalationPath.rule(),
            "If they disagree",
            "It goes the way of "
                + FrameworkDisplayNames.quoted(escalationPath.name())
                + ". "
                + EscalationChapterBuilder.introduction(escalationPath),
            EscalationChapterBuilder.rungs(naming, escalationPath));
  }
}
