package org.candour.domain.journal;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.candour.domain.journal.JournalEvent.ActionAgreed;
import org.candour.domain.journal.JournalEvent.ActionAnswered;
import org.candour.domain.journal.JournalEvent.ActionChanged;
import org.candour.domain.journal.JournalEvent.ActionReported;
import org.candour.domain.journal.JournalEvent.CaseOpened;
import org.candour.domain.journal.JournalEvent.DecisionMade;
import org.candour.domain.journal.JournalEvent.DisagreementSettled;
import org.candour.domain.journal.JournalEvent.EndorsementGiven;
import org.candour.domain.journal.JournalEvent.Recommended;
import org.candour.domain.journal.JournalEvent.ReviewOpened;
import org.candour.domain.journal.JournalEvent.StepDone;
import org.candour.domain.journal.JournalEvent.ValuesErased;

/**
 * The categories of case change reported to API clients and webhooks. Codes are never removed, and
 * new event types map to an existing category.
 */
public enum ChangeKind {
  CASE_REFERRED("A case is referred"),
  REVIEW_OPENED("Another review is opened in a case"),
  STEP_DONE("A step is done, or an agency answers"),
  DECISION_MADE("A decision is made, answered or settled"),
  ACTION_CHANGED("Actions are agreed, changed or reported on"),
  ANSWERS_ERASED("Answers are erased for good"),
  CASE_CHANGED("Anything else is recorded in a case");

  private final String says;

  ChangeKind(String says) {
    this.says = says;
  }

  public String description() {
    return says;
  }

  /** Returns the code published to API clients. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Classifies events that were recorded together. A referral counts as one change, whatever it
   * contains.
   */
  public static Set<ChangeKind> of(List<JournalEvent> events) {
    Set<ChangeKind> kinds = EnumSet.noneOf(ChangeKind.class);
    events.forEach(event -> kinds.add(of(event)));
    return kinds.contains(CASE_REFERRED) ? Set.of(CASE_REFERRED) : kinds;
  }

  private static ChangeKind of(JournalEvent event) {
    if (event instanceof CaseOpened) {
      return CASE_REFERRED;
    }
    if (event instanceof ReviewOpened) {
      return REVIEW_OPENED;
    }
    if (event instanceof StepDone) {
      return STEP_DONE;
    }
    if (event instanceof ValuesErased) {
      return ANSWERS_ERASED;
    }
    if (event instanceof DecisionMade
        || event instanceof EndorsementGiven
        || event instanceof DisagreementSettled) {
      return DECISION_MADE;
    }
    return event instanceof Recommended
            || event instanceof ActionAgreed
            || event instanceof ActionChanged
            || event instanceof ActionReported
            || event instanceof ActionAnswered
        ? ACTION_CHANGED
        : CASE_CHANGED;
  }
}
