package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.KnownEntry;

/** The status of one step. */
public record StepStatus(
    Step step, Readiness readiness, Schedule schedule, Result result, Responses responses) {

  /**
   * Whether a step can be done.
   *
   * @param waitsFor the reasons why it cannot start yet; empty unless it is waiting
   * @param overtaken whether a decision was made without it. Its state is then {@code NOT_ASKED},
   *     though it may still be recorded, or {@code OPEN} if agencies still owe returns
   * @param skip present if the decision that closed it recorded it as {@link SkippedWork}
   */
  public record Readiness(
      State state, List<Reason> waitsFor, boolean overtaken, Optional<Skip> skip) {
    public Readiness {
      waitsFor = LazyList.orCopy(waitsFor);
    }

    public Readiness(State state, List<Reason> waitsFor, boolean overtaken) {
      this(state, waitsFor, overtaken, Optional.empty());
    }
  }

  /**
   * How a decision skipped a step.
   *
   * @param decision the sequence number of its entry
   * @param hasReason whether it says why the step was not needed, even if that has been erased
   */
  public record Skip(long decision, boolean hasReason) {
    public String label() {
      return hasReason ? "Not needed" : "Not done";
    }
  }

  /**
   * A step's deadlines and its latest planned date.
   *
   * @param subjects the member ids of those whom it is about, if it depends on the facts of a
   *     person and the case has several subjects, or it is the notice of a later death
   * @param deaths when each death that raised it became known, by member id
   * @param earlier for a notice that was owed again, those given before, oldest first
   * @param withdrawn when the publication that it made, or gives notice of, was taken down
   */
  public record Schedule(
      List<StepDeadline> due,
      Optional<EventTime> planned,
      List<String> subjects,
      Map<String, EventTime> deaths,
      List<StepStatus> earlier,
      Optional<EventTime> withdrawn) {
    static final Schedule NONE = new Schedule(List.of(), Optional.empty());

    public Schedule {
      due = List.copyOf(due);
      subjects = List.copyOf(subjects);
      deaths = Map.copyOf(deaths);
      // A reader may see the schedule without the results.
      earlier =
          earlier.isEmpty()
              ? List.of()
              : earlier.stream().map(notice -> notice.with(notice.result().hidden())).toList();
    }

    public Schedule(List<StepDeadline> due, Optional<EventTime> planned) {
      this(due, planned, List.of(), Map.of(), List.of(), Optional.empty());
    }
  }

  /**
   * How and when a step was met.
   *
   * @param outcome the id of its option, outcome or answer
   * @param sequence the sequence number of the entry that met it
   * @param fellShort whether a step for each person is finished without having taken place with
   *     them all
   * @param origin the earlier review's step that met it, without its outcome
   * @param firstMet when it first signed off a document that was then corrected and signed off
   *     again
   */
  public record Result(
      Optional<String> outcome,
      Optional<String> outcomeLabel,
      Optional<Long> sequence,
      Optional<EventTime> met,
      Provenance provenance,
      boolean fellShort,
      Optional<StepStatus> origin,
      Optional<EventTime> firstMet) {
    static final Result NONE = timeOnly(Optional.empty());

    public Result(
        Optional<String> outcome,
        Optional<String> outcomeLabel,
        Optional<Long> sequence,
        Optional<EventTime> met,
        Provenance provenance,
        boolean fellShort,
        Optional<StepStatus> origin) {
      this(outcome, outcomeLabel, sequence, met, provenance, fellShort, origin, Optional.empty());
    }

    public Result(
        Optional<String> outcome,
        Optional<String> outcomeLabel,
        Optional<Long> sequence,
        Optional<EventTime> met,
        Provenance provenance) {
      this(outcome, outcomeLabel, sequence, met, provenance, false, Optional.empty());
    }

    /** Creates a result that shows neither the outcome nor its entry. */
    public static Result timeOnly(Optional<EventTime> met) {
      return new Result(
          Optional.empty(), Optional.empty(), Optional.empty(), met, Provenance.IN_SERVICE);
    }

    private Result hidden() {
      return new Result(Optional.empty(), Optional.empty(), sequence, met, provenance);
    }

    Result labelled(String label) {
      return new Result(outcome, Optional.of(label), sequence, met, provenance, fellShort, origin);
    }

    public Result with(Provenance other) {
      return new Result(outcome, outcomeLabel, sequence, met, other, fellShort, origin, firstMet);
    }

    public Result withOrigin(Optional<StepStatus> other) {
      return new Result(
          outcome, outcomeLabel, sequence, met, provenance, fellShort, other, firstMet);
    }

    Result firstMetAt(EventTime when) {
      return new Result(
          outcome, outcomeLabel, sequence, met, provenance, fellShort, origin, Optional.of(when));
    }
  }

  /**
   * How agencies, decision makers and endorsers have responded to a step.
   *
   * @param byAgency each agency's answer if agencies answer individually, as an empty string if
   *     withheld; a missing agency still owes one
   * @param closed the agencies that have not answered and are no longer waited for
   * @param escalation the level that a disagreement has reached or was settled at; empty if there
   *     is none
   */
  public record Responses(
      Map<String, String> byAgency,
      Set<String> closed,
      Optional<EscalationPosition> escalation,
      EndorsementHistory history) {
    static final Responses NONE =
        new Responses(Map.of(), Set.of(), Optional.empty(), EndorsementHistory.NONE);

    public Responses {
      byAgency = Map.copyOf(byAgency);
      closed = Set.copyOf(closed);
    }
  }

  public State state() {
    return readiness.state();
  }

  public List<Reason> waitsFor() {
    return readiness.waitsFor();
  }

  /** Returns whether a decision closed it as no longer needed. */
  public boolean overtaken() {
    return readiness.overtaken() && state() == State.NOT_ASKED;
  }

  public Optional<Skip> skip() {
    return readiness.skip();
  }

  /** Returns whether a decision skipped it without giving a reason. */
  public boolean notDone() {
    return skip().filter(skip -> !skip.hasReason()).isPresent();
  }

  public StepStatus withSkip(Optional<Skip> skip) {
    return with(new Readiness(state(), waitsFor(), readiness.overtaken(), skip));
  }

  /** Returns whether returns are still owed although the review has gone on without them. */
  public boolean owedAfterDecision() {
    return readiness.overtaken() && state() == State.OPEN;
  }

  public List<StepDeadline> due() {
    return schedule.due();
  }

  public List<String> subjects() {
    return schedule.subjects();
  }

  /** Returns its deadlines, ignoring any second notice. */
  public List<StepDeadline> firstDue() {
    return firstOccurrence().due();
  }

  public StepStatus firstOccurrence() {
    return earlier().isEmpty() ? this : earlier().get(0);
  }

  public List<StepStatus> earlier() {
    return schedule.earlier();
  }

  /** Returns each earlier notice, then this status. */
  public Stream<StepStatus> occurrences() {
    return Stream.concat(earlier().stream(), Stream.of(this));
  }

  /** Returns when what it published was taken down, unless it has been published again. */
  public Optional<EventTime> publicationWithdrawn() {
    return schedule.withdrawn().filter(when -> PublicationRules.of(step).isPresent());
  }

  public Optional<EventTime> planned() {
    return schedule.planned();
  }

  public Optional<String> outcome() {
    return result.outcome();
  }

  public Optional<String> outcomeLabel() {
    return result.outcomeLabel();
  }

  /**
   * Returns the time that decides whether it was met late: that of the first of several sign-offs.
   */
  public Optional<EventTime> firstMet() {
    return result.firstMet().isPresent() ? result.firstMet() : met();
  }

  public boolean fellShort() {
    return result.fellShort();
  }

  /** Returns a copy of a met step that did not take place with everyone, and a label to say so. */
  StepStatus fallingShort(String label) {
    return with(
        new Result(
            outcome(),
            Optional.of(label),
            sequence(),
            met(),
            result.provenance(),
            true,
            result.origin()));
  }

  public Optional<Long> sequence() {
    return result.sequence();
  }

  public Optional<EventTime> met() {
    return result.met();
  }

  /** Whether it was done before the review was added to the service. */
  public boolean doneOutside() {
    return result.provenance() != Provenance.IN_SERVICE;
  }

  /** Whether it was done on an unknown day, of which {@link #met} is only the earliest possible. */
  public boolean undated() {
    return result.provenance() == Provenance.OUTSIDE_UNDATED;
  }

  /** Returns when it was met, if that is known. */
  public Optional<EventTime> knownDate() {
    return undated() ? Optional.empty() : met();
  }

  public Map<String, String> byAgency() {
    return responses.byAgency();
  }

  public Set<String> closed() {
    return responses.closed();
  }

  public Optional<EscalationPosition> escalation() {
    return responses.escalation();
  }

  public EndorsementHistory history() {
    return responses.history();
  }

  public StepStatus with(Readiness other) {
    return new StepStatus(step, other, schedule, result, responses);
  }

  public StepStatus with(Schedule other) {
    return new StepStatus(step, readiness, other, result, responses);
  }

  public StepStatus with(Result other) {
    return new StepStatus(step, readiness, schedule, other, responses);
  }

  private StepStatus with(Responses other) {
    return new StepStatus(step, readiness, schedule, result, other);
  }

  /** Returns a copy that is closed as no longer needed, keeping its deadlines and answers. */
  public StepStatus asOvertaken(Reason reason) {
    return with(new Readiness(State.NOT_ASKED, List.of(reason), true));
  }

  /** Returns a copy that stays open, but that no other step waits for. */
  public StepStatus asOwedAfterDecision() {
    return with(new Readiness(State.OPEN, List.of(), true));
  }

  /** Returns a copy in which these agencies are no longer waited for. */
  public StepStatus closedFor(Set<String> agencies) {
    return with(new Responses(byAgency(), agencies, escalation(), history()));
  }

  /** Creates the status of a step that has not been done. */
  public static StepStatus withoutDetails(Step step, State state, List<Reason> waits) {
    return new StepStatus(
        step, new Readiness(state, waits, false), Schedule.NONE, Result.NONE, Responses.NONE);
  }

  /** Creates the status of a decision in disagreement. */
  static StepStatus escalated(Step step, Optional<EscalationPosition> position) {
    return withoutDetails(step, State.WITH_LADDER, List.of()).withEscalation(position);
  }

  /** Creates the status of a step met by an entry, with the outcome's id and label. */
  public static StepStatus met(Step step, KnownEntry by, String outcome, String label) {
    Result result =
        new Result(
            Optional.of(outcome),
            Optional.of(label),
            Optional.of(by.sequence()),
            Optional.of(by.happened()),
            by.provenance());
    return withoutDetails(step, State.MET, List.of()).with(result);
  }

  /** Creates the status of a step with a deemed answer. */
  static StepStatus deemed(Step step, DeemedAnswer deemedAnswer, String label) {
    Result result =
        new Result(
            Optional.of(deemedAnswer.outcome()),
            Optional.of(label),
            Optional.empty(),
            Optional.of(deemedAnswer.when()),
            Provenance.IN_SERVICE);
    return withoutDetails(step, State.MET, List.of())
        .with(result)
        .withHistory(new EndorsementHistory(0, Optional.of(deemedAnswer), List.of()));
  }

  private StepStatus withHistory(EndorsementHistory history) {
    return with(new Responses(byAgency(), closed(), escalation(), history));
  }

  StepStatus answering(int sentBack) {
    return withHistory(new EndorsementHistory(sentBack, history().silence(), List.of()));
  }

  /** Returns a copy in which an endorser's answer has replaced the decision. */
  StepStatus replaced(DecisionOption option, StepStatus answer) {
    return withOutcome(Optional.of(option.id()), option.label())
        .withSubstitution(List.of(this, answer.withOutcome(answer.outcome(), option.label())));
  }

  private StepStatus withOutcome(Optional<String> id, String label) {
    return with(new Result(id, Optional.of(label), sequence(), met(), result.provenance()));
  }

  public StepStatus withSubstitution(List<StepStatus> decisions) {
    return withHistory(new EndorsementHistory(0, Optional.empty(), decisions));
  }

  /** Returns the endorsement that replaced this decision, labelled with the option it chose. */
  public Optional<StepStatus> replacement() {
    return history().substitution().stream().reduce((original, answer) -> answer);
  }

  /** Returns the step to which the current outcome is attributed. */
  public StepStatus inForce() {
    return replacement().orElse(this);
  }

  /** Returns the step that says who did it: an earlier review's, if it was carried from there. */
  public StepStatus original() {
    return result.origin().orElse(this);
  }

  /** Returns each outcome that the reader may know under the step that chose it, oldest first. */
  public Stream<StepStatus> attributed() {
    return replacement().isEmpty() ? Stream.of(this) : history().substitution().stream();
  }

  /** Returns the first of those outcomes, with this step's deadlines. */
  public StepStatus asMade() {
    return attributed().findFirst().orElseThrow().with(schedule);
  }

  /**
   * Returns when the current outcome took effect, which is what later deadlines count from. The
   * decision's own lateness depends on when it was first made.
   */
  Optional<EventTime> since() {
    return inForce().met();
  }

  /**
   * Whether a body's members respond to it individually. Escalation takes it out of their hands.
   */
  public boolean asksMembers() {
    return step.withoutMeeting() && state() != State.WITH_LADDER && escalation().isEmpty();
  }

  /** Returns whether the step is met or not required. */
  public boolean isDone() {
    return state() == State.MET || state() == State.NOT_ASKED;
  }

  /** Returns the current escalation level's deadline, if it has a limit. */
  public Optional<StepDeadline> escalationDeadline() {
    return escalation()
        .flatMap(
            position ->
                due().stream().filter(d -> d.anchorSequence() == position.sequence()).findFirst());
  }

  /** Returns the level that a disagreement has reached or was settled at. */
  public Optional<EscalationPosition> escalationPosition() {
    return escalation();
  }

  /**
   * Returns who currently takes the step: the escalation level that holds or settled a
   * disagreement, otherwise its owner. Empty if that level's owner is unknown.
   */
  public Optional<Owner> takenBy(Facts facts) {
    return state() == State.WITH_LADDER || escalation().isPresent()
        ? escalationPosition().flatMap(position -> position.settles(facts))
        : Optional.of(step.owner());
  }

  StepStatus withEscalation(Optional<EscalationPosition> escalationPosition) {
    return with(new Responses(byAgency(), closed(), escalationPosition, history()));
  }

  /** Returns a copy with further reasons to wait. */
  StepStatus waitingFor(List<Reason> more) {
    if (more.isEmpty()) {
      return this;
    }
    List<Reason> all = new ArrayList<>(waitsFor());
    all.addAll(more);
    return with(
        new Readiness(state() == State.OPEN ? State.WAITS : state(), all, readiness.overtaken()));
  }

  public StepStatus withDeadlines(List<StepDeadline> stepDeadlines) {
    return with(
        new Schedule(
            stepDeadlines,
            planned(),
            subjects(),
            schedule.deaths(),
            earlier(),
            schedule.withdrawn()));
  }

  StepStatus metAt(EventTime when) {
    return with(
        new Result(
            outcome(),
            outcomeLabel(),
            sequence(),
            Optional.of(when),
            result.provenance(),
            fellShort(),
            result.origin()));
  }

  StepStatus plannedFor(Optional<EventTime> day) {
    return with(
        new Schedule(due(), day, subjects(), schedule.deaths(), earlier(), schedule.withdrawn()));
  }

  StepStatus withState(State other) {
    return with(new Readiness(other, waitsFor(), readiness.overtaken()));
  }

  public StepStatus answeredBy(Map<String, String> agencies) {
    return with(new Responses(agencies, closed(), escalation(), history()));
  }

  /**
   * Returns a copy with the answers of other agencies redacted. The fact that they answered remains
   * visible.
   *
   * @param whole whether to redact the step's outcome too
   */
  public StepStatus withholding(Set<String> own, boolean whole) {
    Map<String, String> left = new HashMap<>(byAgency());
    left.replaceAll((agency, answer) -> own.contains(agency) ? answer : "");

    StepStatus unattributed = replacement().isPresent() ? withSubstitution(List.of()) : this;
    return (whole ? unattributed.with(result.hidden()) : this).answeredBy(left);
  }

  /** Returns a copy with only one agency's deadlines, for a step that agencies owe individually. */
  public StepStatus owedBy(Optional<String> agency) {
    return agency
        .map(
            a ->
                withDeadlines(
                    due().stream()
                        .filter(d -> d.responsibleParty().equals("agency:" + a))
                        .toList()))
        .orElse(this);
  }

  /** Returns the ids of the agencies that are asked or have answered. */
  public Set<String> agencies() {
    Set<String> agencies = new TreeSet<>(byAgency().keySet());
    agencies.addAll(closed());
    due().stream().flatMap(deadline -> deadline.agency().stream()).forEach(agencies::add);
    return agencies;
  }

  /** Returns the ids of the agencies that have neither answered nor had their return closed. */
  public Set<String> awaited() {
    Set<String> agencies = agencies();
    agencies.removeAll(byAgency().keySet());
    agencies.removeAll(closed());
    return agencies;
  }

  /** Returns the last date that its agencies share for their returns, if it has passed. */
  public Optional<LocalDate> passedDate(Instant now) {
    return due().stream()
        .flatMap(deadline -> deadline.basis().shared().stream())
        .map(StepDeadline.SharedDate::dueBefore)
        .max(Comparator.naturalOrder())
        .filter(end -> DueDates.hasPassed(end, now))
        .map(LondonTime::lastDay);
  }

  /** Returns the ids of the agencies whose every date passed before they were first asked. */
  public Set<String> needingOwnDate() {
    Set<String> agencies = new TreeSet<>();
    due().stream()
        .filter(StepDeadline::needsOwnDate)
        .flatMap(deadline -> deadline.agency().stream())
        .forEach(agencies::add);
    due().stream()
        .filter(
            deadline ->
                !deadline.target() && deadline.dueBefore().isPresent() && !deadline.needsOwnDate())
        .flatMap(deadline -> deadline.agency().stream())
        .forEach(agencies::remove);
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

  /** Returns who may extend one of its deadlines; empty if the policy does not say. */
  public List<Owner> extensionGrantors(StepDeadline deadline) {
    return step.limits().stream()
        .filter(limit -> limit.rule().id().equals(deadline.rule().id()))
        .flatMap(TimeLimit::grantors)
        .toList();
  }
}
