package org.candour.engine.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Lateness;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;

/**
 * The day on which the national Panel may expect a report, if that is earlier than the local
 * deadline.
 *
 * <p>A policy can count its working days from the referral. The Panel may count its own from when
 * it was notified or, if it was not notified in time, from when the incident became known. A late
 * referral would hide the days between. Work is due, and is measured, by this date, unless the
 * policy's own deadline has been extended.
 *
 * @param due the national date
 * @param localDue the policy's date
 * @param start the day from which the national date is counted, as day 0
 */
public record NationalDeadline(
    LocalDate due, LocalDate localDue, int workingDays, LocalDate start, Start countedFrom) {

  /** The time that the Panel allows for the report, whatever a policy allows. */
  private static final int WORKING_DAYS = 15;

  /** The event that starts the national count. */
  public enum Start {
    NOTIFICATION("the Panel was notified"),
    AWARENESS("the incident became known");

    private final String event;

    Start(String event) {
      this.event = event;
    }
  }

  private record Origin(LocalDate day, Start event) {}

  /**
   * Returns the national date of a review; empty unless its report is still owed and that date is
   * the earlier.
   */
  public static Optional<NationalDeadline> of(ReviewStatus review, Assessment assessment) {
    return of(review, assessment, new ClockSelector(review, assessment.about()).running());
  }

  /** The same, given the review's running clock. */
  public static Optional<NationalDeadline> of(
      ReviewStatus review, Assessment assessment, Optional<StatutoryClock> running) {
    return running
        .filter(
            clock ->
                clock.unit() == StatutoryClock.Unit.WORKING_DAY
                    && timesReport(review.type(), clock.deadline().step()))
        .flatMap(
            clock ->
                origin(review, assessment)
                    .filter(origin -> origin.day().isBefore(clock.start()))
                    .map(origin -> count(clock, origin)))
        .filter(national -> national.due().isBefore(national.localDue()));
  }

  /**
   * A review measured against its national date.
   *
   * @param start the day from which that date is counted
   * @param local the policy's deadline for the same work
   * @param steps the ids of the steps that make up that work
   * @param done when the last of them was completed; empty until then
   */
  public record Progress(
      LocalDate start,
      LocalDate due,
      StepDeadline local,
      Set<String> steps,
      Optional<LocalDate> done) {
    /** Such as "9 working days"; empty unless it was done late. */
    public Optional<String> lateBy() {
      DeadlineCalculation counting = local.calculation().orElseThrow();
      Lateness lateness =
          new Lateness(
              Optional.of(counting.limit()),
              LondonTime.startOf(due.plusDays(1)),
              counting.calendar().withOfficeOpen());
      return done.map(OnDate::new).flatMap(lateness::at);
    }

    /** Returns a first time limit for the same work, counted as the Panel counts it. */
    FirstLimit replace(FirstLimit limit) {
      WorkingCalendar calendar = local.calculation().orElseThrow().calendar().withOfficeOpen();
      var scale =
          new ClockScale(start, due, StatutoryClock.Unit.WORKING_DAY, WORKING_DAYS, calendar);
      return new FirstLimit(
          start,
          due,
          scale.unit(),
          WORKING_DAYS,
          limit.met().map(met -> new FirstLimit.Met(met.day(), scale.position(met.day()))));
    }
  }

  /** Measures a review that has or had a national date, whether or not its report is still owed. */
  public static Optional<Progress> progress(ReviewStatus review, Assessment assessment) {
    ClockSelector selector = new ClockSelector(review, assessment.about());
    for (Map.Entry<String, List<Step>> each :
        PathwayOutline.of(review.type()).clocks().entrySet()) {
      Optional<StatutoryClock> clock = selector.started(each.getKey(), each.getValue());
      Optional<NationalDeadline> national = of(review, assessment, clock);
      if (national.isPresent()) {
        List<StepStatus> steps = review.statusesOf(each.getValue());
        return Optional.of(
            new Progress(
                national.get().start(),
                national.get().due(),
                clock.orElseThrow().deadline(),
                each.getValue().stream().map(Step::id).collect(Collectors.toSet()),
                steps.stream()
                    .flatMap(step -> step.met().stream())
                    .map(EventTime::day)
                    .max(Comparator.naturalOrder())
                    .filter(last -> steps.stream().allMatch(StepStatus::isDone))));
      }
    }
    return Optional.empty();
  }

  /**
   * The same, if the review is held to that date. An extension records that more time was agreed.
   */
  public static Optional<Progress> binding(
      ReviewStatus review, Assessment assessment, Journal journal) {
    return review.type().isOfCase()
            || review.type().isMatter()
            || !Waits.countIn(review, journal)
            || origin(review, assessment).isEmpty()
        ? Optional.empty()
        : progress(review, assessment).filter(report -> report.local().extendedFrom().isEmpty());
  }

  private static NationalDeadline count(StatutoryClock clock, Origin origin) {
    DeadlineCalculation local = clock.deadline().calculation().orElseThrow();
    WorkingCalendar national = local.calendar().withOfficeOpen();
    LocalDate due =
        Stream.iterate(origin.day().plusDays(1), day -> day.plusDays(1))
            .filter(national::isWorkingDay)
            .skip(WORKING_DAYS - 1L)
            .findFirst()
            .orElseThrow();
    LocalDate localDue = clock.deadline().policyDay().orElseThrow();
    return new NationalDeadline(due, localDue, WORKING_DAYS, origin.day(), origin.event());
  }

  /** Whether a step that stops a clock is an outcome that goes to the Panel. */
  private static boolean timesReport(ReviewType type, String step) {
    return reportsToPanel(type)
        && !StatutoryNotices.of(type).includes(step)
        && type.step(step).filter(found -> isOutcome(type, found)).isPresent();
  }

  /** Whether it is the main decision, sends the report or is timed from the start of the case. */
  private static boolean isOutcome(ReviewType type, Step step) {
    return ReviewOutcome.mainDecisions(type).stream().anyMatch(main -> main.id().equals(step.id()))
        || type.report().filter(report -> report.sentAt().contains(step.id())).isPresent()
        || step.limits().stream().anyMatch(limit -> ClockSelector.countsFromStart(limit.shape()));
  }

  /**
   * Returns the earliest start. Once a notice has been given, any that is still owed is ignored.
   */
  private static Optional<Origin> origin(ReviewStatus review, Assessment assessment) {
    List<StepStatus> notices = noticesToPanel(review, assessment);
    List<StepStatus> given =
        notices.stream().filter(notice -> firstGiven(notice).isPresent()).toList();
    return (given.isEmpty() ? notices : given)
        .stream()
            .flatMap(notice -> origin(notice, review.opened().day()).stream())
            .min(Comparator.comparing(Origin::day).thenComparing(Origin::event));
  }

  private static Optional<Origin> origin(StepStatus notice, LocalDate referred) {
    return notice.firstDue().stream()
        .filter(due -> countsFromFact(notice.step(), due) && isLate(due, referred))
        .map(due -> new Origin(due.calculation().orElseThrow().anchor().day(), Start.AWARENESS))
        .min(Comparator.comparing(Origin::day))
        .or(() -> firstGiven(notice).map(when -> new Origin(when.day(), Start.NOTIFICATION)));
  }

  /** Includes a case duty that describes the same notice without naming the Panel. */
  private static List<StepStatus> noticesToPanel(ReviewStatus review, Assessment assessment) {
    List<StepStatus> named =
        Stream.concat(Stream.of(review), assessment.caseDuties().stream())
            .flatMap(
                pathway -> pathway.statusesOf(StatutoryNotices.of(pathway.type()).steps()).stream())
            .filter(notice -> notice.step().tellsNationalPanel())
            .toList();
    Stream<StepStatus> unnamed =
        assessment.caseDuties().stream()
            .flatMap(duties -> duties.steps().stream())
            .filter(
                duty ->
                    named.stream()
                        .anyMatch(
                            notice -> StatutoryNotices.shareDeadline(notice.step(), duty.step())));
    return Stream.concat(named.stream(), unnamed)
        .filter(notice -> notice.state() != StepStatus.State.NOT_ASKED)
        .toList();
  }

  private static Optional<EventTime> firstGiven(StepStatus notice) {
    return notice.firstDue().stream()
        .flatMap(due -> due.met().stream())
        .findFirst()
        .or(notice::knownDate);
  }

  /** Whether it was given late, or was already overdue when the case was referred. */
  private static boolean isLate(StepDeadline notice, LocalDate referred) {
    return notice.met().isPresent()
        ? notice.state() == StepDeadline.State.MET_LATE
        : notice.day().filter(referred::isAfter).isPresent();
  }

  /**
   * A notification's deadline runs from a date among the case's facts: when the incident became
   * known.
   */
  private static boolean countsFromFact(Step step, StepDeadline due) {
    return due.calculation().isPresent()
        && step.limits().stream()
            .filter(limit -> limit.rule().id().equals(due.rule().id()))
            .flatMap(limit -> limit.shape().anchors().stream())
            .anyMatch(DeadlineAnchor.FactDate.class::isInstance);
  }

  /** Gives both dates, for someone who is choosing another. */
  public String reminder() {
    return "The national Panel may expect the report by "
        + LondonTime.format(due)
        + ", before your policy’s date of "
        + LondonTime.format(localDue)
        + ".";
  }

  /** Gives both dates, how the national one is counted, and what to do. */
  public String message() {
    return "The national Panel may expect the report by "
        + LondonTime.format(due)
        + ", which is "
        + workingDays
        + " working days after "
        + countedFrom.event
        + " on "
        + LondonTime.format(start)
        + ". Your policy’s due date is "
        + LondonTime.format(localDue)
        + ". The business unit should set the return date and book the meeting in time for the earlier date, or ask the Panel now to agree a later one.";
  }

  /**
   * Whether a clock times a report to the Panel. Such a deadline is national even if the policy
   * sets it in a rule of its own.
   */
  public static boolean isForReport(ReviewType type, ClockSnapshot clock) {
    return clock.unit() == StatutoryClock.Unit.WORKING_DAY
        && !clock.target()
        && clock.steps().stream().anyMatch(step -> timesReport(type, step));
  }

  /** Returns a review's running clock, if it times a report to the Panel. */
  public static Optional<ClockSnapshot> reportClock(ReviewStatus review, Instant now) {
    return review.isFinished() || !reportsToPanel(review.type())
        ? Optional.empty()
        : new ClockSelector(review, now)
            .running()
            .map(ClockSnapshot::of)
            .filter(clock -> isForReport(review.type(), clock));
  }

  /** Whether a type of review sends its outcome to the Panel. */
  public static boolean reportsToPanel(ReviewType type) {
    StatutoryNotices notices = StatutoryNotices.of(type);
    return type.report().filter(report -> report.to().isNationalPanel()).isPresent()
        || type.steps().stream()
            .anyMatch(step -> step.tellsNationalPanel() && !notices.includes(step.id()));
  }
}
