package org.candour.domain.journal;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;

/**
 * The categories of case change reported to API clients and webhooks. Codes are never removed, and
 * new event types map to an existing category.
 */
public enum ChangeKind {
  CASE_REFERRED("A case is referred"),
  REVIEW_OPENED("Another review is opened in a case"),
  STEP_DONE("A task is completed or an agency sends a return"),
  DECISION_MADE("A decision is recorded, responded to or settled"),
  ACTION_CHANGED("An action is agreed, changed or updated"),
  ANSWERS_ERASED("Personal information is permanently erased"),
  CASE_CHANGED("Anything else is recorded in a case");

  private final String description;

  ChangeKind(String description) {
    this.description = description;
  }

  public String description() {
    return description;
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
            || event instanceof ActionPlanEvent.RecommendationAnswered
            || event instanceof ActionEvent
        ? ACTION_CHANGED
        : CASE_CHANGED;
  }
}
