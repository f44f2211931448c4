package org.candour.application.records.audittrail;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;

/**
 * Writes the results of a course's surveys for its export, as its Actions and learning tab shows
 * them.
 */
record SurveyExport(
    PartnershipId partnership, SurveyRepository surveys, CaseView view, LocalDate today) {
  /** Returns empty text unless the reader can see a survey that has replies. */
  String text() {
    StringBuilder text = new StringBuilder();
    for (ReviewStatus review : view.assessment().reviews()) {
      if (view.reads(review.review())) {
        review.type().steps().stream()
            .flatMap(step -> step.items().survey().stream())
            .forEach(audience -> append(text, review.review(), audience));
      }
    }
    return text.toString();
  }

  private void append(StringBuilder text, String review, SurveyAudience audience) {
    SurveyRepository.Survey survey = new SurveyRepository.Survey(view.id(), review, audience);
    int replies = surveys.replied(partnership, survey).size();
    if (replies == 0) {
      return;
    }
    text.append("\nSurvey of " + audience.code() + "\nReplies: " + replies + "\n");
    if (replies < Course.MIN_REPLIES) {
      text.append("Results are withheld until " + Course.MIN_REPLIES + " people have replied.\n");
      return;
    }
    text.append("The answers are anonymous, so they are not in the journal.\n");
    List<SurveyRepository.SurveyAnswer> all = surveys.answers(partnership, survey);
    Course course = new LearningJournal(view.history()).course(review);
    for (Field question : course.questions(audience, view.frameworks(), today)) {
      List<String> answers =
          all.stream()
              .filter(answer -> answer.question().equals(question.id()))
              .map(SurveyRepository.SurveyAnswer::answer)
              .toList();
      if (answers.isEmpty()) {
        continue;
      }
      text.append("\n" + question.label() + "\n");
      for (Option option : question.options()) {
        long count = answers.stream().filter(option.id()::equals).count();
        text.append("  " + option.label() + ": " + count + "\n");
      }
      if (question.options().isEmpty()) {
        answers.forEach(comment -> text.append("  - " + comment.replace("\n", "\n    ") + "\n"));
      }
    }
  }
}
