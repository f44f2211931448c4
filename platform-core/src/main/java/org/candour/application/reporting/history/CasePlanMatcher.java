package org.candour.application.reporting.history;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.imports.ImportColumn;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.PlanProposals;

/**
 * Finds what a case's plan already has, so that an import does not add it again.
 *
 * @param plan the agreed plan with the case's proposals
 */
record CasePlanMatcher(ActionPlan agreed, ActionPlan plan) {

  static final CasePlanMatcher NONE = new CasePlanMatcher(ActionPlan.none(), ActionPlan.none());

  static CasePlanMatcher of(Assessment assessment, List<JournalEntry> journal) {
    return new CasePlanMatcher(
        assessment.plan(), PlanProposals.in(journal).draft(assessment.plan()));
  }

  /** Whether a recommendation or action that was found is only proposed. */
  boolean isProposed(String id) {
    return agreed.action(id).isEmpty() && agreed.recommendation(id).isEmpty();
  }

  /** Returns the name of what was found, such as "proposed action 2". */
  String name(String id) {
    return (isProposed(id) ? "proposed " : "") + Sentence.ofId(id);
  }

  /**
   * What identifies an imported action. A part that is not given is empty.
   *
   * @param owner the words of an owner that is not one agency
   * @param recommendation the wording of the recommendation that it answers
   * @param rewords whether it may be a slight rewording of the action with its number
   */
  record Wanted(
      String number,
      String text,
      String agency,
      String owner,
      String recommendation,
      boolean rewords) {}

  /** Returns the id of the recommendation with this wording. */
  Optional<String> recommendation(String text) {
    return plan.recommendations().stream()
        .filter(each -> isSame(each.text().displayText(), text))
        .map(ActionPlan.Recommendation::recommendation)
        .findFirst();
  }

  /**
   * Returns the id of the action with the same wording, owner and recommendation. One with the same
   * number may have changed hands or been slightly reworded, but not both.
   */
  Optional<String> action(Wanted wanted) {
    return plan.actions().stream()
        .filter(action -> matches(action, wanted))
        .map(ActionStatus::action)
        .findFirst();
  }

  private boolean matches(ActionStatus action, Wanted wanted) {
    String text = action.description().displayText();
    if (answersAnother(action, wanted)) {
      return false;
    }
    boolean sameNumber = action.action().equals("action-" + wanted.number());
    if (isSame(text, wanted.text())) {
      return sameNumber || mayHaveOwner(action, wanted);
    }
    return sameNumber
        && wanted.rewords()
        && PastItemMerger.isSimilar(text, wanted.text())
        && (wanted.agency().isEmpty() || wanted.agency().equals(action.agency()));
  }

  private boolean answersAnother(ActionStatus action, Wanted wanted) {
    return !wanted.recommendation().isEmpty()
        && action
            .recommendation()
            .flatMap(plan::recommendation)
            .map(answered -> answered.text().displayText())
            .filter(text -> !PastItemMerger.isSimilar(text, wanted.recommendation()))
            .isPresent();
  }

  private static boolean mayHaveOwner(ActionStatus action, Wanted wanted) {
    if (!wanted.agency().isEmpty()) {
      return wanted.agency().equals(action.agency());
    }
    return wanted.owner().isEmpty()
        || action.sharedBy().filter(by -> isSame(by.displayText(), wanted.owner())).isPresent();
  }

  private static boolean isSame(String first, String second) {
    return ImportColumn.normaliseValue(first).equals(ImportColumn.normaliseValue(second));
  }
}
