package org.candour.web.assurance.learning;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.SurveyResults;
import org.candour.application.cases.CaseView;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.learning.Course;
import org.candour.web.common.Link;

/**
 * View model of a course's findings, participants and surveys. A URL that the reader cannot use is
 * empty.
 */
public record CoursePanel(
    List<LearningItemCard> findings,
    int otherFindings,
    String linkHref,
    List<Person> participants,
    String addHref,
    List<Survey> surveys) {
  /** One participant. */
  public record Person(String name, String addresses, String removeHref) {}

  /**
   * One survey.
   *
   * @param results empty while they are withheld
   */
  public record Survey(
      String heading, String status, String note, List<Link> send, List<Result> results) {}

  /** The answers to one question. A comment's link removes it. */
  public record Result(String question, List<Total> totals, List<Link> comments) {}

  /** How many gave one answer. */
  public record Total(String answer, int count, int percent) {}

  static CoursePanel of(
      CaseLearning learning, CaseLearning.OfReview review, CaseLearning.CourseView course) {
    CaseView view = learning.caseView();
    BiFunction<String, String, String> url =
        (form, item) ->
            review.canRecord()
                ? LearningUrls.form(view.caller(), view.reference(), review.id(), form, item)
                : "";
    return new CoursePanel(
        course.findings().stream()
            .map(
                item ->
                    LearningItemCard.of(
                        new EarlierLearning.Match(item, List.of()),
                        view.caller(),
                        learning.themes()))
            .toList(),
        course.otherFindings(),
        url.apply(CourseForms.FINDINGS, ""),
        course.participants().stream().map(participant -> person(view, participant)).toList(),
        url.apply(CourseForms.PARTICIPANTS, ""),
        course.surveys().stream()
            .map(survey -> survey(survey, learning.canRemoveComments(), url))
            .toList());
  }

  private static Person person(CaseView view, Course.Participant person) {
    String unnamed = person.email().isEmpty() ? "Erased" : person.email();
    String manager =
        person.managerEmail().isEmpty() ? "No manager given" : "Manager: " + person.managerEmail();
    return new Person(
        person.name().isEmpty() ? unnamed : person.name(),
        person.email() + ". " + manager,
        CaseLearningPanel.withdrawUrl(view, person.place()));
  }

  private static Survey survey(
      SurveyResults survey, boolean canRemoveComments, BiFunction<String, String, String> url) {
    boolean sent = !survey.sent().isEmpty();
    Link send =
        Link.to(
            sent ? "Remind the other " + survey.outstanding() : "Send the survey",
            url.apply(CourseForms.SURVEY, survey.audience().code()));
    UnaryOperator<String> removalUrl =
        comment -> canRemoveComments ? url.apply(CourseForms.REMOVE_COMMENT, comment) : "";
    return new Survey(
        "Survey of " + survey.audience().code(),
        sent
            ? survey.replies()
                + " of "
                + survey.recipients()
                + " replied ("
                + survey.percent()
                + "%)"
            : "Not sent yet",
        (sent ? sentNote(survey) : unsentNote(survey)) + schedule(survey),
        send.href().isEmpty() || survey.outstanding() == 0 ? List.of() : List.of(send),
        survey.withheld()
            ? List.of()
            : survey.questions().stream()
                .map(answers -> result(answers, survey.replies(), removalUrl))
                .toList());
  }

  private static String sentNote(SurveyResults survey) {
    String sent =
        "Sent on "
            + Sentence.and(survey.sent().stream().distinct().map(LondonTime::format).toList())
            + ".";
    return survey.withheld()
        ? sent + " Results are withheld until " + Course.MIN_REPLIES + " people have replied."
        : sent;
  }

  private static String unsentNote(SurveyResults survey) {
    if (survey.recipients() == 0) {
      return "Add the email addresses of the " + survey.audience().code() + " first.";
    }
    return survey.step().due().stream()
        .flatMap(due -> due.opens().stream())
        .findFirst()
        .map(opens -> "It can be sent from " + opens.displayText() + ".")
        .orElse("");
  }

  private static Result result(
      SurveyResults.QuestionResult answers, int replies, UnaryOperator<String> removalUrl) {
    return new Result(
        answers.question().label(),
        answers.totals().stream()
            .map(
                total ->
                    new Total(
                        total.option().label(),
                        total.count(),
                        Math.round(100f * total.count() / replies)))
            .toList(),
        answers.comments().stream()
            .map(comment -> Link.to(comment.answer(), removalUrl.apply(comment.id())))
            .toList());
  }

  private static String schedule(SurveyResults survey) {
    return survey
        .next()
        .filter(day -> survey.outstanding() > 0)
        .map(
            day ->
                " If email is set up, "
                    + (survey.sent().isEmpty() ? "it" : "one reminder")
                    + " is sent automatically from "
                    + LondonTime.format(day)
                    + ".")
        .orElse("");
  }
}
