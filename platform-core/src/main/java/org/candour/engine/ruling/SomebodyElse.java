package org.candour.engine.ruling;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Guard;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Enforces separation of duties, where the framework requires a step to be taken by a different
 * person, or a different agency, from an earlier one.
 *
 * @param step the step being taken
 */
public record SomebodyElse(Step step, Authority authority, Proposal proposal) {

  /**
   * Validates the step against the earlier step's entry.
   *
   * @param called a description of who took the earlier step
   */
  public void judge(Guard.Apart apart, Entry earlier, String called, Judgement judgement) {
    if (reported(proposal.basis(), proposal.by().person())
        || (!apart.agency() && reported(earlier.stamp().basis(), earlier.stamp().by().person()))) {
      judgement.note(
          Optional.of(step.rule()),
          "Reported by the business unit, so that it is not known whether somebody else did it than"
              + " "
              + called
              + ".");
      return;
    }
    boolean same =
        apart.agency()
            ? agencies(earlier).stream().anyMatch(its -> authority.speaksFor(person(), its))
            : earlier.stamp().by().person().equals(person());
    if (same) {
      judgement.against(
          Reason.of(
                  step.rule(),
                  "step",
                  "“"
                      + step.name()
                      + "” is for somebody "
                      + (apart.agency() ? "of another agency " : "else ")
                      + "than "
                      + called
                      + ".")
              .toMend("Ask " + step.owner().said() + " to have somebody else do it."));
    }
  }

  private PersonId person() {
    return proposal.by().person();
  }

  private boolean reported(Basis basis, PersonId by) {
    return basis == Basis.REPORT && authority.runs(by);
  }

  /**
   * Returns the agency that the earlier step was taken for, or else the agencies of the person who
   * took it.
   */
  private Set<String> agencies(Entry earlier) {
    if (earlier.what() instanceof ReviewOpened its && !its.agency().isEmpty()) {
      return Set.of(its.agency());
    }
    return earlier.what() instanceof StepDone its && its.agency().isPresent()
        ? Set.of(its.agency().get())
        : authority.held().agenciesOf(earlier.stamp().by().person(), authority.day());
  }

  /** Finds the entry with a sequence number. */
  public static Optional<Entry> at(long place, List<Entry> journal) {
    return journal.stream().filter(entry -> entry.place() == place).findFirst();
  }
}
