package org.candour.domain.framework;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.ChairByCase;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.CastingVote;

/** Says which case facts each part of a framework asks for or depends on. */
public final class FactUse {
  private FactUse() {}

  /** Returns the facts that a case with reviews of these types asks for or depends on. */
  public static Set<String> usedBy(List<ReviewType> types, Framework framework) {
    Set<String> ofReviews =
        types.stream()
            .filter(type -> !type.isOfCase())
            .flatMap(FactUse::factsUsed)
            .collect(Collectors.toSet());
    return Stream.of(
            ofReviews.stream(),
            framework.ofCase().stream()
                .flatMap(itself -> itself.steps().stream())
                .filter(duty -> !concernsAnotherDeath(duty, ofReviews, framework.meanings()))
                .flatMap(duty -> factsUsed(ReviewType.ofCase(List.of(duty)))),
            framework.bodies().values().stream().flatMap(body -> factsRead(body)),
            framework.escalationPaths().values().stream().flatMap(path -> factsRead(path)))
        .flatMap(facts -> facts)
        .collect(Collectors.toSet());
  }

  /** Returns the facts that only other types of review or business have a use for. */
  public static Set<String> foreignTo(List<ReviewType> types, Framework framework) {
    Set<String> own = usedBy(types, framework);
    Set<Meaning> covered = own.stream().map(framework.meanings()::of).collect(Collectors.toSet());
    Stream<String> ofOthers =
        usedByReviews(framework).stream()
            // Any case can come to identify its subject, even if its referral did not.
            .filter(
                fact ->
                    !framework.meanings().of(fact).identifiesSubject()
                        || covered.contains(framework.meanings().of(fact)));
    Stream<String> heldAsDetails =
        framework.facts().values().stream()
            .filter(fact -> fact.meaning().isBuiltIn())
            .map(Field::id);
    return Stream.concat(ofOthers, heldAsDetails)
        .filter(fact -> !own.contains(fact))
        .collect(Collectors.toSet());
  }

  /** Returns the facts that any type of review or business asks for or depends on. */
  public static List<String> usedByReviews(Framework framework) {
    PartsById<ReviewType> reviews = PartsById.of(framework.reviews());
    return reviews.derived(
        "facts used",
        () -> reviews.values().stream().flatMap(FactUse::factsUsed).distinct().toList());
  }

  /**
   * Returns the facts by which a decision raises a task: it must answer them whatever its outcome,
   * a step depends on them, and the referral does not ask for them.
   */
  public static Stream<String> leftToDecision(ReviewType type) {
    Set<String> guards =
        type.steps().stream()
            .flatMap(step -> step.guard().onlyWhen().stream())
            .flatMap(Criterion::factIds)
            .collect(Collectors.toSet());
    return type.steps().stream()
        .filter(Step.Decision.class::isInstance)
        .flatMap(decision -> decision.questions().stream())
        .filter(asked -> asked.isAsked() && asked.rule().isPresent() && asked.onlyFor().isEmpty())
        .map(asked -> asked.field().id())
        .filter(fact -> guards.contains(fact) && !askedByReferral(type).contains(fact));
  }

  /** A policy may have one fact for a child's death and another for an adult's. */
  private static boolean concernsAnotherDeath(Step duty, Set<String> own, Meanings meanings) {
    Predicate<String> death = fact -> meanings.of(fact) == Meaning.SUBJECT_DIED;
    List<String> read = factsRead(duty).filter(death).toList();
    return !read.isEmpty()
        && own.stream().anyMatch(death)
        && read.stream().noneMatch(own::contains);
  }

  private static Stream<String> factsUsed(ReviewType type) {
    return Stream.concat(factsAsked(type).stream(), factsRead(type));
  }

  public static Set<String> factsAsked(ReviewType review) {
    Set<String> asked = askedByReferral(review);
    asked.addAll(inSteps(review).asked());
    return asked;
  }

  private static Set<String> askedByReferral(ReviewType review) {
    Set<String> asked = new HashSet<>(review.referral().facts());
    review.referral().questions().forEach(question -> asked.add(question.field().id()));
    return asked;
  }

  public static Stream<String> factsRead(ReviewType review) {
    return Stream.of(
            review.onlyWhen().stream().flatMap(Criterion::factIds),
            review.tests().stream().flatMap(test -> test.criterion().factIds()),
            review.referral().warnings().stream()
                .flatMap(warning -> warning.onlyWhen().stream())
                .flatMap(Criterion::factIds),
            review.prohibits().stream()
                .flatMap(prohibition -> prohibition.onlyWhen().stream())
                .flatMap(Criterion::factIds),
            inSteps(review).read().stream())
        .flatMap(facts -> facts);
  }

  private record InSteps(List<String> asked, List<String> read) {}

  private static InSteps inSteps(ReviewType review) {
    return review.derivedFromSteps(
        InSteps.class,
        () ->
            new InSteps(
                review.steps().stream()
                    .flatMap(step -> step.questions().stream())
                    .map(question -> question.field().id())
                    .toList(),
                review.steps().stream().flatMap(FactUse::factsRead).toList()));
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

  public static Stream<String> factsRead(EscalationPath escalationPath) {
    return Stream.concat(
            escalationPath.levels().stream()
                .flatMap(level -> level.routes().stream())
                .flatMap(route -> route.onlyWhen().stream()),
            escalationPath.blocks().stream().flatMap(block -> block.unless().stream()))
        .flatMap(Criterion::factIds);
  }

  public static Stream<String> factsRead(Constitution constitution) {
    Stream<String> seats =
        constitution.body().seats().stream()
            .flatMap(s -> s.onlyWhen().stream())
            .flatMap(Criterion::factIds);
    Stream<String> casting =
        Stream.concat(
                Stream.of(constitution.voting()),
                constitution.business().values().stream().flatMap(kind -> kind.voting().stream()))
            .filter(CastingVote.class::isInstance)
            .flatMap(voting -> ((CastingVote) voting).onlyWhen().stream())
            .flatMap(Criterion::factIds);
    Stream<String> chairs =
        constitution.body().chair() instanceof ChairByCase chair
            ? chair.lines().stream().flatMap(line -> line.when().factIds())
            : Stream.empty();
    return Stream.of(seats, casting, chairs).flatMap(facts -> facts);
  }
}
