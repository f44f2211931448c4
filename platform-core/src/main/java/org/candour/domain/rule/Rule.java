package org.candour.domain.rule;

import java.util.Optional;

/**
 * A partnership's rule: its id, plain-language text, enforcement level and citation.
 *
 * @param assumed the interpretation used where the source is unclear, for the partnership to
 *     confirm
 * @param setAside who may override it with a reason; if empty, any acting user may
 * @param national whether it comes from the law or national guidance
 * @param departure the partnership's reason for having weakened it, if it has
 */
public record Rule(
    RuleId id,
    String text,
    Enforcement level,
    Citation cites,
    Optional<String> assumed,
    Optional<OverrideAuthority> setAside,
    boolean national,
    Optional<String> departure) {

  /** Creates a rule with no restriction on who may override it. */
  public Rule(RuleId id, String text, Enforcement level, Citation cites, Optional<String> assumed) {
    this(id, text, level, cites, assumed, Optional.empty(), false, Optional.empty());
  }

  /** Returns a copy with another rule's level, which the same people may override. */
  public Rule enforcedAs(Rule other) {
    return new Rule(id, text, other.level, cites, assumed, other.setAside, national, departure);
  }

  /** Returns this rule, asking for a reason where it would refuse outright. */
  public Rule overridable() {
    return level == Enforcement.REFUSE ? at(Enforcement.REFUSE_UNLESS_REASON) : this;
  }

  /** Returns a copy with another enforcement level. */
  public Rule at(Enforcement other) {
    return new Rule(id, text, other, cites, assumed, setAside, national, departure);
  }
}
