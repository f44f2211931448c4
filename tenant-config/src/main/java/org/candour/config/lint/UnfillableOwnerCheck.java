package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.body.Body;
import org.candour.domain.body.ChairNotSet;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports an owner that can never resolve to a person, such as the owner of a step, an escalation
 * level, a referral route or the right to extend a limit. A body with no voting seats cannot own a
 * decision.
 */
final class UnfillableOwnerCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return Stream.of(
            StepTraversal.each(framework, (review, step) -> of(framework, review, step)),
            framework.reviews().values().stream().flatMap(review -> referrers(framework, review)),
            framework.escalationPaths().values().stream()
                .flatMap(path -> escalationLevels(framework, path)),
            framework.duties().values().stream().flatMap(duty -> standingDuty(framework, duty)),
            framework.papers().values().stream().flatMap(paper -> paperReaders(framework, paper)),
            accessRequestOwners(framework))
        .flatMap(found -> found);
  }

  private static Stream<Violation> of(Framework framework, ReviewType review, Step step) {
    String path = StepTraversal.path(review, step);
    Optional<String> each =
        review.isOfCase() && step.owner() instanceof Owner.EachInvolvedAgency
            ? Optional.of("agencies are involved in a review, not in the case as a whole")
            : Optional.empty();
    Stream<String> ownerProblems =
        each
            .or(() -> unfillableReason(framework, step.owner()))
            .or(() -> votes(framework, step))
            .stream();
    return Stream.concat(
        ownerProblems.map(why -> found(path + ".who", path, why)),
        StepTraversal.limits(
            step,
            (number, limit) ->
                limit.extension().stream()
                    .flatMap(extension -> extension.chain())
                    .flatMap(extension -> extension.by().stream())
                    .flatMap(by -> unfillableReason(framework, by).stream())
                    .map(
                        why ->
                            StepTraversal.violationInLimit(
                                review,
                                step,
                                number,
                                List.of("extension.by", "extension", "day set by"),
                                Kind.NOBODY_OWNS,
                                why))));
  }

  private static Stream<Violation> referrers(Framework framework, ReviewType review) {
    String path = "reviews." + review.id() + ".referral";
    return review.referral().by().stream()
        .flatMap(by -> unfillableReason(framework, by).stream())
        .map(why -> found(path + ".by", path, why));
  }

  private static Stream<Violation> escalationLevels(
      Framework framework, EscalationPath escalationPath) {
    String path = "ladders." + escalationPath.id() + ".rungs";
    return IntStream.range(0, escalationPath.levels().size())
        .boxed()
        .flatMap(
            i ->
                escalationPath.levels().get(i).routes().stream()
                    .flatMap(route -> unfillableReason(framework, route.owner()).stream())
                    .map(why -> found(path + "[" + i + "].who", path + "[" + i + "]", why)));
  }

  private static Stream<Violation> accessRequestOwners(Framework framework) {
    return framework.access().answeredBy().stream()
        .flatMap(
            by ->
                (by instanceof Owner.ByAgency
                        ? Optional.of(by.name() + " would decide its own requests")
                        : unfillableReason(framework, by))
                    .stream())
        .map(why -> found("access.answered by", "access", why));
  }

  private static Stream<Violation> paperReaders(Framework framework, Paper paper) {
    return paper.seenBy().stream()
        .flatMap(access -> unfillableReason(framework, access.owner()).stream())
        .map(why -> found("papers." + paper.id() + ".seen by", "papers." + paper.id(), why));
  }

  /** Checks a standing duty, which may be declared at the top level or inside a body. */
  private static Stream<Violation> standingDuty(Framework framework, RecurringDuty duty) {
    List<String> paths = new ArrayList<>(List.of("duties." + duty.id() + ".who"));
    framework
        .bodies()
        .keySet()
        .forEach(body -> paths.add("bodies." + body + ".duties." + duty.id() + ".who"));
    Optional<String> why =
        duty.owner() instanceof Owner.ByAgency
            ? Optional.of("tasks outside a review cannot be assigned to each agency")
            : unfillableReason(framework, duty.owner());
    return why.stream().map(reason -> new Violation(paths, Kind.NOBODY_OWNS, List.of(reason)));
  }

  private static Violation found(String path, String above, String why) {
    return new Violation(List.of(path, above), Kind.NOBODY_OWNS, List.of(why));
  }

  private static Optional<String> votes(Framework framework, Step step) {
    return step instanceof Step.Decision && step.owner() instanceof Owner.OfBody ofBody
        ? body(framework, ofBody.body())
            .filter(b -> b.seats().stream().noneMatch(Seat::votes))
            .map(b -> "no member of “" + b.name() + "” has a vote")
        : Optional.empty();
  }

  /** Returns why the owner can never resolve to a person; empty if it can. */
  static Optional<String> unfillableReason(Framework framework, Owner owner) {
    if (owner instanceof Owner.AgencyTagged tagged) {
      return framework.agencies().values().stream().anyMatch(a -> a.tags().contains(tagged.tag()))
          ? Optional.empty()
          : Optional.of("no agency is tagged “" + tagged.tag() + "”");
    }
    if (owner instanceof Owner.OfBody ofBody) {
      return body(framework, ofBody.body())
          .filter(b -> b.seats().isEmpty())
          .map(b -> "“" + b.name() + "” has no members");
    }
    if (owner instanceof Owner.ChairOf chairOf) {
      return body(framework, chairOf.body())
          .filter(b -> b.chair() instanceof ChairNotSet)
          .map(b -> "the chair of “" + b.name() + "” is not set");
    }
    return owner instanceof Owner.ByAgency each
            && each.asked(framework.agencies().keySet(), framework.register()).isEmpty()
        ? Optional.of("there are no such agencies")
        : Optional.empty();
  }

  private static Optional<Body> body(Framework framework, String id) {
    return framework.body(id);
  }
}
