package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/**
 * The day on which the national Panel may expect a report, if that is earlier than the local
 * deadline.
 *
 * <p>A policy can count its working days from the referral. The Panel may count the same number
 * from when it was notified or, if it was not notified in time, from when the incident became
 * known. A late referral would hide the days between. This is a warning only: the policy's own
 * deadline still applies.
 *
 * @param due the national date
 * @param localDue the policy's date
 * @param start the day from which the national date is counted, as day 0
 */
public record NationalDeadline(
    LocalDate due, LocalDate localDue, int workingDays, LocalDate start, Start countedFrom) {

  private static final Pattern PANEL =
      Pattern.compile("(?i).*\\b(national|safeguarding practice)\\b.*\\bpanel\\b.*");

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
   * The duties of a pathway that notify the Panel, and those that notify others by a national rule.
   */
  private record Notifications(List<Step> ofPanel, List<Step> ofOthers) {
    static Notifications of(ReviewType type) {
      return type.derivedFromSteps(Notifications.class, () -> among(type.steps()));
    }

    private static Notifications among(List<Step> steps) {
      List<Step> ofPanel = new ArrayList<>();
      List<Step> ofOthers = new ArrayList<>();
      for (Step step : steps) {
        List<String> recipients =
            step instanceof Step.Obligation duty ? duty.recipientNames() : List.of();
        if (recipients.stream().anyMatch(NationalDeadline::namesPanel)) {
          ofPanel.add(step);
        } else if (!recipients.isEmpty() && step.rule().national()) {
          ofOthers.add(step);
        }
      }
      return new Notifications(List.copyOf(ofPanel), List.copyOf(ofOthers));
    }
  }

  /** Whether a policy's words name the national Panel. Frameworks do not mark it. */
  public static boolean namesPanel(String text) {
    return PANEL.matcher(text).matches();
  }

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
            clock -> namesPanel(clock.caption()) && clock.unit() == StatutoryClock.Unit.WORKING_DAY)
        .flatMap(
            clock ->
                origin(review, assessment)
                    .filter(origin -> origin.day().isBefore(clock.start()))
                    .map(origin -> count(clock, origin)))
        .filter(national -> national.due().isBefore(national.localDue()));
  }

  private static NationalDeadline count(StatutoryClock clock, Origin origin) {
    DeadlineCalculation local = clock.deadline().calculation().orElseThrow();
    int days = ClockScale.of(local, local.day()).length();
    WorkingCalendar national = local.calendar().withOfficeOpen();
    LocalDate due =
        Stream.iterate(origin.day().plusDays(1), day -> day.plusDays(1))
            .filter(national::isWorkingDay)
            .skip(days - 1L)
            .findFirst()
            .orElseThrow();
    return new NationalDeadline(due, clock.due(), days, origin.day(), origin.event());
  }

  /** Prefers the notification of the Panel itself to any other that a national rule requires. */
  private static Optional<Origin> origin(ReviewStatus review, Assessment assessment) {
    List<ReviewStatus> pathways = new ArrayList<>(List.of(review));
    assessment.caseDuties().ifPresent(pathways::add);
    List<StepStatus> notifications = new ArrayList<>();
    pathways.forEach(
        pathway ->
            notifications.addAll(pathway.statusesOf(Notifications.of(pathway.type()).ofPanel())));
    pathways.forEach(
        pathway ->
            notifications.addAll(pathway.statusesOf(Notifications.of(pathway.type()).ofOthers())));
    for (StepStatus step : notifications) {
      for (StepDeadline due : step.firstDue()) {
        if (step.state() != StepStatus.State.NOT_ASKED && countsFromFact(step.step(), due)) {
          return origin(due, review.opened().day());
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Origin> origin(StepDeadline notification, LocalDate referred) {
    if (notification.state() == StepDeadline.State.MET) {
      return notification.met().map(when -> new Origin(when.day(), Start.NOTIFICATION));
    }
    return notification
        .calculation()
        .filter(limit -> limit.day().isBefore(referred))
        .map(limit -> new Origin(limit.anchor().day(), Start.AWARENESS));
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
        + ". The business unit should set the return date and book the meeting in time for the earlier date, or ask the Panel now to agree the later one. Tasks and reminders follow your policy’s date.";
  }
}
