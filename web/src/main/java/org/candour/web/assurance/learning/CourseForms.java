package org.candour.web.assurance.learning;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.assurance.learning.SurveyResults;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.form.Option;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.rule.Plural;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.CheckboxOptions;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The forms of a training course. */
record CourseForms(LearningTarget target, CaseLearning.CourseView course) {
  static final String FINDINGS = "course-findings";
  static final String PARTICIPANTS = "participants";
  static final String SURVEY = "survey";
  static final String REMOVE_COMMENT = "remove-comment";

  private static final Control<List<String>> TAUGHT = Control.checkboxes("findings");
  private static final Control<String> ATTENDANCE_LIST = Control.text("list");

  public record FindingsView(LearningTarget target, CheckboxOptions findings) {}

  /** The {@code recipients} are a count, as in "3 people". */
  public record SurveyView(
      LearningTarget target, SurveyResults survey, String recipients, boolean emailed) {}

  public record CommentView(LearningTarget target, String comment) {}

  /** Chooses the findings that the course teaches. */
  LearningRoute findings(List<LearningItem> offered) {
    List<Option> options =
        offered.stream().map(this::option).sorted(Comparator.comparing(Option::label)).toList();
    return LearningRoute.singleStage(
        FormFlow.of(
                "learning/course-findings.vm",
                target.layout("Link findings"),
                form -> new FindingsView(target, new CheckboxOptions(options)))
            .controls(TAUGHT),
        FormData.empty()
            .with(TAUGHT.name(), course.findings().stream().map(LearningItem::id).toList()),
        data -> new LearningCommand.LinkFindings(review(), data.all(TAUGHT.name())),
        FlashMessage.RECORDED);
  }

  private Option option(LearningItem finding) {
    String themes =
        finding.themes().isEmpty()
            ? "No theme"
            : String.join("; ", target.learning().themes().names(finding.themes()));
    return new Option(
        finding.id(), themes + ": " + finding.text() + " (" + finding.day().getYear() + ")");
  }

  /** Takes a pasted attendance list. */
  LearningRoute participants() {
    return LearningRoute.singleStage(
        FormFlow.of("learning/participants.vm", target.layout("Add participants"), form -> target)
            .controls(ATTENDANCE_LIST),
        FormData.empty(),
        data ->
            new LearningCommand.AddParticipants(review(), data.verbatim(ATTENDANCE_LIST.name())),
        FlashMessage.PARTICIPANTS_ADDED);
  }

  /**
   * Shows the questions, then sends a survey or its reminder.
   *
   * @param emailed whether links can be emailed, rather than handed to the user
   */
  Optional<LearningRoute> survey(boolean emailed) {
    return course.surveys().stream()
        .filter(survey -> survey.audience().code().equals(target.item()))
        .findFirst()
        .map(survey -> send(survey, emailed));
  }

  private LearningRoute send(SurveyResults survey, boolean emailed) {
    String audience = survey.audience().code();
    String title =
        survey.sent().isEmpty()
            ? "Send the survey of " + audience
            : "Remind " + audience + " who have not replied";
    return LearningRoute.singleStage(
        FormFlow.of(
            "learning/send-survey.vm",
            target.layout(title),
            form ->
                new SurveyView(
                    target,
                    survey,
                    Plural.count(survey.outstanding(), "person", "people"),
                    emailed)),
        FormData.empty(),
        data -> new LearningCommand.SendSurvey(review(), survey.audience(), !emailed),
        emailed ? FlashMessage.SURVEY_SENT : FlashMessage.REQUEST_REPEATED);
  }

  /** Asks before a comment is deleted. */
  Optional<LearningRoute> removeComment() {
    for (SurveyResults survey : course.surveys()) {
      Optional<SurveyRepository.SurveyAnswer> comment =
          survey.questions().stream()
              .flatMap(question -> question.comments().stream())
              .filter(each -> each.id().equals(target.item()))
              .findFirst();
      if (comment.isPresent()) {
        return Optional.of(remove(survey.audience(), comment.get()));
      }
    }
    return Optional.empty();
  }

  private LearningRoute remove(SurveyAudience audience, SurveyRepository.SurveyAnswer comment) {
    return LearningRoute.singleStage(
        FormFlow.of(
            "learning/remove-comment.vm",
            target.layout("Remove this comment?"),
            form -> new CommentView(target, comment.answer())),
        FormData.empty(),
        data -> new LearningCommand.RemoveSurveyComment(review(), audience, comment.id()),
        FlashMessage.RECORDED);
  }

  private String review() {
    return target.review().id();
  }
}
