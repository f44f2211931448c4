package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.BlackoutDays;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/**
 * A deadline: who owes a step, by when, and counted from what.
 *
 * @param message a full description, even if there is no date
 * @param met when it was met; empty until then
 */
public record StepDeadline(
    Requirement requirement,
    Party party,
    Basis basis,
    Optional<Instant> dueBefore,
    String message,
    State state,
    Optional<EventTime> met) {

  /** The refusal of a request that gives no date, once the policy's has passed. */
  public static final Reason DUE_DATE_NEEDED =
      Reason.input(
          "dueBy", "The policy’s due date has passed. Enter the date when the returns are due.");

  /** In a message, separates an extension from the deadline that it replaced. */
  static final String ORIGINAL = ". Original deadline: ";

  private static final String MOVED =
      ", when the case moved to this version of the policy. It would otherwise be ";

  /** The step that is due, and the rule that sets its time limit or target. */
  public record Requirement(
      String review, String step, String stepName, Rule rule, boolean target) {}

  /**
   * The responsible party; the individual agency if each involved agency owes the step.
   *
   * @param unassignedReason a message if no one holds the responsible role; otherwise empty
   */
  public record Party(String code, String name, Optional<String> unassignedReason) {
    public static Party of(String code, String name) {
      return new Party(code, name, Optional.empty());
    }
  }

  /**
   * How the due time was reached.
   *
   * @param calculation empty if its anchor has not occurred or no limit is set
   * @param opens the start of the window, before which it is too early
   * @param openingWaived whether the step can be done before that start after all
   * @param anchorSequence the sequence number of the entry it counts from, or 0; with the due time
   *     it identifies the occurrence
   * @param extendedFrom the due date before any extension
   * @param requested the day on which its agency was asked, by {@link RequestTimes}; empty if it
   *     has yet to be, or this is not one agency's deadline
   * @param missed the first date that an agency missed before it was given more time
   * @param first the date that it had before a send-back or a move to another version changed it
   * @param relaxed whether only a move to another version has made it later than its first date
   * @param blackoutDays the blackout days
   * @param clocks the running clocks of a limit that is the earliest of several; otherwise empty
   * @param shared empty unless it is a return for which the policy gives every agency one date
   */
  public record Basis(
      Optional<DeadlineCalculation> calculation,
      Optional<DeadlineCalculation> opens,
      boolean openingWaived,
      long anchorSequence,
      Optional<LocalDate> extendedFrom,
      Optional<LocalDate> requested,
      Optional<LocalDate> missed,
      Optional<LocalDate> first,
      boolean relaxed,
      Optional<BlackoutDays> blackoutDays,
      List<Clock> clocks,
      Optional<SharedDate> shared) {
    public Basis {
      clocks = List.copyOf(clocks);
    }

    /** Creates a basis with no window, extension or blackout. */
    public static Basis of(Optional<DeadlineCalculation> calculation, long anchorSequence) {
      return new Basis(
          calculation,
          Optional.empty(),
          false,
          anchorSequence,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          List.of(),
          Optional.empty());
    }

    private Basis withoutClocks() {
      return new Basis(
          calculation,
          opens,
          openingWaived,
          anchorSequence,
          extendedFrom,
          requested,
          missed,
          first,
          relaxed,
          blackoutDays,
          List.of(),
          shared);
    }

    private Basis withShared(Optional<SharedDate> other) {
      return new Basis(
          calculation,
          opens,
          openingWaived,
          anchorSequence,
          extendedFrom,
          requested,
          missed,
          first,
          relaxed,
          blackoutDays,
          clocks,
          other);
    }

    private Basis withExtendedFrom(LocalDate original) {
      return new Basis(
          calculation,
          opens,
          openingWaived,
          anchorSequence,
          Optional.of(original),
          requested,
          missed,
          first,
          relaxed,
          blackoutDays,
          clocks,
          shared);
    }

    private Basis withHistory(
        Optional<LocalDate> firstRequested,
        Optional<LocalDate> firstMissed,
        Optional<LocalDate> firstDue,
        boolean isRelaxed) {
      return new Basis(
          calculation,
          opens,
          openingWaived,
          anchorSequence,
          extendedFrom,
          firstRequested,
          firstMissed,
          firstDue,
          isRelaxed,
          blackoutDays,
          clocks,
          shared);
    }
  }

  /**
   * The date, with any extension, that binds each agency that has none of its own.
   *
   * @param needsOwnDate whether this agency's date passed before it was first asked
   */
  public record SharedDate(Instant dueBefore, boolean needsOwnDate) {}

  /** One of several clocks of a limit, and the deadline that it gives on its own. */
  public record Clock(DeadlineAnchor anchor, DeadlineCalculation closes) {}

  /** Orders by due time, with undated deadlines last. */
  public static final Comparator<StepDeadline> SOONEST =
      Comparator.comparing(d -> d.dueBefore().orElse(Instant.MAX));

  /** The state of a deadline. */
  public enum State {
    /** Its anchor event has not occurred. */
    NOT_YET_RUNNING,
    OPEN,
    OVERDUE,
    MET,
    MET_LATE,
    /** It passed and is no longer owed: a recurring duty, or one overtaken by a decision. */
    MISSED,
    /** Its step was never started and is no longer required. */
    NO_LONGER_ASKED
  }

  public String review() {
    return requirement.review();
  }

  public String step() {
    return requirement.step();
  }

  public String stepName() {
    return requirement.stepName();
  }

  public Rule rule() {
    return requirement.rule();
  }

  public boolean target() {
    return requirement.target();
  }

  public String responsibleParty() {
    return party.code();
  }

  public String responsiblePartyName() {
    return party.name();
  }

  public Optional<String> unassignedReason() {
    return party.unassignedReason();
  }

  public Optional<DeadlineCalculation> calculation() {
    return basis.calculation();
  }

  /** Returns the time before which the step is too early. */
  public Optional<DeadlineCalculation> opens() {
    return basis.openingWaived() ? Optional.empty() : basis.opens();
  }

  /** Returns the start of a window that {@link EarliestDates} has waived. */
  public Optional<DeadlineCalculation> waivedOpening() {
    return basis.openingWaived() ? basis.opens() : Optional.empty();
  }

  StepDeadline withOpeningWaived(String reason) {
    Basis waived =
        new Basis(
            calculation(),
            basis.opens(),
            true,
            anchorSequence(),
            extendedFrom(),
            basis.requested(),
            basis.missed(),
            basis.first(),
            basis.relaxed(),
            blackoutDays(),
            clocks(),
            basis.shared());
    return new StepDeadline(requirement, party, waived, dueBefore, message, state, met)
        .withRemark(reason);
  }

  StepDeadline withRemark(String remark) {
    return new StepDeadline(
        requirement, party, basis, dueBefore, message + " " + remark, state, met);
  }

  public long anchorSequence() {
    return basis.anchorSequence();
  }

  public Optional<LocalDate> extendedFrom() {
    return basis.extendedFrom();
  }

  /** Says that an agency was given more time only after it had missed a date. */
  public static String missedText(LocalDate missed) {
    return "A return due on "
        + LondonTime.format(missed)
        + " was already late when more time was given.";
  }

  public Optional<BlackoutDays> blackoutDays() {
    return basis.blackoutDays();
  }

  public List<Clock> clocks() {
    return basis.clocks();
  }

  /** The agency that owes it, where each agency answers separately. */
  public Optional<String> agency() {
    return agencyOf(responsibleParty());
  }

  /** Returns the agency that an owner's code stands for, if it is one. */
  public static Optional<String> agencyOf(String code) {
    return code.startsWith("agency:")
        ? Optional.of(code.substring("agency:".length()))
        : Optional.empty();
  }

  /** Returns whether it is still owed. */
  public boolean isOpen() {
    return state == State.OPEN || state == State.OVERDUE || state == State.NOT_YET_RUNNING;
  }

  /**
   * Returns a copy for a step that a decision has overtaken. A deadline that had passed by then
   * still counts as missed.
   */
  StepDeadline overtakenAt(EventTime decided) {
    if (!isOpen()) {
      return this;
    }
    boolean missed =
        !target() && dueBefore.filter(end -> !decided.start().isBefore(end)).isPresent();
    return new StepDeadline(
        requirement,
        Party.of(party.code(), party.name()),
        basis
            .withoutClocks()
            .withHistory(
                basis.requested(),
                basis.missed().filter(decided.day()::isAfter),
                basis.first(),
                basis.relaxed()),
        dueBefore,
        message,
        missed ? State.MISSED : State.NO_LONGER_ASKED,
        Optional.empty());
  }

  /** Returns it as missed if it had passed when its return was closed, and otherwise empty. */
  Optional<StepDeadline> missedBy(EventTime closed) {
    return dueBefore
        .filter(end -> !target() && !closed.start().isBefore(end))
        .map(
            end ->
                new StepDeadline(
                    requirement,
                    party,
                    basis.withoutClocks(),
                    dueBefore,
                    message,
                    State.MISSED,
                    Optional.empty()));
  }

  /** Returns it as met late if it had passed when the work was done, and otherwise empty. */
  Optional<StepDeadline> metLateAt(EventTime done) {
    return missedBy(done)
        .map(
            missed ->
                new StepDeadline(
                    requirement,
                    party,
                    missed.basis,
                    dueBefore,
                    message,
                    State.MET_LATE,
                    Optional.of(done)));
  }

  /** Returns whether it is binding, and was met late or missed. */
  public boolean wasLate() {
    return !target() && (state == State.MET_LATE || state == State.MISSED);
  }

  /** Whether it is the same deadline as another, or the one that all the agencies shared. */
  public boolean covers(StepDeadline other) {
    return step().equals(other.step()) && sharesDateWith(other);
  }

  /** The same as {@link #covers}, for work that may have moved to another step. */
  public boolean sharesDateWith(StepDeadline other) {
    return target() == other.target()
        && dueBefore.equals(other.dueBefore)
        && (agency().isEmpty() || agency().equals(other.agency()));
  }

  /** Returns a copy that is due earlier than calculated, because another step waits for it. */
  StepDeadline cappedAt(Instant end, String waiting, Instant now) {
    return broughtForward(
        end, "“" + waiting + "” waits for it and non-working days do not move that deadline", now);
  }

  /** Returns a copy that is due earlier than calculated, for a reason that follows "because". */
  public StepDeadline broughtForward(Instant end, String because, Instant now) {
    State capped = state;
    if (state == State.OPEN && DueDates.hasPassed(end, now)) {
      capped = State.OVERDUE;
    } else if (state == State.MET && met.filter(when -> !when.start().isBefore(end)).isPresent()) {
      capped = State.MET_LATE;
    }
    String why =
        LondonTime.format(LondonTime.dayOf(end.minusNanos(1000)))
            + ", because "
            + because
            + ". It would otherwise be "
            + message;
    return new StepDeadline(requirement, party, basis, Optional.of(end), why, capped, met);
  }

  /** Returns the later deadline that it would have if it had not been brought forward. */
  public Optional<DeadlineCalculation> uncapped() {
    return calculation()
        .filter(
            own ->
                extendedFrom().isEmpty()
                    && dueBefore.filter(own.tooLateFrom()::isAfter).isPresent());
  }

  /** Returns the policy's date, which a late referral may have brought forward. */
  public Optional<LocalDate> policyDay() {
    return uncapped()
        .filter(own -> dueBefore.orElseThrow().isBefore(ClosureCap.withoutClosures(own)))
        .map(DeadlineCalculation::day)
        .or(this::day);
  }

  /** Returns the date that the work was first given, or its present one if that is earlier. */
  public Optional<LocalDate> firstDay() {
    return Stream.of(basis.first(), basis.missed(), extendedFrom(), day())
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns a copy that remembers the first date of the deadline that it replaces, and any miss.
   */
  StepDeadline succeeding(StepDeadline was) {
    return succeeding(was, was.basis.relaxed() && dueBefore.equals(was.dueBefore));
  }

  private StepDeadline succeeding(StepDeadline was, boolean byPolicy) {

    Optional<LocalDate> first =
        was.firstDay().filter(day -> firstDay().map(day::isBefore).orElse(true)).or(basis::first);
    boolean givenTimeLate =
        was.state == State.OVERDUE && agency().isPresent() && SOONEST.compare(this, was) > 0;
    Optional<LocalDate> missed =
        was.basis.missed().or(() -> givenTimeLate ? was.day() : basis.missed());
    Optional<LocalDate> requested = was.basis.requested().or(basis::requested);
    boolean relaxed =
        byPolicy
            && extendedFrom().isEmpty()
            && missed.isEmpty()
            && first.flatMap(earlier -> day().filter(earlier::isBefore)).isPresent();
    return new StepDeadline(
        requirement,
        party,
        basis.withHistory(requested, missed, first, relaxed),
        dueBefore,
        message,
        state,
        met);
  }

  /** The same as {@link #succeeding}, where another version of the policy has set its date. */
  StepDeadline redatedFrom(StepDeadline was) {
    boolean outlastsExtension =
        was.extendedFrom().isPresent()
            && extendedFrom().isEmpty()
            && day().isPresent()
            && SOONEST.compare(this, was) > 0;
    if (outlastsExtension) {
      String granted = LondonTime.format(was.day().orElseThrow());
      return succeeding(was, was.basis.relaxed() || was.firstDay().equals(was.extendedFrom()))
          .withRemark("Before the policy changed, it had been extended to " + granted + ".");
    }
    return succeeding(was, was.basis.relaxed() || was.firstDay().equals(was.day()));
  }

  /** Returns an extended deadline whose original is the one that applied under another. */
  StepDeadline withOriginalOf(StepDeadline applied) {
    Optional<LocalDate> original = applied.extendedFrom().or(applied::day);
    int at = message.indexOf(ORIGINAL);
    if (at < 0 || original.isEmpty() || original.equals(extendedFrom())) {
      return this;
    }
    int from = applied.extendedFrom().isPresent() ? applied.message.indexOf(ORIGINAL) : -1;
    String why = from < 0 ? ORIGINAL + applied.message : applied.message.substring(from);
    String missed =
        basis
            .missed()
            .filter(day -> applied.basis.missed().isEmpty())
            .map(day -> " " + missedText(day))
            .orElse("");
    return new StepDeadline(
        requirement,
        party,
        basis.withExtendedFrom(original.get()),
        dueBefore,
        message.substring(0, at) + why + missed,
        state,
        met);
  }

  /** Returns an extended deadline whose original had passed when its case moved on this day. */
  StepDeadline withOriginalOnMove(LocalDate day) {
    String why = ORIGINAL + LondonTime.format(day) + MOVED;
    return new StepDeadline(
        requirement,
        party,
        basis.withExtendedFrom(day),
        dueBefore,
        message.replaceFirst(Pattern.quote(ORIGINAL), why),
        state,
        met);
  }

  /** Returns a deadline that keeps its date, although the work was counted afresh as another. */
  StepDeadline continuedAs(StepDeadline next, Instant now) {
    boolean inTime = target() || dueBefore.filter(end -> !DueDates.hasPassed(end, now)).isPresent();
    State continued = next.met.map(this::verdict).orElse(inTime ? State.OPEN : State.OVERDUE);
    return new StepDeadline(
        requirement,
        next.party,
        basis.withShared(next.basis.shared()),
        dueBefore,
        message,
        continued,
        next.met);
  }

  /** Returns a deadline that had passed, as far as the one that succeeds it has been dealt with. */
  StepDeadline inPlaceOf(StepDeadline next) {
    State late = next.met.map(this::verdict).orElse(next.isOpen() ? State.OVERDUE : State.MISSED);
    return new StepDeadline(
        requirement,
        next.party,
        basis.withShared(next.basis.shared()),
        dueBefore,
        message,
        late,
        next.met);
  }

  /**
   * Returns a copy that is due on the day when its case came under a limit that had already passed.
   */
  StepDeadline postponedTo(LocalDate day, Instant now) {
    Instant end = new OnDate(day.plusDays(1)).start();
    String why = LondonTime.format(day) + MOVED + message;
    StepDeadline postponed =
        new StepDeadline(requirement, party, basis, Optional.of(end), why, state, met);
    State open = DueDates.hasPassed(end, now) ? State.OVERDUE : State.OPEN;
    return new StepDeadline(
        requirement,
        party,
        basis,
        Optional.of(end),
        why,
        met.map(postponed::verdict).orElse(isOpen() ? open : State.NO_LONGER_ASKED),
        met);
  }

  /** Returns whether its date passed before its agency was first asked, and it has no other. */
  public boolean needsOwnDate() {
    return isOpen() && basis.shared().filter(SharedDate::needsOwnDate).isPresent();
  }

  StepDeadline sharing(SharedDate date) {
    return new StepDeadline(
        requirement, party, basis.withShared(Optional.of(date)), dueBefore, message, state, met);
  }

  /** Returns a copy with no date, for an agency that was asked only after the date had passed. */
  StepDeadline withoutDateBeforeRequest() {
    Basis undated =
        new Basis(
            Optional.empty(),
            basis.opens(),
            basis.openingWaived(),
            anchorSequence(),
            Optional.empty(),
            basis.requested(),
            basis.missed(),
            basis.first(),
            basis.relaxed(),
            blackoutDays(),
            List.of(),
            basis.shared());
    String why =
        "The due date of "
            + LondonTime.format(day().orElseThrow())
            + " had passed before this agency was asked. It has no due date until it is given one.";
    return new StepDeadline(requirement, party, undated, Optional.empty(), why, State.OPEN, met);
  }

  private State verdict(EventTime when) {
    return when.start().isBefore(dueBefore.orElseThrow()) ? State.MET : State.MET_LATE;
  }

  /** Returns a copy that notes if the responsible role is vacant. */
  StepDeadline owedBy(OwnerVacancyCheck vacancies) {
    if (!isOpen()) {
      return this;
    }
    Party checked = new Party(party.code(), party.name(), vacancies.vacancyMessage(party.code()));
    return new StepDeadline(requirement, checked, basis, dueBefore, message, state, met);
  }

  /** Describes how late it was met, or is now, in the unit of its limit. Empty if it is on time. */
  public Optional<String> late(Instant now) {
    return switch (state) {
      case MET_LATE -> met.flatMap(this::lateAt);
      case OVERDUE -> lateAt(new AtInstant(now));
      default -> Optional.empty();
    };
  }

  /**
   * Describes how late it would be at this time, in the unit of its limit, such as "1 working day".
   */
  public Optional<String> lateAt(EventTime when) {
    return dueBefore.flatMap(
        before ->
            calculation()
                .flatMap(
                    deadlineCalculation ->
                        new Lateness(
                                unit(deadlineCalculation), before, deadlineCalculation.calendar())
                            .at(when)));
  }

  /** Extensions run to the end of a day, so an extended limit no longer counts in hours. */
  private Optional<Limit> unit(DeadlineCalculation deadlineCalculation) {
    return Optional.of(deadlineCalculation.limit())
        .filter(limit -> !limit.endsAtExactTime() || extendedFrom().isEmpty());
  }

  /** Returns why the due date is not a working day, or empty if it is one. */
  public Optional<String> closed() {
    return day().flatMap(day -> calculation().flatMap(r -> r.calendar().closed(day)));
  }

  /** Returns the full description, adding that a counted due date is not a working day. */
  public String messageWithClosure() {
    return message
        + day().flatMap(day -> calculation().map(r -> r.calendar().closedNotice(day))).orElse("");
  }

  /** Returns the last day on which it is on time. */
  public Optional<LocalDate> day() {
    return dueBefore.map(before -> LondonTime.dayOf(before.minusNanos(1000)));
  }
}
