package org.candour.engine.participants;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Authority;

/** An action in a case that a person may take, through a role they hold or as the business unit. */
public record AssignedTask(String review, String step, Offer.Act act) {
  /** Returns every action available in a case. */
  public static Set<AssignedTask> all(Assessment assessment) {
    return assessment.all().stream()
        .flatMap(review -> review.offers().stream().map(offer -> of(review, offer)))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static AssignedTask of(ReviewStatus review, Offer offer) {
    return new AssignedTask(review.review(), offer.step(), offer.act());
  }

  /** Returns the available actions that this person may take. */
  public static Set<AssignedTask> of(PersonId person, CaseFile caseFile, Assessment assessment) {
    Authority authority = caseFile.authorityAt(assessment.about());
    return authority.isBusinessUnit(person)
        ? all(assessment)
        : assessment.all().stream()
            .flatMap(
                review ->
                    review.offers().stream()
                        .filter(
                            offer -> may(person, review, offer, authority, caseFile, assessment))
                        .map(offer -> of(review, offer)))
            .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the actions that a member of the business unit can only report afterwards, because they
   * belong to a role that this person does not hold.
   */
  public static Set<AssignedTask> reportOnly(
      PersonId person, CaseFile caseFile, Assessment assessment) {
    Authority authority = caseFile.authorityAt(assessment.about());
    if (!authority.isBusinessUnit(person)) {
      return Set.of();
    }
    Set<AssignedTask> tasks = new HashSet<>();
    for (ReviewStatus review : assessment.all()) {
      Optional<Owner.ResolutionContext> seats =
          caseFile.frameworkOf(review).map(version -> authority.seats(version, assessment.facts()));
      for (Offer offer : review.offers()) {
        List<Owner> owners =
            review.step(offer.step()).stream()
                .flatMap(step -> requiredOwners(step, offer.act(), assessment))
                .filter(owner -> !(owner instanceof Owner.Outside))
                .toList();
        if (!owners.isEmpty()
            && seats.isPresent()
            && owners.stream().noneMatch(o -> o.isHeldBy(person, authority.day(), seats.get()))) {
          tasks.add(of(review, offer));
        }
      }
    }
    return Set.copyOf(tasks);
  }

  /** Returns the roles of which even the business unit needs one to act; none if it needs none. */
  private static Stream<Owner> requiredOwners(
      StepStatus status, Offer.Act act, Assessment assessment) {
    if (act == Offer.Act.DO && status.step() instanceof Step.Obligation duty) {
      if (duty.owner() instanceof Owner.ByAgency) {
        return status.agencies().stream().map(agency -> new Owner.OfAgency(agency, agency));
      }
      return duty.metByMeetingOf().isPresent() ? Stream.empty() : Stream.of(duty.owner());
    }
    return act == Offer.Act.DECIDE
            || act == Offer.Act.ENDORSE
            || act == Offer.Act.SETTLE_DISAGREEMENT
        ? permittedOwners(status, act, assessment)
        : Stream.empty();
  }

  private static boolean may(
      PersonId person,
      ReviewStatus review,
      Offer offer,
      Authority authority,
      CaseFile caseFile,
      Assessment assessment) {
    Optional<Framework> framework = caseFile.frameworkOf(review);
    Optional<StepStatus> step = review.step(offer.step());
    if (framework.isEmpty() || step.isEmpty()) {
      return false;
    }
    Owner.ResolutionContext seats = authority.seats(framework.get(), assessment.facts());
    return permittedOwners(step.get(), offer.act(), assessment)
        .anyMatch(
            owner ->
                owner instanceof Owner.ByAgency
                    ? responsibleParty(step.get(), person, authority)
                    : owner.isHeldBy(person, authority.day(), seats)
                        && new ReviewRoles(caseFile, review).admits(owner, person, authority));
  }

  /** Returns who may take the action, apart from the business unit. */
  private static Stream<Owner> permittedOwners(
      StepStatus step, Offer.Act act, Assessment assessment) {
    Stream<Owner> taker = step.takenBy(assessment.facts()).stream();
    return switch (act) {
      case DO, ENDORSE, PLAN_DAY, RAISE_DISAGREEMENT -> Stream.of(step.step().owner());
      case DECIDE, SETTLE_DISAGREEMENT, PLAN_MEETING -> taker;
      case ESCALATE_DISAGREEMENT -> Stream.concat(taker, Stream.of(step.step().owner()));
      case EXTEND -> step.step().limits().stream().flatMap(TimeLimit::grantors);
    };
  }

  /** Returns whether one of the person's agencies has yet to answer. */
  private static boolean responsibleParty(StepStatus step, PersonId person, Authority authority) {
    Set<String> agencies = authority.appointments().agenciesOf(person, authority.day());
    return !authority.isScrutineer(person)
        && step.due().stream()
            .filter(StepDeadline::isOpen)
            .anyMatch(
                due -> agencies.contains(due.responsibleParty().replaceFirst("^agency:", "")));
  }
}
