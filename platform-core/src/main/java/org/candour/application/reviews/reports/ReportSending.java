package org.candour.application.reviews.reports;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.reports.SendingRule;

/**
 * The step that records sending a signed report. The report answers the questions that its sections
 * cover, so the user is asked only the rest.
 */
public record ReportSending(ReportView report, Step step) {

  /** Returns the outstanding step, if the report is signed off and the reader may record it. */
  public static Optional<ReportSending> of(ReportView report) {
    return report.template().sentAt().stream()
        .filter(id -> report.isReadyToSend() && report.canRecordSending(id))
        .flatMap(id -> report.review().step(id).stream())
        .filter(
            status ->
                status.state() == StepStatus.State.OPEN
                    || SendingRule.isOwedAgain(
                        report.review(), status, report.caseView().history()))
        .findFirst()
        .map(status -> new ReportSending(report, status.step()));
  }

  /** Names those whom the step tells, other than the report's recipient. */
  public List<String> alsoTold() {
    List<Owner> told = step instanceof Step.Obligation duty ? duty.recipients() : List.of();
    return told.stream()
        .filter(owner -> !owner.name().equals(report.template().recipient()))
        .map(Owner::displayText)
        .toList();
  }

  /** Returns the questions that the user has to answer. */
  public List<PathwayQuestion> questions() {
    return applicable().filter(question -> inferred(question).isEmpty()).toList();
  }

  /** Returns the questions that are recorded as No, because their section was not written. */
  public List<PathwayQuestion> answeredNo() {
    return applicable().filter(question -> inferred(question).equals(Optional.of(false))).toList();
  }

  /** Returns the command that records the step, given the user's answers. */
  public ProgressCommand.DoStep command(Map<String, Value> given) {
    Map<String, Value> answers = new HashMap<>(given);
    applicable()
        .forEach(
            question ->
                inferred(question)
                    .ifPresent(yes -> answers.put(question.field().id(), new Value.YesNo(yes))));
    return new ProgressCommand.DoStep(
        report.review().review(), step.id(), Optional.empty(), Optional.empty(), answers);
  }

  /**
   * Returns the options for a report sent on a day. The business unit records it for its sender.
   */
  public CommandOptions options(CommandOptions options, LocalDate sentOn, Instant now) {
    if (!sentOn.equals(LondonTime.dayOf(now))) {
      return options.reportedAt(new OnDate(sentOn));
    }
    return report.caseView().caller().canActForOthers()
        ? options.reportedAt(new AtInstant(now))
        : options;
  }

  /** Whether the step counts as done. A past event that breaks a rule is saved without effect. */
  public boolean isDoneIn(CaseView view) {
    return view.assessment()
        .step(report.review().review(), step.id())
        .filter(StepStatus::isDone)
        .filter(status -> !SendingRule.isOwedAgain(report.review(), status, view.history()))
        .isPresent();
  }

  private Stream<PathwayQuestion> applicable() {
    return step.questions().stream()
        .filter(question -> question.applies("", report.caseView().assessment().facts()));
  }

  /** A No that a rule could refuse is left to the user, who may have sent more than the report. */
  private Optional<Boolean> inferred(PathwayQuestion question) {
    String id = question.field().id();
    if (report.coveredQuestions().contains(id)) {
      return Optional.of(true);
    }
    boolean hasSection =
        report.template().sections().stream().anyMatch(section -> section.covers().contains(id));
    boolean advisory =
        question.rule().stream().allMatch(rule -> rule.level().compareTo(Enforcement.WARN) >= 0);
    return hasSection && advisory ? Optional.of(false) : Optional.empty();
  }
}
