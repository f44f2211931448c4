package org.candour.config.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.body.ChairByCase;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports a fact that a test, condition or time limit depends on but that no form asks for. */
final class UnaskedFactCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    Set<String> asked = new HashSet<>();
    framework.pathways().forEach(review -> asked.addAll(factsAsked(review)));
    Map<String, String> never = new TreeMap<>();
    framework
        .ofCase()
        .ifPresent(
            itself ->
                factsRead(itself)
                    .filter(fact -> !asked.contains(fact))
                    .forEach(fact -> never.putIfAbsent(fact, "the case duties")));
    framework
        .reviews()
        .values()
        .forEach(
            review -> {
              Set<String> here = factsAsked(review);
              factsRead(review)
                  .filter(fact -> !here.contains(fact))
                  .forEach(fact -> never.putIfAbsent(fact, "“" + review.name() + "”"));
            });
    framework
        .bodies()
        .values()
        .forEach(
            constitution ->
                factsRead(constitution)
                    .filter(fact -> !asked.contains(fact))
                    .forEach(
                        fact -> never.putIfAbsent(fact, "“" + constitution.body().name() + "”")));
    framework
        .escalationPaths()
        .values()
        .forEach(
            escalationPath ->
                factsRead(escalationPath)
                    .filter(fact -> !asked.contains(fact))
                    .forEach(fact -> never.putIfAbsent(fact, "“" + escalationPath.name() + "”")));
    return never.entrySet().stream()
        .filter(e -> framework.facts().containsKey(e.getKey()))
        .map(e -> found(framework, e.getKey(), e.getValue()));
  }

  private static Violation found(Framework framework, String fact, String by) {
    return new Violation(
        List.of("facts." + fact),
        Kind.NEVER_ASKED,
        List.of(java.util.Objects.requireNonNull(framework.facts().get(fact)).label(), by));
  }

  private static Set<String> factsAsked(ReviewType review) {
    Set<String> asked = new HashSet<>(review.referral().facts());
    review.referral().questions().forEach(question -> asked.add(question.field().id()));
    review
        .steps()
        .forEach(step -> step.questions().forEach(question -> asked.add(question.field().id())));
    return asked;
  }

  private static Stream<String> factsRead(ReviewType review) {
    return Stream.of(
            review.onlyWhen().stream().flatMap(Criterion::factIds),
            review.tests().stream().flatMap(test -> test.criterion().factIds()),
            review.referral().warnings().stream()
                .flatMap(warning -> warning.onlyWhen().stream())
                .flatMap(Criterion::factIds),
            review.prohibits().stream()
                .flatMap(prohibition -> prohibition.onlyWhen().stream())
                .flatMap(Criterion::factIds),
            review.steps().stream().flatMap(UnaskedFactCheck::factsRead))
        .flatMap(facts -> facts);
  }

  private static Stream<String> factsRead(Step step) {
    return Stream.of(
            step.guard().onlyWhen().stream().flatMap(Criterion::factIds),
            step.questions().stream()
                .flatMap(a -> a.onlyWhen().stream())
                .flatMap(Criterion::factIds),
            options(step),
            step.questions().stream().flatMap(a -> a.each().stream()).map(Field::id),
            step.partConditions().flatMap(Criterion::factIds),
            step.limits().stream()
                .flatMap(limit -> limit.shape().anchors().stream())
                .filter(DeadlineAnchor.FactDate.class::isInstance)
                .map(anchor -> ((DeadlineAnchor.FactDate) anchor).fact()))
        .flatMap(facts -> facts);
  }

  private static Stream<String> options(Step step) {
    return step instanceof Step.Decision decision
        ? decision.options().stream()
            .flatMap(o -> o.onlyWhen().stream())
            .flatMap(Criterion::factIds)
        : Stream.empty();
  }

  private static Stream<String> factsRead(EscalationPath escalationPath) {
    return Stream.concat(
            escalationPath.levels().stream()
                .flatMap(level -> level.routes().stream())
                .flatMap(route -> route.onlyWhen().stream()),
            escalationPath.blocks().stream().flatMap(block -> block.unless().stream()))
        .flatMap(Criterion::factIds);
  }

  private static Stream<String> factsRead(Constitution constitution) {
    Stream<String> seats =
        constitution.body().seats().stream()
            .flatMap(s -> s.onlyWhen().stream())
            .flatMap(Criterion::factIds);
    Stream<String> casting =
        ConditionalCastingVotes.of(constitution).flatMap(condition -> condition.when().factIds());
    Stream<String> chairs =
        constitution.body().chair() instanceof ChairByCase chair
            ? chair.lines().stream().flatMap(line -> line.when().factIds())
            : Stream.empty();
    return Stream.of(seats, casting, chairs).flatMap(facts -> facts);
  }
}
