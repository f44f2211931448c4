package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Finding;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.StepStatus.State;

/** Explains why a step cannot be done yet. */
public final class WaitingReasons {
  private WaitingReasons() {}

  static List<Reason> withPrerequisites(
      List<Reason> waits, Step step, List<List<StepStatus>> missing) {
    List<Reason> all = new ArrayList<>(waits);
    missing.forEach(alternatives -> all.add(prerequisiteMissing(step, alternatives)));
    return all;
  }

  static Reason notKnown(Step step, Finding finding) {
    String facts = String.join("; ", finding.because(Answer.NOT_KNOWN));
    return Reason.of(
            step.rule(),
            "More information is needed to tell whether “"
                + step.name()
                + "” applies to this case. Confirm the following: "
                + Sentence.withFullStop(facts))
        .withRemedy("Add this information to the case details.");
  }

  /**
   * Builds the refusal saying that this prerequisite, or one of these alternatives, must be
   * completed first.
   */
  public static Reason prerequisiteMissing(Step step, List<StepStatus> any) {
    StepStatus first = any.get(0);
    String names =
        Sentence.or(
            any.stream()
                .map(stepStatus -> "“" + stepStatus.step().name() + "”")
                .distinct()
                .toList());
    String message =
        names
            + " comes first, and "
            + (any.size() == 1 ? describe(first.state()) : "none of them has been recorded")
            + ".";
    // Even a weakly enforced rule fixes the order, so skipping ahead requires a reason.
    boolean weak = step.rule().level().compareTo(Enforcement.REFUSE_UNLESS_REASON) > 0;
    Rule rule = weak ? step.rule().at(Enforcement.REFUSE_UNLESS_REASON) : step.rule();
    if (rule.national()
        && step.signsOffDocument()
        && any.stream().map(StepStatus::step).allMatch(WaitingReasons::isLocalAddition)) {
      // A national sign-off needs its document. Any other step before it is a local requirement.
      rule = first.step().rule().enforcedAs(rule);
    }
    return Reason.of(rule, message).withRemedy("Record " + names + " first.");
  }

  private static boolean isLocalAddition(Step step) {
    return !step.rule().national()
        && (step.signsOffDocument()
            || step.questions().stream()
                .noneMatch(ask -> ask.field().kind() == FieldKind.DOCUMENT));
  }

  static String describe(State state) {
    if (state == State.RETURNED) {
      return "it was sent back for reconsideration";
    }
    if (state == State.WITH_LADDER) {
      return "the decision makers disagree";
    }
    return "it has not been recorded";
  }
}
