package org.candour.web.cases.steps;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SkippedWork;
import org.candour.engine.reports.ReportStatus;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * What a decision's form offers besides the step's own questions, at a meeting or without one: a
 * reason for each task that the decision would skip, and the questions that are left to the report.
 */
public record OptionalDecisionQuestions(CaseView view, ReviewStatus review, String step) {

  /**
   * View model of its part of the form.
   *
   * @param toBoard whether a task that is skipped without a reason is reported to the board
   */
  public record View(List<Question> skipped, boolean toBoard, List<Question> forReport) {
    static final View NONE = new View(List.of(), false, List.of());

    /** Whether the questions for the report hold an answer or an error, and so start unfolded. */
    public boolean showsReportQuestions() {
      return forReport.stream()
          .anyMatch(question -> !question.value().isEmpty() || !question.error().isEmpty());
    }
  }

  public List<PathwayQuestion> all() {
    return Stream.concat(skipped().stream(), forReport().stream()).toList();
  }

  /** Returns the reasons that were given before, such as by another member, by question id. */
  public Map<String, String> suggestions() {
    SkippedWork work = view.skippedWork(review);
    Map<String, String> reasons = new LinkedHashMap<>();
    for (SkipReason reason : work.by(step)) {
      work.lastReason(reason).ifPresent(text -> reasons.put(reason.key(), text));
    }
    return reasons;
  }

  public View model(FormData data, List<FieldError> errors) {
    return new View(
        skipped().stream().map(question -> Question.of(question, data, errors)).toList(),
        review.type().hasExceptions(),
        forReport().stream().map(question -> Question.of(question, data, errors)).toList());
  }

  private List<PathwayQuestion> skipped() {
    return view.skippedWork(review).by(step).stream()
        .map(reason -> optional(reason.field()))
        .toList();
  }

  /** Leaves out any that the report has already answered. */
  private List<PathwayQuestion> forReport() {
    if (!(review.type().step(step).orElseThrow() instanceof Step.Decision decision)) {
      return List.of();
    }
    ReportStatus report = ReportStatus.of(review.review(), view.history());
    return decision.questions().stream()
        .filter(PathwayQuestion::isAnsweredInReport)
        .filter(question -> !report.hasAnswer(question.field().id()))
        .filter(
            question ->
                decision.options().stream()
                    .anyMatch(option -> question.concerns(option.id(), view.assessment().facts())))
        .map(question -> optional(withOutcomes(question, decision)))
        .toList();
  }

  private static Field withOutcomes(PathwayQuestion question, Step.Decision decision) {
    String outcomes =
        decision.options().stream()
            .filter(option -> question.onlyFor().contains(option.id()))
            .map(DecisionOption::label)
            .collect(Collectors.joining("; "));
    return outcomes.isEmpty()
        ? question.field()
        : question.field().withHint("Only if the outcome is: " + outcomes);
  }

  private static PathwayQuestion optional(Field field) {
    return new PathwayQuestion(field, Optional.empty(), Set.of(), Optional.empty(), Set.of());
  }
}
