package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on the recommendations and actions of a case. */
public sealed interface ActionCommand extends CaseCommand {
  /**
   * Records a review's recommendation and the actions agreed for it.
   *
   * @param step the originating step; empty if none in the framework applies
   * @param recommendation the id of an existing recommendation
   * @param recommends the text of a new recommendation
   */
  @Stored("AgreeActions")
  @CommandLabel("Record recommendations and actions")
  record AgreeActions(
      String review,
      Optional<String> step,
      Optional<String> recommendation,
      Optional<String> recommends,
      List<Agreed> actions,
      Optional<String> how)
      implements ActionCommand {
    /** Creates the command for a recommendation that does not say how. */
    public AgreeActions(
        String review,
        Optional<String> step,
        Optional<String> recommendation,
        Optional<String> recommends,
        List<Agreed> actions) {
      this(review, step, recommendation, recommends, actions, Optional.empty());
    }

    public AgreeActions {
      actions = List.copyOf(actions);
    }

    /**
     * An agreed action.
     *
     * @param person the responsible person; if empty, the agency decides
     * @param dueOn the due date
     * @param measure how its success will be measured
     */
    @Stored
    public record Agreed(
        String what,
        String agency,
        Optional<PersonId> person,
        @Stored("by") LocalDate dueOn,
        Optional<String> measure,
        Optional<String> type) {

      /** Creates an action without a measure. */
      public Agreed(String what, String agency, Optional<PersonId> person, LocalDate dueOn) {
        this(what, agency, person, dueOn, Optional.empty(), Optional.empty());
      }
    }
  }

  /** Changes an action's owner or due date. */
  @Stored("ChangeAction")
  @CommandLabel("Change an action")
  record ChangeAction(
      String action,
      String agency,
      Optional<PersonId> person,
      @Stored("by") LocalDate dueOn,
      String reason)
      implements ActionCommand {}

  /** Declines an owner's request for more time. {@link ChangeAction} agrees to one. */
  @Stored("DeclineActionTime")
  @CommandLabel("Decline more time for an action")
  record DeclineActionTime(String action, String reason) implements ActionCommand {}

  /** Reminds the owners of the given actions. */
  @Stored("RemindActions")
  @CommandLabel("Send a reminder about an action")
  record RemindActions(Set<String> actions) implements ActionCommand {}

  /** Accepts an action's report, or reopens the action and states what remains to be done. */
  @Stored("AnswerAction")
  @CommandLabel("Sign off or reopen an action")
  record AnswerAction(String action, boolean accepts, Optional<String> text)
      implements ActionCommand {}

  /**
   * Records the partnership's response to a recommendation.
   *
   * @param reworded whether its replacement is the same recommendation in new words, and so takes
   *     its actions
   */
  @Stored("AnswerRecommendation")
  @CommandLabel("Respond to a recommendation")
  record AnswerRecommendation(
      String recommendation,
      ActionPlanEvent.RecommendationAnswered.Response response,
      Optional<String> reason,
      Optional<String> supersededBy,
      boolean reworded)
      implements ActionCommand {
    public AnswerRecommendation(
        String recommendation,
        ActionPlanEvent.RecommendationAnswered.Response response,
        Optional<String> reason,
        Optional<String> supersededBy) {
      this(recommendation, response, reason, supersededBy, false);
    }
  }

  /** Adds or replaces an action's measure of success. */
  @Stored("SetMeasure")
  @CommandLabel("Set an action’s measure of success")
  record SetMeasure(String action, String measure) implements ActionCommand {}

  /** Sets the date and method of a completed action's impact check. */
  @Stored("BookImpactCheck")
  @CommandLabel("Book an impact check")
  record BookImpactCheck(String action, LocalDate on, String method) implements ActionCommand {}

  /** Records whether a completed action changed practice. */
  @Stored("RecordImpact")
  @CommandLabel("Record an impact check")
  record RecordImpact(
      String action,
      ActionPlanEvent.ImpactChecked.Result result,
      String evidence,
      Optional<LocalDate> next)
      implements ActionCommand {}
}
