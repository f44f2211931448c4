package org.candour.config.example;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.framework.Constitution;
import org.candour.domain.rule.Rule;

/** Identifies the rules that make an example's outcome differ from its expectations. */
record DifferenceRuleFinder(ExampleExpectations then, EngineReply reply) {

  /**
   * Returns the ids of the rules behind the differences.
   *
   * @param now the actual values, by path under {@code then}
   */
  List<String> rules(Map<List<String>, Object> now) {
    Set<String> all = new LinkedHashSet<>();
    now.forEach((at, value) -> all.addAll(rules(at, value)));
    return List.copyOf(all);
  }

  private Collection<String> rules(List<String> at, Object value) {
    return switch (at.isEmpty() ? "" : at.get(0)) {
      case "refused" -> changedRules(then.refused().orElse(Set.of()), value);
      case "overdue" -> changedRules(then.deadlines().overdue().orElse(Set.of()), value);
      case "met late" -> changedRules(then.deadlines().metLate().orElse(Set.of()), value);
      case "marked" -> changedRules(then.marks().getOrDefault(at.get(1), Set.of()), value);
      case "due", "tests", "programme" -> List.of(at.get(1));
      case "quorum", "missing" -> of(reply.constitution().flatMap(Constitution::quorumRule));
      case "vote" -> of(reply.constitution().flatMap(Constitution::votingRule));
      case "chair" -> of(reply.constitution().flatMap(Constitution::chairRule));
      default -> List.of();
    };
  }

  private static List<String> of(Optional<Rule> rule) {
    return rule.map(found -> found.id().value()).stream().toList();
  }

  /** Returns the unexpected rules or, if there are none, the expected ones that are missing. */
  private static Set<String> changedRules(Set<String> expected, Object value) {
    Set<String> now = new TreeSet<>(PolicyNode.of(value).texts());
    Set<String> in = without(now, expected);
    return in.isEmpty() ? without(expected, now) : in;
  }

  private static Set<String> without(Set<String> ruleIds, Set<String> others) {
    return ruleIds.stream()
        .filter(ruleId -> !others.contains(ruleId) && !ExpectationComparison.NONE.contains(ruleId))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
