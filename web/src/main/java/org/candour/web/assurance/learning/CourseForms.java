package org.candour.web.assurance.learning;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.assurance.learning.SurveyResults;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Plural;
import org.candour.web.cases.CommandForm;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.CheckboxGroup;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The forms of a training course. */
final class CourseForms {
  static final String FINDINGS = "course-findings";
  static final String PARTICIPANTS = "participants";
  static final String SURVEY = "survey";
  static final String REMOVE_COMMENT = "remove-comment";

  private CourseForms() {}

  /** Chooses the findings that a course teaches. */
  record Findings(
      String review, Themes themes, List<LearningItem> linked, List<LearningItem> offered)
      implements LearningForm {
    @Override
    public String heading() {
      return "Link findings";
    }

    @Override
    public List<String> notes() {
      return offered.isEmpty()
          ? List.of(
              "You cannot see any findings yet. Ask the business unit to share them with the partnership.")
          : List.of();
    }

    @Override
    public FormData initial() {
      return LearningForm.selected("findings", linked.stream().map(LearningItem::id).toList());
    }

    @Override
    public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
      return offered.isEmpty()
          ? List.of()
          : List.of(
              LearningFormPage.Control.of(
                  CheckboxGroup.of(
                      "findings",
                      "Which findings does the course teach?",
                      "They are listed by theme.",
                      offered.stream()
                          .map(
                              item ->
                                  new Option(
                                      item.id(),
                                      (item.themes().isEmpty()
                                              ? "No theme"
                                              : String.join("; ", themes.names(item.themes())))
                                          + ": "
                                          + item.text()
                                          + " ("
                                          + item.day().getYear()
                                          + ")"))
                          .sorted(Comparator.comparing(Option::label))
                          .toList(),
                      form,
                      errors)));
    }

    @Override
    public LearningCommand command(FormData form) {
      return new LearningCommand.LinkFindings(review, form.all("findings"));
    }
  }

  /** Takes a pasted attendance list. */
  record Participants(String review) implements LearningForm {
    private static final Field LIST =
        CommandForm.field(
            "list",
            "Who attended?",
            "Paste one person on each line: their name, their email address, then their manager’s email address if you have it. You can copy these columns from a spreadsheet.",
            FieldKind.NARRATIVE);

    @Override
    public String heading() {
      return "Add participants";
    }

    @Override
    public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
      return List.of(LearningFormPage.Control.of(LIST, form, errors));
    }

    @Override
    public LearningCommand command(FormData form) {
      return new LearningCommand.AddParticipants(review, form.verbatim(LIST.id()));
    }

    @Override
    public FlashMessage done() {
      return FlashMessage.PARTICIPANTS_ADDED;
    }
  }

  /**
   * Shows the questions, then sends a survey or its reminder.
   *
   * @param emailed whether links can be emailed, rather than handed to the user
   */
  record Survey(String review, SurveyResults survey, boolean emailed) implements LearningForm {
    @Override
    public String heading() {
      return survey.sent().isEmpty()
          ? "Send the survey of " + survey.audience().code()
          : "Remind " + survey.audience().code() + " who have not replied";
    }

    @Override
    public List<String> notes() {
      String people = Plural.count(survey.outstanding(), "person", "people");
      return Stream.concat(
              Stream.of(
                  (emailed
                          ? "We will email "
                              + people
                              + " a link that works once, without signing in."
                          : "Email is not set up, so we will show you a link for "
                              + Plural.choose(survey.outstanding(), "", "each of ")
                              + people
                              + ", to send yourself.")
                      + " They are asked:"),
              survey.questions().stream().map(result -> result.question().label()))
          .toList();
    }

    @Override
    public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
      return List.of();
    }

    @Override
    public String button(FormData form) {
      return emailed ? "Send" : "Create the links";
    }

    @Override
    public LearningCommand command(FormData form) {
      return new LearningCommand.SendSurvey(review, survey.audience(), !emailed);
    }

    @Override
    public FlashMessage done() {
      return emailed ? FlashMessage.SURVEY_SENT : FlashMessage.REQUEST_REPEATED;
    }
  }

  /** Asks before a comment is deleted. */
  record RemoveComment(
      String review, SurveyAudience audience, SurveyRepository.SurveyAnswer comment)
      implements LearningForm {
    @Override
    public String heading() {
      return "Remove this comment?";
    }

    @Override
    public List<String> notes() {
      return List.of(comment.answer(), "It will be deleted. You cannot undo this.");
    }

    @Override
    public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
      return List.of();
    }

    @Override
    public String button(FormData form) {
      return "Remove the comment";
    }

    @Override
    public LearningCommand command(FormData form) {
      return new LearningCommand.RemoveSurveyComment(review, audience, comment.id());
    }
  }
}
