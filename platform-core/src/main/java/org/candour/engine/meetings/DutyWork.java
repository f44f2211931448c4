package org.candour.engine.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.reports.PeriodReportStatus;
import org.candour.engine.scrutiny.Diary;

/**
 * The work for a recurring duty in one matter of the type that it opens.
 *
 * @param period the period that it covers, if it is a report on one
 * @param done the days on which it met the duty
 * @param underWay whether it has yet to meet the duty, and has tasks of its own meanwhile
 * @param reference its reference; empty for a scrutineer's diary, which is private
 */
public record DutyWork(
    Optional<String> reference,
    Optional<ReportPeriod> period,
    List<LocalDate> done,
    boolean underWay) {

  /** Empty if the matter was opened by mistake. */
  public static Optional<DutyWork> of(Assessment assessment, List<JournalEntry> journal) {
    return assessment
        .matter()
        .filter(matter -> assessment.mistake().isEmpty())
        .map(matter -> of(matter, assessment, journal));
  }

  private static DutyWork of(
      ReviewStatus matter, Assessment assessment, List<JournalEntry> journal) {
    ScrutinyRules scrutiny = ScrutinyRules.of(matter.type());
    if (scrutiny.diary()) {
      return new DutyWork(Optional.empty(), Optional.empty(), Diary.oneToOnes(journal), false);
    }
    Optional<PeriodReportStatus> report = PeriodReportStatus.of(assessment, journal);
    Stream<EventTime> times =
        scrutiny.applies()
            ? submitted(journal)
            : report.map(DutyWork::sent).orElseGet(() -> finished(matter)).stream();
    List<LocalDate> days = times.map(EventTime::day).toList();
    return new DutyWork(
        assessment.reference(),
        report.map(PeriodReportStatus::period),
        days,
        days.isEmpty() && matter.ended().isEmpty() && matter.closed().isEmpty());
  }

  /** A scrutineer's duty is met by their report, however long the board then takes. */
  private static Stream<EventTime> submitted(List<JournalEntry> journal) {
    return journal.stream()
        .filter(entry -> entry.event() instanceof ScrutinyAuditEvent.ScrutinyReportSubmitted)
        .map(entry -> entry.metadata().happened());
  }

  /** A report for the public has been sent when it is published, not when it goes for approval. */
  private static Optional<EventTime> sent(PeriodReportStatus report) {
    ReviewStatus matter = report.matter();
    return matter.steps().stream()
        .filter(step -> PublicationRules.of(step.step()).isPresent())
        .findFirst()
        .or(
            () ->
                report
                    .template()
                    .draftingStep(matter.type())
                    .flatMap(step -> matter.step(step.id())))
        .filter(step -> step.state() == StepStatus.State.MET)
        .flatMap(StepStatus::met);
  }

  /** A matter that a decision closed early was not finished. */
  private static Optional<EventTime> finished(ReviewStatus matter) {
    return matter.ended().filter(ending -> matter.closed().isEmpty()).map(ReviewEnding::when);
  }

  public Stream<Occurrences.Time> times() {
    return done.stream()
        .map(day -> Occurrences.Time.covering(day, period.map(ReportPeriod::last).orElse(day)));
  }

  /** Whether it is under way for what is due by this day. A report on another period is not. */
  public boolean isUnderWayFor(LocalDate due) {
    return underWay
        && period
            .map(
                covered ->
                    !covered.last().isAfter(due)
                        && covered
                            .last()
                            .plusDays(1)
                            .plusMonths(covered.months())
                            .isAfter(due.plusDays(1)))
            .orElse(true);
  }
}
