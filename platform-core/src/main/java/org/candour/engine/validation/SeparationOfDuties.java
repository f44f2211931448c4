package org.candour.engine.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;

/**
 * Enforces separation of duties, where the framework requires a step to be taken by a different
 * person, or a different agency, from an earlier one.
 *
 * @param step the step being taken
 */
public record SeparationOfDuties(Step step, Authority authority, Proposal proposal) {

  /**
   * Validates the step against the earlier step's entry.
   *
   * @param earlierActor a description of who took the earlier step
   * @param agreed the members whose individual agreement took the earlier step
   */
  public void validate(
      StepGuard.Separation apart,
      JournalEntry earlier,
      Set<PersonId> agreed,
      String earlierActor,
      ValidationResult result) {
    Optional<Sitting> now =
        proposal.events().stream().flatMap(event -> event.basedOnSitting().stream()).findFirst();
    Optional<Sitting> then = earlier.event().basedOnSitting();
    if ((now.isEmpty() && reported(proposal.basis(), person()))
        || (!apart.agency()
            && then.isEmpty()
            && reported(earlier.metadata().basis(), earlier.metadata().by().person()))) {
      result.note(
          Optional.of(step.rule()),
          "Reported by the business unit, so it could not be checked that this was done"
              + " independently of "
              + earlierActor
              + ".");
      return;
    }
    Set<PersonId> before = new HashSet<>(agreed);
    before.addAll(participants(then, earlier.metadata().by().person()));
    Set<PersonId> taking = participants(now, person());
    boolean same =
        apart.agency()
            ? agencies(earlier, before).stream()
                .anyMatch(agency -> taking.stream().anyMatch(p -> authority.represents(p, agency)))
            : taking.stream().anyMatch(before::contains);
    if (same) {
      result.addViolation(
          Reason.of(
                  step.rule(),
                  "step",
                  "“"
                      + step.name()
                      + "” must be done by "
                      + (apart.agency() ? "a different agency " : "a different person ")
                      + "from "
                      + earlierActor
                      + ".")
              .withRemedy(
                  now.isPresent()
                      ? "Record that those who were involved have left the meeting for this item."
                      : "Ask "
                          + step.owner().displayText()
                          + " to assign it to a colleague who was not involved."));
    }
  }

  /** At a meeting, the members and the chair take a step. The person who records it does not. */
  private static Set<PersonId> participants(Optional<Sitting> sitting, PersonId author) {
    return sitting
        .map(
            at ->
                Stream.concat(
                        at.present().stream().filter(attendee -> attendee.seat().isPresent()),
                        at.chairing().stream())
                    .map(Attendee::person)
                    .collect(Collectors.toSet()))
        .orElse(Set.of(author));
  }

  private PersonId person() {
    return proposal.by().person();
  }

  private boolean reported(EntryBasis basis, PersonId by) {
    return basis == EntryBasis.REPORT && authority.isBusinessUnit(by);
  }

  /**
   * Returns the agency that the earlier step was taken for, or else the agencies of those who took
   * it.
   */
  private Set<String> agencies(JournalEntry earlier, Set<PersonId> people) {
    if (earlier.event() instanceof ReviewOpened reviewOpened && !reviewOpened.agency().isEmpty()) {
      return Set.of(reviewOpened.agency());
    }
    return earlier.event() instanceof StepDone stepDone && stepDone.agency().isPresent()
        ? Set.of(stepDone.agency().get())
        : people.stream()
            .flatMap(p -> authority.appointments().agenciesOf(p, authority.day()).stream())
            .collect(Collectors.toSet());
  }

  /** Finds the entry with a sequence number. */
  public static Optional<JournalEntry> entryAt(long sequence, List<JournalEntry> journal) {
    return journal.stream().filter(entry -> entry.sequence() == sequence).findFirst();
  }
}
