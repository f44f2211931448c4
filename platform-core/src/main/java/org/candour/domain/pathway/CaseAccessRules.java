package org.candour.domain.pathway;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Limit;

/**
 * A framework's rules on access to cases, in addition to the product's own rule that every user
 * needs a reason for access.
 *
 * @param answeredBy who decides access requests, besides the business unit
 * @param atMost the longest period that may be granted on request; empty if not set
 * @param rule the rule on deciding requests; empty if not set
 * @param declarations what every participant must declare before seeing a case's papers, by id;
 *     empty if not set
 */
public record CaseAccessRules(
    List<Owner> answeredBy,
    Optional<Limit> atMost,
    Optional<Rule> rule,
    Map<String, Declaration> declarations) {
  public CaseAccessRules {
    answeredBy = List.copyOf(answeredBy);
    declarations = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(declarations));
  }

  /**
   * A declaration required of participants.
   *
   * @param name the statement, in the declarer's words
   * @param orDealtWith whether a conflict of interest that was recorded and resolved can replace
   *     it, so that users need not make a false declaration
   */
  public record Declaration(String id, String name, Rule rule, boolean orDealtWith) {}

  /** Returns the rules for a framework that is silent on access. */
  public static CaseAccessRules notSet() {
    return new CaseAccessRules(List.of(), Optional.empty(), Optional.empty(), Map.of());
  }
}
