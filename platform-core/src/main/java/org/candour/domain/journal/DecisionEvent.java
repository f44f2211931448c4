package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.storage.Stored;

/** An event about a decision, its endorsement or a disagreement over it. */
public sealed interface DecisionEvent extends StepEvent {

  /** The answer key for the reasons of those who voted against a decision at a meeting. */
  String DISSENT = "dissent-reasons";

  /** Returns the ids of the steps that it closed before they were done. The engine adds them. */
  default List<String> skipped() {
    return List.of();
  }

  /**
   * A decision was made.
   *
   * @param sitting the sitting, if a body decided
   * @param adopts the sequence number of an earlier report without effect that this decision adopts
   * @param agreedBy the members in favour, if a body decided without a meeting
   */
  @Stored("decision-made")
  record DecisionMade(
      String review,
      String step,
      String option,
      Map<String, Value> answers,
      Optional<Sitting> sitting,
      Optional<Long> adopts,
      List<Attendee> agreedBy,
      List<String> skipped)
      implements DecisionEvent {
    public DecisionMade {
      answers = Map.copyOf(answers);
      agreedBy = agreedBy == null ? List.of() : List.copyOf(agreedBy);
      skipped = skipped == null ? List.of() : List.copyOf(skipped);
    }

    /** Creates a decision as it is proposed. The engine adds any members who agreed to it. */
    public DecisionMade(
        String review,
        String step,
        String option,
        Map<String, Value> answers,
        Optional<Sitting> sitting,
        Optional<Long> adopts) {
      this(review, step, option, answers, sitting, adopts, List.of(), List.of());
    }

    public DecisionMade withMembers(List<Attendee> members) {
      return new DecisionMade(review, step, option, answers, sitting, adopts, members, skipped);
    }

    public DecisionMade skipping(List<String> steps) {
      return new DecisionMade(review, step, option, answers, sitting, adopts, agreedBy, steps);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /**
   * An endorser responded: agreed, challenged, endorsed or accepted.
   *
   * @param sitting the sitting, if a body responded at a meeting
   */
  @Stored("endorsement-given")
  record EndorsementGiven(
      String review,
      String step,
      String outcome,
      Map<String, Value> answers,
      Optional<Sitting> sitting)
      implements DecisionEvent {
    public EndorsementGiven {
      answers = Map.copyOf(answers);
    }

    /** Creates an endorsement given outside a meeting. */
    public EndorsementGiven(
        String review, String step, String outcome, Map<String, Value> answers) {
      this(review, step, outcome, answers, Optional.empty());
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /** The decision makers disagree, so the question enters the escalation path. */
  @Stored("disagreement-raised")
  record DisagreementRaised(
      String review, String step, Map<String, Value> answers, Optional<Sitting> sitting)
      implements DecisionEvent {
    public DisagreementRaised {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /**
   * The question was escalated to the next level.
   *
   * @param level the level reached, starting at 1
   * @param sitting the sitting at which a body escalated it; empty if there was no meeting
   */
  @Stored("disagreement-escalated")
  record DisagreementEscalated(
      String review,
      String step,
      @Stored("rung") int level,
      Map<String, Value> answers,
      Optional<Sitting> sitting)
      implements DecisionEvent {
    public DisagreementEscalated {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /**
   * The current escalation level settled the question, and its option becomes the decision.
   *
   * @param sitting the sitting, if a body settled it; empty in entries written before bodies
   *     settled at meetings
   * @param adopts the sequence number of an earlier report without effect that this settlement
   *     adopts
   */
  @Stored("disagreement-settled")
  record DisagreementSettled(
      String review,
      String step,
      String option,
      Map<String, Value> answers,
      Optional<Sitting> sitting,
      Optional<Long> adopts,
      List<String> skipped)
      implements DecisionEvent {
    public DisagreementSettled {
      answers = Map.copyOf(answers);
      skipped = skipped == null ? List.of() : List.copyOf(skipped);
    }

    /** Creates a settlement as it is proposed. */
    public DisagreementSettled(
        String review,
        String step,
        String option,
        Map<String, Value> answers,
        Optional<Sitting> sitting,
        Optional<Long> adopts) {
      this(review, step, option, answers, sitting, adopts, List.of());
    }

    public DisagreementSettled skipping(List<String> steps) {
      return new DisagreementSettled(review, step, option, answers, sitting, adopts, steps);
    }

    @Override
    public Optional<Sitting> basedOnSitting() {
      return sitting;
    }
  }

  /** The attendance behind a decision in this case was corrected in the body's journal. */
  @Stored("attendance-corrected")
  record AttendanceCorrected(
      String review, String step, String body, String meeting, String item, Sitting sitting)
      implements DecisionEvent {}

  /**
   * One member approved a proposed act of their body. It takes effect once as many members have
   * approved as the body's rule requires.
   *
   * @param to the outcome, the option, or the rule of the deadline to extend
   * @param until the new deadline for an extension; otherwise empty
   */
  @Stored("agreed")
  record MemberAgreed(
      String review,
      String step,
      Act act,
      String to,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements DecisionEvent {
    /** The proposed act. */
    public enum Act {
      ENDORSE,
      EXTEND,
      SETTLE,
      DECIDE
    }

    public MemberAgreed {
      answers = Map.copyOf(answers);
    }

    /** Creates a member's approval of this endorsement. */
    public static MemberAgreed to(EndorsementGiven endorsementGiven) {
      return new MemberAgreed(
          endorsementGiven.review(),
          endorsementGiven.step(),
          Act.ENDORSE,
          endorsementGiven.outcome(),
          Optional.empty(),
          endorsementGiven.answers());
    }

    /** Creates a member's approval of this extension. */
    public static MemberAgreed to(DeadlineExtended extended) {
      return new MemberAgreed(
          extended.review(),
          extended.step(),
          Act.EXTEND,
          extended.rule(),
          Optional.of(extended.until()),
          extended.answers());
    }

    /** Creates a member's approval of this settlement. */
    public static MemberAgreed to(DisagreementSettled disagreementSettled) {
      return new MemberAgreed(
          disagreementSettled.review(),
          disagreementSettled.step(),
          Act.SETTLE,
          disagreementSettled.option(),
          Optional.empty(),
          disagreementSettled.answers());
    }

    /**
     * Returns the event to record once enough members have approved. Empty for a grant without a
     * date.
     */
    public Optional<JournalEvent> agreedEvent() {
      return switch (act) {
        case DECIDE ->
            Optional.of(
                new DecisionMade(review, step, to, answers, Optional.empty(), Optional.empty()));
        case ENDORSE -> Optional.of(new EndorsementGiven(review, step, to, answers));
        case EXTEND -> until.map(day -> new DeadlineExtended(review, step, to, day, answers));
        case SETTLE ->
            Optional.of(
                new DisagreementSettled(
                    review, step, to, answers, Optional.empty(), Optional.empty()));
      };
    }
  }
}
