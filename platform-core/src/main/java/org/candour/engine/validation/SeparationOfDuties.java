package org.candour.engine.validation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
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
   */
  public void validate(
      StepGuard.Separation apart,
      JournalEntry earlier,
      String earlierActor,
      ValidationResult result) {
    if (reported(proposal.basis(), proposal.by().person())
        || (!apart.agency()
            && reported(earlier.metadata().basis(), earlier.metadata().by().person()))) {
      result.note(
          Optional.of(step.rule()),
          "Reported by the business unit, so it could not be checked that this was done"
              + " independently of "
              + earlierActor
              + ".");
      return;
    }
    boolean same =
        apart.agency()
            ? agencies(earlier).stream().anyMatch(agency -> authority.represents(person(), agency))
            : earlier.metadata().by().person().equals(person());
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
                  "Ask "
                      + step.owner().said()
                      + " to assign it to a colleague who was not involved."));
    }
  }

  private PersonId person() {
    return proposal.by().person();
  }

  private boolean reported(EntryBasis basis, PersonId by) {
    return basis == EntryBasis.REPORT && authority.isBusinessUnit(by);
  }

  /**
   * Returns the agency that the earlier step was taken for, or else the agencies of the person who
   * took it.
   */
  private Set<String> agencies(JournalEntry earlier) {
    if (earlier.what() instanceof ReviewOpened reviewOpened && !reviewOpened.agency().isEmpty()) {
      return Set.of(reviewOpened.agency());
    }
    return earlier.what() instanceof StepDone stepDone && stepDone.agency().isPresent()
        ? Set.of(stepDone.agency().get())
        : authority.appointments().agenciesOf(earlier.metadata().by().person(), authority.day());
  }

  /** Finds the entry with a sequence number. */
  public static Optional<JournalEntry> entryAt(long place, List<JournalEntry> journal) {
    return journal.stream().filter(entry -> entry.place() == place).findFirst();
  }
}
