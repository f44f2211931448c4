package org.candour.web.common;

import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.engine.decisions.QuorumRules;

/**
 * View model for a reason: the problem, the remedy, and the rule with its citation in the
 * partnership's document.
 *
 * @param rule the rule ID, or empty if no rule applies
 * @param assumed the interpretation used where the document is unclear
 * @param states the rule's text, for a field error whose message does not already include it
 * @param allowableIn the case in which the user can allow the refused words, or empty
 */
public record ReasonView(
    String message,
    String remedy,
    String rule,
    String cites,
    String assumed,
    String states,
    String allowableIn) {
  /** Creates a view that needs no separate rule text. */
  public ReasonView(String message, String remedy, String rule, String cites, String assumed) {
    this(message, remedy, rule, cites, assumed, "", "");
  }

  /** Returns a copy with other advice on what to do. */
  public ReasonView withRemedy(String other) {
    return new ReasonView(message, other, rule, cites, assumed, states, allowableIn);
  }

  public static ReasonView of(Reason reason) {
    Optional<String> inquorate = QuorumWording.of(reason);
    return new ReasonView(
        inquorate.orElse(reason.message()),
        inquorate.isPresent() && reason.remedy().filter(QuorumRules.ADD_MEMBERS::equals).isPresent()
            ? QuorumWording.REMEDY
            : remedy(reason),
        reason.rule().map(r -> r.id().value()).orElse(""),
        reason.rule().map(r -> r.cites().displayText()).orElse(""),
        reason.rule().flatMap(Rule::assumed).orElse(""),
        reason
            .rule()
            .map(Rule::text)
            .filter(s -> reason.field().isPresent() && !reason.message().contains(s))
            .orElse(""),
        reason.allowableIn().orElse(""));
  }

  /** Returns the reason's own remedy or, if it has none, says who may override the rule. */
  private static String remedy(Reason reason) {
    String ownRemedy = reason.remedy().orElse("");
    return reason
        .rule()
        .filter(rule -> rule.level() == Enforcement.REFUSE_UNLESS_REASON && ownRemedy.isEmpty())
        .flatMap(Rule::setAside)
        .map(
            authority ->
                "Only the "
                    + authority.displayText()
                    + " can authorise a departure from this rule, and must give a reason.")
        .orElse(ownRemedy);
  }

  /** Creates a view of a rule's text and citation. */
  public static ReasonView of(Rule rule) {
    return new ReasonView(
        rule.text(), "", rule.id().value(), rule.cites().displayText(), rule.assumed().orElse(""));
  }

  public static List<ReasonView> of(List<Reason> reasons) {
    return reasons.stream().map(ReasonView::of).toList();
  }

  /**
   * Returns whether any acting user may override the rule with a justification. Some rules reserve
   * that to particular roles.
   */
  public static boolean isOverridableByAnyUser(Reason reason) {
    return isOverridable(reason) && reason.rule().flatMap(Rule::setAside).isEmpty();
  }

  /** Returns whether the rule can be overridden with a written justification. */
  public static boolean isOverridable(Reason reason) {
    return reason.rule().map(r -> r.level() == Enforcement.REFUSE_UNLESS_REASON).orElse(false);
  }
}
