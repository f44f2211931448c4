package org.candour.config.lint;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.engine.validation.FactsAnswered;

/** Reports a fact that a test, condition or time limit depends on but that no form asks for. */
final class UnaskedFactCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    Set<String> asked = new HashSet<>();
    framework.pathways().forEach(review -> asked.addAll(FactUse.factsAsked(review)));
    Map<String, String> never = new TreeMap<>();
    framework
        .ofCase()
        .ifPresent(
            itself ->
                FactUse.factsRead(itself)
                    .filter(fact -> !asked.contains(fact))
                    .forEach(fact -> never.putIfAbsent(fact, "the case duties")));
    framework
        .reviews()
        .values()
        .forEach(
            review -> {
              Set<String> here = FactUse.factsAsked(review);
              // A fact that a referral states is known to be false until that referral is made.
              framework
                  .reviews()
                  .values()
                  .forEach(
                      other -> here.addAll(FactsAnswered.byReferral(other, framework).keySet()));
              FactUse.factsRead(review)
                  .filter(fact -> !here.contains(fact))
                  .forEach(fact -> never.putIfAbsent(fact, "“" + review.name() + "”"));
            });
    framework
        .bodies()
        .values()
        .forEach(
            constitution ->
                FactUse.factsRead(constitution)
                    .filter(fact -> !asked.contains(fact))
                    .forEach(
                        fact -> never.putIfAbsent(fact, "“" + constitution.body().name() + "”")));
    framework
        .escalationPaths()
        .values()
        .forEach(
            escalationPath ->
                FactUse.factsRead(escalationPath)
                    .filter(fact -> !asked.contains(fact))
                    .forEach(fact -> never.putIfAbsent(fact, "“" + escalationPath.name() + "”")));
    return never.entrySet().stream()
        .filter(e -> framework.facts().containsKey(e.getKey()))
        .map(e -> found(framework, e.getKey(), e.getValue()));
  }

  private static Violation found(Framework framework, String fact, String by) {
    return Violation.at(
        "facts." + fact,
        Kind.NEVER_ASKED,
        java.util.Objects.requireNonNull(framework.facts().get(fact)).label(),
        by);
  }
}
