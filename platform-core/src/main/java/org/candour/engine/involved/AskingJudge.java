package org.candour.engine.involved;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.criteria.Facts;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.pathway.Owner;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/**
 * Validates reminding agencies, or sending them a request with a message or an individual deadline.
 */
public record AskingJudge(
    Authority authority, Framework framework, Facts facts, Proposal proposal, Judgement judgement) {

  /** Validates the request against the step's current status. */
  public void judge(AgenciesAsked it, StepStanding standing) {
    if (!authority.runs(proposal.by().person())) {
      judgement.against(
          Reason.authority("The business unit asks agencies for what they owe.")
              .toMend("Ask the business unit to do it."));
    }
    Set<String> left = new TreeSet<>(it.agencies());
    left.stream()
        .filter(agency -> !framework.agencies().containsKey(agency))
        .forEach(
            agency ->
                judgement.against(
                    Reason.input(
                        "agencies", "This framework has no agency called “" + agency + "”.")));
    left.retainAll(framework.agencies().keySet());
    standing.due().stream()
        .filter(Due::isOpen)
        .forEach(due -> left.remove(due.owes().replaceFirst("^agency:", "")));
    if (it.agencies().isEmpty()) {
      judgement.against(Reason.input("agencies", "Name at least one agency."));
    } else if (!left.isEmpty()) {
      judgement.against(
          Reason.integrity(
                  "agencies", names(left) + " owes nothing in “" + standing.step().name() + "”.")
              .toMend("Choose agencies that are asked and have not answered."));
    }
    if (it.by().isPresent()) {
      day(it, standing);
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
  private void day(AgenciesAsked it, StepStanding standing) {
    if (proposal.why().isEmpty()) {
      judgement.against(
          Reason.input("why", "Give the reason why this agency has a day of its own."));
    }
    if (it.by().get().isBefore(proposal.happened().day())) {
      judgement.against(
          Reason.integrity("until", Civil.words(it.by().get()) + " has passed.")
              .toMend("Give a day that is still to come."));
    }
    for (Due due : standing.due()) {
      boolean later = due.reckoning().filter(r -> it.by().get().isAfter(r.day())).isPresent();
      if (due.target()
          || !later
          || !it.agencies().contains(due.owes().replaceFirst("^agency:", ""))) {
        continue;
      }
      List<Owner> others = giving(standing, due);
      if (!others.isEmpty() && others.stream().noneMatch(this::holds)) {
        judgement.against(
            Reason.authority(
                    "More time for “"
                        + standing.step().name()
                        + "” is given by "
                        + others.stream().map(Owner::said).collect(Collectors.joining(" or "))
                        + ".")
                .restingOn(due.rule())
                .toMend("Ask them, or give a day up to the policy’s."));
      }
      judgement.against(
          Reason.of(
              due.rule(),
              "until",
              Civil.words(it.by().get())
                  + " is later than the policy’s day, "
                  + Civil.words(due.reckoning().get().day())
                  + "."));
    }
  }

  private boolean holds(Owner owner) {
    return owner.isHeldBy(
        proposal.by().person(), authority.day(), authority.seats(framework, facts));
  }

  /** Returns who may grant an extension under the policy; empty if the policy does not say. */
  private static List<Owner> giving(StepStanding standing, Due due) {
    return standing.step().limits().stream()
        .filter(limit -> limit.rule().id().equals(due.rule().id()))
        .flatMap(limit -> limit.extension().stream())
        .flatMap(TimeLimit.Extension::inTurn)
        .map(TimeLimit.Extension::by)
        .flatMap(Collection::stream)
        .toList();
  }
}
