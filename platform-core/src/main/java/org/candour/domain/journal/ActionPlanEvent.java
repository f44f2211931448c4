package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event about the recommendations and actions of a case. */
public sealed interface ActionPlanEvent extends JournalEvent {
  /**
   * A review made a recommendation.
   *
   * @param recommendation its id within the case
   * @param step the step it came from; empty if it came from no framework step
   */
  @Stored("recommended")
  record Recommended(
      String recommendation, String review, Optional<String> step, Map<String, Value> answers)
      implements ActionPlanEvent {
    /** The answer key for the action's description. */
    public static final String TEXT = "what-is-recommended";

    public Recommended {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new Recommended(recommendation, review, step, other);
    }
  }

  /**
   * An action was agreed, with an agency and a deadline.
   *
   * @param action its id within the case
   * @param step the step it came from; empty if it came from no framework step
   * @param recommendation the recommendation it addresses
   * @param person the assignee; empty if the agency is to choose
   * @param by the deadline
   */
  @Stored("action-agreed")
  record ActionAgreed(
      String action,
      String review,
      Optional<String> step,
      Optional<String> recommendation,
      String agency,
      Optional<PersonId> person,
      LocalDate by,
      Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    /** The answer key for the action's description. */
    public static final String TEXT = "what-is-to-be-done";

    public ActionAgreed {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionAgreed(action, review, step, recommendation, agency, person, by, other);
    }
  }

  /** Progress on an action was reported. The answer describes what was done and its impact. */
  @Stored("action-reported")
  record ActionReported(String action, Progress progress, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    /** The answer key for the report's text. */
    public static final String TEXT = "what-was-done";

    /** The reported status. */
    public enum Progress {
      UNDER_WAY,
      DONE,
      CANNOT
    }

    public ActionReported {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionReported(action, progress, other);
    }
  }

  /** An action's agency, assignee or deadline was changed to these values. */
  @Stored("action-changed")
  record ActionChanged(
      String action,
      String agency,
      Optional<PersonId> person,
      LocalDate by,
      Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    public ActionChanged {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionChanged(action, agency, person, by, other);
    }
  }

  /** The report on an action was accepted, or the action was reopened. */
  @Stored("action-answered")
  record ActionAnswered(String action, boolean accepted, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    public ActionAnswered {
      answers = Map.copyOf(answers);
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new ActionAnswered(action, accepted, other);
    }
  }

  /** The owners of these actions were sent a reminder. */
  @Stored("actions-reminded")
  record ActionsReminded(Set<String> actions) implements ActionPlanEvent {
    public ActionsReminded {
      actions = Set.copyOf(actions);
    }
  }
}
