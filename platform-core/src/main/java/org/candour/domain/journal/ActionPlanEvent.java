package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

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

    /** The answer key for how practice should change. */
    public static final String HOW = "how-it-should-change";

    /** The answer key that marks one that was adopted by signing off the report that lists it. */
    public static final String FROM_REPORT = "from-signed-report";

    public Recommended {
      answers = Map.copyOf(answers);
    }

    public boolean comesFromReport() {
      return answers.containsKey(FROM_REPORT);
    }
  }

  /**
   * An action was agreed, with an agency and a deadline.
   *
   * @param action its id within the case
   * @param step the step it came from; empty if it came from no framework step
   * @param recommendation the recommendation it addresses
   * @param person the assignee; empty if the agency is to choose
   * @param dueOn the deadline
   */
  @Stored("action-agreed")
  record ActionAgreed(
      String action,
      String review,
      Optional<String> step,
      Optional<String> recommendation,
      String agency,
      Optional<PersonId> person,
      @Stored("by") LocalDate dueOn,
      Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    /** The answer key for the action's description. */
    public static final String TEXT = "what-is-to-be-done";

    /** The answer key for how the action's success will be measured. */
    public static final String MEASURE = "measure-of-success";

    /** The answer key for the action's type, if the framework has types. */
    public static final String TYPE = "type-of-action";

    /** The answer key that marks an action from an imported plan, which may already be overdue. */
    public static final String IMPORTED = "from-imported-plan";

    /** The answer key for the owners of an imported action whose agency is empty. */
    public static final String OWNERS = "owners-in-plan";

    public ActionAgreed {
      answers = Map.copyOf(answers);
    }
  }

  /** Progress on an action was reported. The answer describes what was done and its impact. */
  @Stored("action-reported")
  record ActionReported(String action, Progress progress, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    /** The answer key for the report's text. */
    public static final String TEXT = "what-was-done";

    /** The answer key for the day on which an imported action was done, which may be unknown. */
    public static final String DONE_ON = "done-before-import";

    /** The reported status. */
    public enum Progress {
      /** The owner accepts the action. Its state does not change. */
      COMMITTED,
      UNDER_WAY,
      DONE,
      CANNOT
    }

    public ActionReported {
      answers = Map.copyOf(answers);
    }

    /** Returns the day that an imported plan gave for the work, or else the given day. */
    public Optional<LocalDate> doneOn(LocalDate recorded) {
      Value given = answers.get(DONE_ON);
      return given == null ? Optional.of(recorded) : given.open().moment().map(EventTime::day);
    }
  }

  /** An action's agency, assignee or deadline was changed to these values. */
  @Stored("action-changed")
  record ActionChanged(
      String action,
      String agency,
      Optional<PersonId> person,
      @Stored("by") LocalDate dueOn,
      Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    /** The answer key for the reason. */
    public static final String REASON = "reason";

    public ActionChanged {
      answers = Map.copyOf(answers);
    }
  }

  /** An action's owner asked for a later due date. An {@link ActionChanged} agrees to it. */
  @Stored("action-time-requested")
  record ActionTimeRequested(String action, LocalDate until, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    public ActionTimeRequested {
      answers = Map.copyOf(answers);
    }
  }

  /** The business unit declined the latest request for a later due date. */
  @Stored("action-time-declined")
  record ActionTimeDeclined(String action, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    public ActionTimeDeclined {
      answers = Map.copyOf(answers);
    }
  }

  /** The report on an action was accepted, or the action was reopened. */
  @Stored("action-answered")
  record ActionAnswered(String action, boolean accepted, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    public ActionAnswered {
      answers = Map.copyOf(answers);
    }
  }

  /** The owners of these actions were sent a reminder. */
  @Stored("actions-reminded")
  record ActionsReminded(Set<String> actions) implements ActionPlanEvent {
    public ActionsReminded {
      actions = Set.copyOf(actions);
    }
  }

  /**
   * The partnership responded to a recommendation. The latest response applies.
   *
   * @param supersededBy the recommendation that replaces it, if it is one of this case's
   */
  @Stored("recommendation-answered")
  record RecommendationAnswered(
      String recommendation,
      Response response,
      Optional<String> supersededBy,
      Map<String, Value> answers)
      implements ActionPlanEvent {
    /** The answer key for the reason. */
    public static final String REASON = "reason";

    /** The answer key that marks a replacement as the same recommendation in new words. */
    public static final String REWORDED = "replaced-by-new-words";

    /** The partnership's response. */
    public enum Response {
      ACCEPTED("Accepted"),
      NOT_ACCEPTED("Not accepted"),
      MET_ANOTHER_WAY("Met another way"),
      SUPERSEDED("Superseded");

      private final String label;

      Response(String label) {
        this.label = label;
      }

      public String label() {
        return label;
      }
    }

    public RecommendationAnswered {
      answers = Map.copyOf(answers);
    }

    /**
     * Whether it was recorded by signing off a report that corrects or drops the recommendation.
     */
    public boolean comesFromReport() {
      return answers.containsKey(Recommended.FROM_REPORT);
    }

    /** Returns the recommendation that says the same in new words, if that is what replaces it. */
    public Optional<String> rewordedAs() {
      return supersededBy.filter(id -> answers.containsKey(REWORDED));
    }
  }

  /** An action's measure of success was added or replaced. */
  @Stored("measure-set")
  record MeasureSet(String action, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    public MeasureSet {
      answers = Map.copyOf(answers);
    }
  }

  /** A date and a method were set for checking whether a completed action changed practice. */
  @Stored("impact-check-booked")
  record ImpactCheckBooked(String action, LocalDate on, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    /** The answer key for the method. */
    public static final String METHOD = "how-it-is-checked";

    public ImpactCheckBooked {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The impact of a completed action was checked.
   *
   * @param next when to check again, if it was too early to say
   */
  @Stored("impact-checked")
  record ImpactChecked(
      String action, Result result, Optional<LocalDate> next, Map<String, Value> answers)
      implements ActionPlanEvent, ActionEvent {
    /** The answer key for the evidence. */
    public static final String EVIDENCE = "what-the-check-found";

    /** Whether practice changed. */
    public enum Result {
      IMPROVED("Practice has improved"),
      UNCHANGED("Practice is unchanged"),
      TOO_EARLY("Too early to say");

      private final String label;

      Result(String label) {
        this.label = label;
      }

      public String label() {
        return label;
      }
    }

    public ImpactChecked {
      answers = Map.copyOf(answers);
    }
  }
}
