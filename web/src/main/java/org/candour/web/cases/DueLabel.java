package org.candour.web.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Lateness;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskNeeds;

/**
 * A short statement of when something is due, or of where it stands.
 *
 * @param urgency selects its colour: "late" for red, "soon" for yellow (today, tomorrow or a
 *     change), "done" for green, or empty for none
 */
public record DueLabel(String text, String urgency) {

  public static final DueLabel NOTHING_DUE = new DueLabel("Nothing due", "");
  public static final DueLabel UNDATED = new DueLabel("No due date", "");

  public static DueLabel plain(String text) {
    return new DueLabel(text, "");
  }

  public static DueLabel attention(String text) {
    return new DueLabel(text, "soon");
  }

  public static DueLabel late(String text) {
    return new DueLabel(text, "late");
  }

  public static DueLabel done(String text) {
    return new DueLabel(text, "done");
  }

  public boolean isPlain() {
    return urgency.isEmpty();
  }

  public boolean isLate() {
    return urgency.equals("late");
  }

  /** Describes the same work while it is paused, when it can still be overdue. */
  public DueLabel paused() {
    return isLate() ? late("Paused, " + Sentence.uncapitalise(text)) : plain("Paused");
  }

  /** Describes a row of a list. A date that has passed without being overdue was only a target. */
  public static DueLabel listed(Instant dueBefore, boolean overdue, Instant now) {
    long days = ChronoUnit.DAYS.between(LondonTime.lastDay(dueBefore), LondonTime.dayOf(now));
    return of(
        dueBefore,
        !overdue,
        days > 0 ? Optional.of(Plural.count(days, "day")) : Optional.empty(),
        now);
  }

  /** Describes a task that has no due date by the work that needs it, or else by when it arose. */
  public static DueLabel undated(Optional<Task.Need> need, LocalDate since, Instant now) {
    LocalDate today = LondonTime.dayOf(now);
    String waited =
        since.isBefore(today) ? "Waiting since " + CaseDates.brief(since, today) : "New today";
    return need.map(needed -> needed(needed, now)).orElse(new DueLabel(waited, ""));
  }

  /** Says which work needs an undated step; empty if none does, or the reader may not know. */
  public static Optional<DueLabel> needed(CaseView view, ReviewStatus review, String step) {
    return Optional.of(review)
        .filter(whole -> view.reads(whole.review()))
        .flatMap(whole -> new TaskNeeds(view.assessment()).ofStep(whole, step))
        .map(need -> needed(need, view.assessment().about()));
  }

  /** Says which work needs a task. The task is not late, whatever that date is. */
  public static DueLabel needed(Task.Need need, Instant now) {
    LocalDate today = LondonTime.dayOf(now);
    LocalDate day = LondonTime.lastDay(need.before());
    String when = CaseDates.brief(day, today);
    if (need.tasks() == 0) {
      return neededBy(day, today);
    }
    String near = day.equals(today) ? "today" : "tomorrow";
    return new DueLabel(
        "Needed for "
            + Plural.count(need.tasks(), "task")
            + " due "
            + (day.equals(today) || day.equals(today.plusDays(1)) ? near : when),
        "");
  }

  /** Says by when other work needs a task that has no due date. */
  public static DueLabel neededBy(LocalDate day, LocalDate today) {
    return plain("Needed by " + CaseDates.brief(day, today));
  }

  /** Describes a step's deadline, giving any lateness in the unit of its limit. */
  public static DueLabel of(StepDeadline due, Instant now) {
    return switch (due.state()) {
      case MET -> done(due.dueBefore().isPresent() ? "Completed on time" : "Completed");
      case MET_LATE ->
          attention(
              due.target()
                  ? "Completed after the target"
                  : "Completed " + due.late(now).map(by -> by + " ").orElse("") + "late");
      case MISSED -> attention("Missed");
      case NOT_YET_RUNNING ->
          plain(due.calculation().isPresent() ? "Cannot start yet" : "No date yet");
      case NO_LONGER_ASKED -> plain("No longer needed");
      case OPEN, OVERDUE ->
          due.dueBefore()
              .map(at -> of(at, due.target(), due.lateAt(new AtInstant(now)), now))
              .orElse(UNDATED);
    };
  }

  /** Describes a deadline that is counted in London days. */
  public static DueLabel of(Instant dueBefore, Instant now) {
    return listed(dueBefore, true, now);
  }

  /**
   * Describes a due date.
   *
   * @param dueBefore the first instant that counts as late
   * @param target whether it is only a target, which is never overdue
   * @param lateBy how late it is, such as "2 working days", if that is known; less than one unit is
   *     left unsaid
   */
  public static DueLabel of(
      Instant dueBefore, boolean target, Optional<String> lateBy, Instant now) {
    return DueDates.hasPassed(dueBefore, now)
        ? passed(target, lateBy)
        : ahead(LondonTime.lastDay(dueBefore), LondonTime.dayOf(now));
  }

  /** Describes a due day. One that has passed without being overdue was only a target. */
  public static DueLabel of(
      LocalDate day, boolean overdue, Optional<String> lateBy, LocalDate today) {
    return overdue || DueDates.hasPassed(day, today) ? passed(!overdue, lateBy) : ahead(day, today);
  }

  private static DueLabel passed(boolean target, Optional<String> lateBy) {
    return new DueLabel(Lateness.label(lateBy, target), target ? "soon" : "late");
  }

  private static DueLabel ahead(LocalDate day, LocalDate today) {
    return new DueLabel(CaseDates.due(day, today), day.isAfter(today.plusDays(1)) ? "" : "soon");
  }
}
