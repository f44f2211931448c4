package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.domain.criteria.Facts;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.KnownEntry;

/**
 * The status of one step.
 *
 * @param waitsFor the reasons why it cannot start yet; empty unless it is waiting
 * @param outcome the id of its option, outcome or answer
 * @param sequence the sequence number of the entry that met it
 * @param met when it was met
 * @param planned its latest planned date
 * @param byAgency each agency's answer if agencies answer individually, as an empty string if
 *     withheld; a missing agency still owes one
 * @param escalation the level that a disagreement has reached or was settled at; empty if there is
 *     none
 * @param history the endorsement history
 * @param overtaken whether a decision closed it as no longer needed; its state is then {@code
 *     NOT_ASKED}, but it may still be recorded
 */
public record StepStatus(
    Step step,
    State state,
    List<Reason> waitsFor,
    List<StepDeadline> due,
    Optional<String> outcome,
    Optional<String> outcomeLabel,
    Optional<Long> sequence,
    Optional<EventTime> met,
    Optional<EventTime> planned,
    Map<String, String> byAgency,
    Optional<EscalationPosition> escalation,
    EndorsementHistory history,
    boolean overtaken) {
  public StepStatus {
    waitsFor = LazyList.orCopy(waitsFor);
    due = List.copyOf(due);
    byAgency = Map.copyOf(byAgency);
  }

  /** Creates the status of a step that no decision has overtaken. */
  public StepStatus(
      Step step,
      State state,
      List<Reason> waitsFor,
      List<StepDeadline> due,
      Optional<String> outcome,
      Optional<String> outcomeLabel,
      Optional<Long> sequence,
      Optional<EventTime> met,
      Optional<EventTime> planned,
      Map<String, String> byAgency,
      Optional<EscalationPosition> ladder,
      EndorsementHistory history) {
    this(
        step,
        state,
        waitsFor,
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        byAgency,
        ladder,
        history,
        false);
  }

  /** Returns a copy that is closed as no longer needed, keeping its deadlines and answers. */
  public StepStatus asOvertaken(Reason reason) {
    return new StepStatus(
        step,
        State.NOT_ASKED,
        List.of(reason),
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        byAgency,
        escalation,
        history,
        true);
  }

  /** Creates the status of a step that has not been done. */
  static StepStatus withoutDetails(Step step, State state, List<Reason> waits) {
    return new StepStatus(
        step,
        state,
        waits,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        EndorsementHistory.none());
  }

  /** Creates the status of a decision in disagreement. */
  static StepStatus escalated(Step step, Optional<EscalationPosition> ladder) {
    return new StepStatus(
        step,
        State.WITH_LADDER,
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        ladder,
        EndorsementHistory.none());
  }

  /** Creates the status of a step met by an entry, with the outcome's id and label. */
  static StepStatus met(Step step, KnownEntry by, String outcome, String label) {
    return new StepStatus(
        step,
        State.MET,
        List.of(),
        List.of(),
        Optional.of(outcome),
        Optional.of(label),
        Optional.of(by.sequence()),
        Optional.of(by.happened()),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        EndorsementHistory.none());
  }

  /** Creates the status of a step with a deemed answer. */
  static StepStatus deemed(Step step, DeemedAnswer silent, String label, int sentBack) {
    return new StepStatus(
        step,
        State.MET,
        List.of(),
        List.of(),
        Optional.of(silent.outcome()),
        Optional.of(label),
        Optional.empty(),
        Optional.of(silent.when()),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        new EndorsementHistory(sentBack, Optional.of(silent)));
  }

  StepStatus answering(int sentBack) {
    return new StepStatus(
        step,
        state,
        waitsFor,
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        byAgency,
        escalation,
        new EndorsementHistory(sentBack, history.silence()));
  }

  /** Returns a copy in which an endorser's answer has replaced the decision. */
  StepStatus replaced(String option, String label, EventTime since) {
    return new StepStatus(
        step,
        state,
        waitsFor,
        due,
        Optional.of(option),
        Optional.of(label),
        sequence,
        met,
        planned,
        byAgency,
        escalation,
        new EndorsementHistory(0, Optional.empty(), Optional.of(since)));
  }

  /**
   * Returns when the current outcome took effect, which is what later deadlines count from. The
   * decision's own lateness depends on when it was first made.
   */
  Optional<EventTime> since() {
    return history.instead().or(() -> met);
  }

  /** Returns whether the step is met or not required. */
  public boolean isDone() {
    return state == State.MET || state == State.NOT_ASKED;
  }

  /** Returns the current escalation level's deadline, if it has a limit. */
  public Optional<StepDeadline> escalationDeadline() {
    return escalation.flatMap(
        position ->
            due.stream().filter(d -> d.anchorSequence() == position.sequence()).findFirst());
  }

  /** Returns the level that a disagreement has reached or was settled at. */
  public Optional<EscalationPosition> escalationPosition() {
    return escalation;
  }

  /**
   * Returns who currently takes the step: the escalation level that holds or settled a
   * disagreement, otherwise its owner. Empty if that level's owner is unknown.
   */
  public Optional<Owner> takenBy(Facts facts) {
    return state == State.WITH_LADDER || escalation.isPresent()
        ? escalationPosition().flatMap(position -> position.settles(facts))
        : Optional.of(step.owner());
  }

  StepStatus withEscalation(Optional<EscalationPosition> escalationPosition) {
    return new StepStatus(
        step,
        state,
        waitsFor,
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        byAgency,
        escalationPosition,
        history,
        overtaken);
  }

  /** Returns a copy with further reasons to wait. */
  StepStatus waitingFor(List<Reason> more) {
    if (more.isEmpty()) {
      return this;
    }
    List<Reason> all = new ArrayList<>(waitsFor);
    all.addAll(more);
    return new StepStatus(
        step,
        state == State.OPEN ? State.WAITS : state,
        all,
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        byAgency,
        escalation,
        history,
        overtaken);
  }

  StepStatus withDeadlines(List<StepDeadline> stepDeadlines) {
    return new StepStatus(
        step,
        state,
        waitsFor,
        stepDeadlines,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        byAgency,
        escalation,
        history,
        overtaken);
  }

  StepStatus metAt(EventTime when) {
    return new StepStatus(
        step,
        state,
        waitsFor,
        due,
        outcome,
        outcomeLabel,
        sequence,
        Optional.of(when),
        planned,
        byAgency,
        escalation,
        history,
        overtaken);
  }

  StepStatus plannedFor(Optional<EventTime> day) {
    return new StepStatus(
        step,
        state,
        waitsFor,
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        day,
        byAgency,
        escalation,
        history,
        overtaken);
  }

  StepStatus withState(State other) {
    return new StepStatus(
        step,
        other,
        waitsFor,
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        byAgency,
        escalation,
        history,
        overtaken);
  }

  StepStatus answeredBy(Map<String, String> agencies) {
    return new StepStatus(
        step,
        state,
        waitsFor,
        due,
        outcome,
        outcomeLabel,
        sequence,
        met,
        planned,
        agencies,
        escalation,
        history,
        overtaken);
  }

  /**
   * Returns a copy with the answers of other agencies redacted. The fact that they answered remains
   * visible.
   *
   * @param whole whether to redact the step's outcome too
   */
  public StepStatus withholding(Set<String> own, boolean whole) {
    Map<String, String> left = new HashMap<>(byAgency);
    left.replaceAll((agency, answer) -> own.contains(agency) ? answer : "");
    return new StepStatus(
        step,
        state,
        waitsFor,
        due,
        whole ? Optional.empty() : outcome,
        whole ? Optional.empty() : outcomeLabel,
        sequence,
        met,
        planned,
        left,
        escalation,
        history,
        overtaken);
  }

  /** Returns a copy with only one agency's deadlines, for a step that agencies owe individually. */
  public StepStatus owedBy(Optional<String> agency) {
    return agency
        .map(
            a ->
                withDeadlines(
                    due.stream().filter(d -> d.responsibleParty().equals("agency:" + a)).toList()))
        .orElse(this);
  }

  /** Returns the ids of the agencies that are asked or have answered. */
  public Set<String> agencies() {
    Set<String> agencies = new TreeSet<>(byAgency().keySet());
    due.stream().flatMap(deadline -> deadline.agency().stream()).forEach(agencies::add);
    return agencies;
  }

  /** The state of a step. */
  public enum State {
    /** Waiting for a prerequisite. */
    WAITS,
    /** Can be done now. */
    OPEN,
    /** Completed. */
    MET,
    /** Not required in this case. */
    NOT_ASKED,
    /** Decided, then sent back by an endorser. */
    RETURNED,
    /** In disagreement, and on the escalation path. */
    WITH_LADDER
  }
}
