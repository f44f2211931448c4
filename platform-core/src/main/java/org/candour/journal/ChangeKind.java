package org.candour.journal;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.ActionAnswered;
import org.candour.journal.Happening.ActionChanged;
import org.candour.journal.Happening.ActionReported;
import org.candour.journal.Happening.CaseOpened;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.Recommended;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.Happening.ValuesErased;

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

  public String says() {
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
  public static Set<ChangeKind> of(List<Happening> together) {
    Set<ChangeKind> kinds = EnumSet.noneOf(ChangeKind.class);
    together.forEach(what -> kinds.add(of(what)));
    return kinds.contains(CASE_REFERRED) ? Set.of(CASE_REFERRED) : kinds;
  }

  private static ChangeKind of(Happening what) {
    if (what instanceof CaseOpened) {
      return CASE_REFERRED;
    }
    if (what instanceof ReviewOpened) {
      return REVIEW_OPENED;
    }
    if (what instanceof StepDone) {
      return STEP_DONE;
    }
    if (what instanceof ValuesErased) {
      return ANSWERS_ERASED;
    }
    if (what instanceof DecisionMade
        || what instanceof EndorsementGiven
        || what instanceof DisagreementSettled) {
      return DECISION_MADE;
    }
    return what instanceof Recommended
            || what instanceof ActionAgreed
            || what instanceof ActionChanged
            || what instanceof ActionReported
            || what instanceof ActionAnswered
        ? ACTION_CHANGED
        : CASE_CHANGED;
  }
}
