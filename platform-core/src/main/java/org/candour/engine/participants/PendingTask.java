package org.candour.engine.participants;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.Authority;

/**
 * An outstanding task in a case: a duty, a decision or an endorsement. A step owed by several
 * agencies has one task for each.
 *
 * @param name the name of the step
 * @param owner the responsible party
 * @param before the first instant that counts as late; empty if there is no deadline
 */
public record PendingTask(
    String review, int version, String step, String name, Owner owner, Optional<Instant> before) {
  private static final String AGENCY = "agency:";

  /** Returns the key that identifies the task while it is outstanding. */
  public String code() {
    return review + "/" + step + "/" + owner.code();
  }

  /** Returns the last day on which it is on time. */
  public Optional<LocalDate> lastDay() {
    return before.map(end -> LondonTime.dayOf(end.minusNanos(1000)));
  }

  /** Returns all outstanding tasks of a case. */
  public static List<PendingTask> in(Assessment assessment) {
    List<PendingTask> all = new ArrayList<>();
    for (ReviewStatus review : assessment.all()) {
      for (StepStatus step : review.steps()) {
        State state = step.state();
        if (state == State.OPEN || state == State.RETURNED || state == State.WITH_LADDER) {
          all.addAll(of(review, step, assessment));
        }
      }
    }
    return List.copyOf(all);
  }

  private static List<PendingTask> of(ReviewStatus review, StepStatus step, Assessment assessment) {
    if (step.step().owner() instanceof Owner.ByAgency) {
      return ofAgencies(review, step);
    }
    Optional<Owner> familyContact = Optional.empty();
    Optional<Instant> before = Optional.empty();
    for (StepDeadline due : step.due()) {
      if (familyContact.isEmpty()) {
        familyContact = Owner.FamilyContact.withCode(due.responsibleParty());
      }
      if (due.isOpen()
          && !due.target()
          && due.dueBefore().isPresent()
          && (before.isEmpty() || due.dueBefore().get().isBefore(before.get()))) {
        before = due.dueBefore();
      }
    }
    Optional<Owner> owner = familyContact.or(() -> step.takenBy(assessment.facts()));
    return owner.isPresent() ? List.of(of(review, step, owner.get(), before)) : List.of();
  }

  private static List<PendingTask> ofAgencies(ReviewStatus review, StepStatus step) {
    List<PendingTask> tasks = new ArrayList<>();
    for (StepDeadline due : step.due()) {
      if (due.isOpen() && due.responsibleParty().startsWith(AGENCY)) {
        Owner agency =
            new Owner.OfAgency(
                due.responsibleParty().substring(AGENCY.length()), due.responsiblePartyName());
        tasks.add(of(review, step, agency, due.dueBefore()));
      }
    }
    return tasks;
  }

  private static PendingTask of(
      ReviewStatus review, StepStatus step, Owner owner, Optional<Instant> before) {
    return new PendingTask(
        review.review(), review.version(), step.step().id(), step.step().taskName(), owner, before);
  }

  /** Returns whether this person holds the task's owning role today. */
  public boolean isFor(
      PersonId person, CaseFile caseFile, Authority authority, Assessment assessment) {
    return caseFile
        .frameworks()
        .version(version)
        .map(framework -> authority.seats(framework, assessment.facts()))
        .filter(seats -> owner.isHeldBy(person, authority.day(), seats))
        .flatMap(seats -> assessment.review(review))
        .map(status -> new ReviewRoles(caseFile, status).admits(owner, person, authority))
        .orElse(false);
  }
}
