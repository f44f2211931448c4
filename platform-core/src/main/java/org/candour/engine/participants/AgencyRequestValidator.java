package org.candour.engine.participants;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates reminding agencies, or sending them a request with a message or an individual deadline.
 */
public record AgencyRequestValidator(
    Authority authority,
    Framework framework,
    Facts facts,
    Proposal proposal,
    ValidationResult judgement) {

  /** Validates the request against the step's current status. */
  public void validate(AgenciesAsked agenciesAsked, StepStatus standing) {
    if (!authority.isBusinessUnit(proposal.by().person())) {
      judgement.addViolation(
          Reason.authority("The business unit asks agencies for what they owe.")
              .withRemedy("Ask the business unit to do it."));
    }
    Set<String> left = new TreeSet<>(agenciesAsked.agencies());
    left.stream()
        .filter(agency -> !framework.agencies().containsKey(agency))
        .forEach(
            agency ->
                judgement.addViolation(
                    Reason.input(
                        "agencies", "This framework has no agency called “" + agency + "”.")));
    left.retainAll(framework.agencies().keySet());
    standing.due().stream()
        .filter(StepDeadline::isOpen)
        .forEach(due -> left.remove(due.owes().replaceFirst("^agency:", "")));
    if (agenciesAsked.agencies().isEmpty()) {
      judgement.addViolation(Reason.input("agencies", "Name at least one agency."));
    } else if (!left.isEmpty()) {
      judgement.addViolation(
          Reason.integrity(
                  "agencies", names(left) + " owes nothing in “" + standing.step().name() + "”.")
              .withRemedy("Choose agencies that are asked and have not answered."));
    }
    if (agenciesAsked.by().isPresent()) {
      validateDeadline(agenciesAsked, standing);
    }
  }

  private String names(Set<String> agencies) {
    return agencies.stream()
        .map(framework.register()::agencyName)
        .collect(Collectors.joining(" or "));
  }

  /**
   * An individual deadline later than the policy's is treated like any other breach of that rule.
   */
  private void validateDeadline(AgenciesAsked agenciesAsked, StepStatus standing) {
    if (proposal.why().isEmpty()) {
      judgement.addViolation(
          Reason.input("why", "Give the reason why this agency has a day of its own."));
    }
    if (agenciesAsked.by().get().isBefore(proposal.happened().day())) {
      judgement.addViolation(
          Reason.integrity("until", LondonTime.format(agenciesAsked.by().get()) + " has passed.")
              .withRemedy("Give a day that is still to come."));
    }
    for (StepDeadline due : standing.due()) {
      boolean later =
          due.reckoning().filter(r -> agenciesAsked.by().get().isAfter(r.day())).isPresent();
      if (due.target()
          || !later
          || !agenciesAsked.agencies().contains(due.owes().replaceFirst("^agency:", ""))) {
        continue;
      }
      List<Owner> others = extensionGrantors(standing, due);
      if (!others.isEmpty() && others.stream().noneMatch(this::holds)) {
        judgement.addViolation(
            Reason.authority(
                    "More time for “"
                        + standing.step().name()
                        + "” is given by "
                        + others.stream().map(Owner::said).collect(Collectors.joining(" or "))
                        + ".")
                .withRule(due.rule())
                .withRemedy("Ask them, or give a day up to the policy’s."));
      }
      judgement.addViolation(
          Reason.of(
              due.rule(),
              "until",
              LondonTime.format(agenciesAsked.by().get())
                  + " is later than the policy’s day, "
                  + LondonTime.format(due.reckoning().get().day())
                  + "."));
    }
  }

  private boolean holds(Owner owner) {
    return owner.isHeldBy(
        proposal.by().person(), authority.day(), authority.seats(framework, facts));
  }

  /** Returns who may grant an extension under the policy; empty if the policy does not say. */
  private static List<Owner> extensionGrantors(StepStatus standing, StepDeadline due) {
    return standing.step().limits().stream()
        .filter(limit -> limit.rule().id().equals(due.rule().id()))
        .flatMap(limit -> limit.extension().stream())
        .flatMap(TimeLimit.Extension::chain)
        .map(TimeLimit.Extension::by)
        .flatMap(Collection::stream)
        .toList();
  }
}
