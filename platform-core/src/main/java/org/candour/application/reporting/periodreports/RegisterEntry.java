package org.candour.application.reporting.periodreports;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.summary.ReviewSummary;

/** A matter in a register, with the rules for whether it was approved and which year it is for. */
record RegisterEntry(ReviewSummary row, ReviewStatus status, List<JournalEntry> journal) {
  /**
   * The first year in an answer such as "2027 to 2028", "2027/28", "27-28" or "April 2027 to March
   * 2028".
   */
  private static final Pattern YEARS =
      Pattern.compile(
          "(?:\\d{0,2} ?\\p{L}+ ?)?(?:20)?(\\d\\d)\\h*(?:to|[-/–])\\h*(?:\\d{0,2} ?\\p{L}+ )?(?:20)?(\\d\\d)|20(\\d\\d)");

  /**
   * Returns its first decision. A scored register, such as of risks, is reviewed and never
   * approved.
   */
  Optional<Step.Decision> approvalStep() {
    return status.type().steps().stream()
        .filter(step -> status.type().matter().orElseThrow().score().isEmpty())
        .filter(Step.Decision.class::isInstance)
        .map(Step.Decision.class::cast)
        .filter(step -> !step.recommends())
        .findFirst();
  }

  /** Returns that decision if it was made, and neither sent the entry back nor turned it down. */
  Optional<StepStatus> approval() {
    return approvalStep()
        .flatMap(
            step ->
                status
                    .step(step.id())
                    .filter(
                        made ->
                            made.state() == StepStatus.State.MET
                                && step.options().stream()
                                    .anyMatch(
                                        option ->
                                            made.outcome().equals(Optional.of(option.id()))
                                                && approves(step, option))));
  }

  private static boolean approves(Step.Decision step, DecisionOption option) {
    return option.effect().reopens().isEmpty()
        && (!option.effect().closes() || step.options().indexOf(option) == 0);
  }

  /** Money belongs to one period. Other entries without a year run from approval until they end. */
  boolean isFor(ReportPeriod period, boolean money) {
    Optional<Integer> year = namedYear();
    if (year.isPresent() && period.months() == ReportPeriod.YEAR) {
      return year.get() == period.first().getYear();
    }
    LocalDate from =
        approval()
            .flatMap(StepStatus::met)
            .map(EventTime::day)
            .filter(day -> money || period.months() == ReportPeriod.YEAR)
            .orElse(row.received());
    return money
        ? period.contains(from)
        : !from.isAfter(period.last()) && row.ended().filter(period.first()::isAfter).isEmpty();
  }

  /** Returns the year that one of its register's columns names. */
  Optional<Integer> namedYear() {
    MatterAnswers answers = latest();
    return status.type().matter().orElseThrow().columns().stream()
        .flatMap(id -> answers.latest(id).stream())
        .filter(Value.Text.class::isInstance)
        .flatMap(value -> firstYear(value.displayText()).stream())
        .findFirst();
  }

  static Optional<Integer> firstYear(String text) {
    Matcher years = YEARS.matcher(text.strip());
    if (!years.matches()) {
      return Optional.empty();
    }
    if (years.group(3) != null) {
      return Optional.of(Integer.parseInt(years.group()));
    }
    int first = Integer.parseInt(years.group(1));
    return Integer.parseInt(years.group(2)) == first + 1
        ? Optional.of(2000 + first)
        : Optional.empty();
  }

  MatterAnswers latest() {
    return new MatterAnswers(journal, Instant.MAX);
  }

  MatterAnswers asAt(LocalDate day) {
    return new MatterAnswers(
        latest().entries().stream().filter(known -> !known.happened().day().isAfter(day)).toList());
  }

  /** Returns the answers that its approvers saw, without later corrections. */
  MatterAnswers asApproved() {
    long last = approval().flatMap(StepStatus::sequence).orElse(Long.MAX_VALUE);
    return new MatterAnswers(
        journal.stream().filter(entry -> entry.sequence() <= last).toList(), Instant.MAX);
  }
}
