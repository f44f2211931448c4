package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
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
final class UnfillableOwnerCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, Violations found) {
    SemanticChecks.StepCheck.super.check(framework, found);
    for (ReviewType review : framework.reviews().values()) {
      Violations referral = found.in("reviews." + review.id() + ".referral");
      review.referral().by().forEach(by -> checkOwner(framework, by, referral, "by"));
    }
    for (EscalationPath path : framework.escalationPaths().values()) {
      for (int i = 0; i < path.levels().size(); i++) {
        Violations level = found.in("ladders." + path.id() + ".rungs[" + i + "]");
        for (EscalationPath.Route route : path.levels().get(i).routes()) {
          checkOwner(framework, route.owner(), level, "who");
        }
      }
    }
    framework.duties().values().forEach(duty -> standingDuty(framework, duty, found));
    for (Paper paper : framework.papers().values()) {
      Violations inPaper = found.in("papers." + paper.id());
      paper.seenBy().forEach(access -> checkOwner(framework, access.owner(), inPaper, "seen by"));
    }
    Violations access = found.in("access");
    for (Owner by : framework.access().answeredBy()) {
      if (by instanceof Owner.ByAgency) {
        access.at("answered by", Kind.NOBODY_OWNS, by.name() + " would decide its own requests");
      } else {
        checkOwner(framework, by, access, "answered by");
      }
    }
  }

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    Optional<String> each =
        review.isOfCase() && step.owner() instanceof Owner.EachInvolvedAgency
            ? Optional.of("agencies are involved in a review, not in the case as a whole")
            : Optional.empty();
    each.or(() -> unfillableReason(framework, step.owner()))
        .or(() -> votes(framework, step))
        .ifPresent(why -> found.at("who", Kind.NOBODY_OWNS, why));
    List<String> keys = List.of("extension.by", "extension", "day set by");
    StepTraversal.limits(
        step,
        (number, limit) ->
            limit.extension().stream()
                .flatMap(extension -> extension.chain())
                .flatMap(extension -> extension.by().stream())
                .flatMap(by -> unfillableReason(framework, by).stream())
                .forEach(why -> found.inLimit(number, keys, Kind.NOBODY_OWNS, why)));
  }

  private static void checkOwner(Framework framework, Owner owner, Violations found, String key) {
    unfillableReason(framework, owner).ifPresent(why -> found.at(key, Kind.NOBODY_OWNS, why));
  }

  /** Checks a standing duty, which may be declared at the top level or inside a body. */
  private static void standingDuty(Framework framework, RecurringDuty duty, Violations found) {
    List<String> paths = new ArrayList<>(List.of("duties." + duty.id() + ".who"));
    framework
        .bodies()
        .keySet()
        .forEach(body -> paths.add("bodies." + body + ".duties." + duty.id() + ".who"));
    Optional<String> why =
        duty.owner() instanceof Owner.ByAgency
            ? Optional.of("tasks outside a review cannot be assigned to each agency")
            : unfillableReason(framework, duty.owner());
    why.ifPresent(reason -> found.atOneOf(paths, Kind.NOBODY_OWNS, reason));
  }

  private static Optional<String> votes(Framework framework, Step step) {
    return step instanceof Step.Decision && step.owner() instanceof Owner.OfBody ofBody
        ? framework
            .body(ofBody.body())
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
      return framework
          .body(ofBody.body())
          .filter(b -> b.seats().isEmpty())
          .map(b -> "“" + b.name() + "” has no members");
    }
    if (owner instanceof Owner.ChairOf chairOf) {
      return framework
          .body(chairOf.body())
          .filter(b -> b.chair() instanceof ChairNotSet)
          .map(b -> "the chair of “" + b.name() + "” is not set");
    }
    return owner instanceof Owner.ByAgency each
            && each.asked(framework.agencies().keySet(), framework.register()).isEmpty()
        ? Optional.of("there are no such agencies")
        : Optional.empty();
  }
}
