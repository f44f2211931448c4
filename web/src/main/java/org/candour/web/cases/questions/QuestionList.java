package org.candour.web.cases.questions;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.SearchOffer;

/**
 * The questions on the Returns tab.
 *
 * @param all the most urgent first
 * @param beside those put to the agency whose return is open, oldest first
 * @param askUrl empty if the user cannot ask one
 * @param searchUrl empty if there is no agency that they can ask to search again
 */
public record QuestionList(
    List<QuestionCard> all,
    List<QuestionCard> beside,
    String askUrl,
    String searchUrl,
    List<SearchOffer> searchOffers) {
  public static QuestionList of(CaseQuestions questions, Optional<AgencyReturn> open) {
    return new QuestionList(
        questions.all().stream()
            .sorted(AgencyQuestion.MOST_URGENT)
            .map(question -> QuestionCard.of(questions, question))
            .toList(),
        questions.all().stream()
            .filter(
                question -> open.map(AgencyReturn::agency).equals(Optional.of(question.agency())))
            .filter(question -> question.status() != AgencyQuestion.Status.WITHDRAWN)
            .map(question -> QuestionCard.of(questions, question))
            .toList(),
        questions.canAsk() ? ReturnUrls.ask(questions.view()) : "",
        questions.searchable().isEmpty() ? "" : ReturnUrls.searchAgain(questions.view()),
        SearchOffer.in(questions.view()));
  }
}
