package org.candour.application.cases;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;

/**
 * Selects the entries of a case for an export: either all that the caller may see, or those
 * relevant to one decision.
 *
 * <p>For a decision, these are all entries up to it, plus its later endorsements and any
 * corrections and erasures of what is shown.
 */
public record ExportEntrySelector(CaseView view, Optional<JournalEntry> decision) {

  public List<JournalEntry> entries() {
    if (decision.isEmpty()) {
      return view.history();
    }
    JournalEntry decided = decision.get();
    Set<Long> shown = new HashSet<>();
    return view.history().stream()
        .filter(
            e -> e.sequence() <= decided.sequence() || follows(e.event(), decided.event(), shown))
        .peek(e -> shown.add(e.sequence()))
        .toList();
  }

  private boolean follows(JournalEvent event, JournalEvent decided, Set<Long> shown) {
    if (event instanceof Corrected corrected) {
      return shown.contains(corrected.sequence());
    }
    if (event instanceof AttendanceCorrected attendanceCorrected) {
      return attendanceCorrected.review().equals(review(decided))
          && attendanceCorrected.step().equals(step(decided));
    }
    if (event instanceof EndorsementGiven endorsementGiven) {
      return endorsementGiven.review().equals(review(decided))
          && endorses(endorsementGiven.review(), endorsementGiven.step(), step(decided));
    }
    return event instanceof ValuesErased;
  }

  private boolean endorses(String review, String step, String decided) {
    return view.assessment()
        .review(review)
        .map(ReviewStatus::type)
        .flatMap(type -> type.step(step))
        .filter(Step.Endorsement.class::isInstance)
        .map(s -> ((Step.Endorsement) s).of().equals(decided))
        .orElse(false);
  }

  public static String review(JournalEvent event) {
    if (event instanceof DecisionMade decisionMade) {
      return decisionMade.review();
    }
    return event instanceof DisagreementSettled settled ? settled.review() : "";
  }

  public static String step(JournalEvent event) {
    if (event instanceof DecisionMade decisionMade) {
      return decisionMade.step();
    }
    return event instanceof DisagreementSettled settled ? settled.step() : "";
  }
}
