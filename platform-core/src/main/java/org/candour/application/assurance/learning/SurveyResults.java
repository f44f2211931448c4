package org.candour.application.assurance.learning;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.learning.SurveyAudience;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.SurveySchedule;

/**
 * How far one survey of a course has come. It never says who has replied.
 *
 * @param step the step that sends it
 * @param sent the days on which it and its reminders were sent
 * @param next the day on which it or its reminder is emailed automatically
 * @param recipients how many it goes to, counting any who replied and were then removed
 * @param questions without any answers while there are fewer than {@link Course#MIN_REPLIES}
 *     replies
 */
public record SurveyResults(
    SurveyAudience audience,
    StepStatus step,
    List<LocalDate> sent,
    Optional<LocalDate> next,
    int recipients,
    int replies,
    List<QuestionResult> questions) {
  /** The totals or the comments for one question. */
  public record QuestionResult(
      Field question, List<Total> totals, List<SurveyRepository.SurveyAnswer> comments) {}

  /** How many gave one answer. */
  public record Total(Option option, int count) {}

  static SurveyResults of(RequestContext request, String caseId, Course course, StepStatus step) {
    SurveyAudience audience = step.step().items().survey().orElseThrow();
    SurveyRepository repository = request.repository(SurveyRepository.class);
    SurveyRepository.Survey survey = new SurveyRepository.Survey(caseId, course.review(), audience);
    Set<Long> replied = repository.replied(request.partnership(), survey);
    Set<Long> recipients = new HashSet<>(course.recipients(audience).keySet());
    recipients.addAll(replied);
    List<SurveyRepository.SurveyAnswer> answers =
        replied.size() < Course.MIN_REPLIES
            ? List.of()
            : repository.answers(request.partnership(), survey);
    return new SurveyResults(
        audience,
        step,
        course.sendings(audience).stream().map(entry -> entry.metadata().happened().day()).toList(),
        new SurveySchedule(course, step).next(request.today()),
        recipients.size(),
        replied.size(),
        course.questions(audience, request.data().history(), request.today()).stream()
            .map(question -> result(question, answers))
            .toList());
  }

  private static QuestionResult result(Field question, List<SurveyRepository.SurveyAnswer> all) {
    List<SurveyRepository.SurveyAnswer> answers =
        all.stream().filter(answer -> answer.question().equals(question.id())).toList();
    return question.options().isEmpty() || answers.isEmpty()
        ? new QuestionResult(question, List.of(), answers)
        : new QuestionResult(
            question,
            question.options().stream()
                .map(
                    option ->
                        new Total(
                            option,
                            (int)
                                answers.stream()
                                    .filter(answer -> answer.answer().equals(option.id()))
                                    .count()))
                .toList(),
            List.of());
  }

  public boolean withheld() {
    return replies < Course.MIN_REPLIES;
  }

  /** Returns the response rate, to the nearest per cent. */
  public int percent() {
    return recipients == 0 ? 0 : Math.round(100f * replies / recipients);
  }

  public int outstanding() {
    return recipients - replies;
  }
}
