package org.candour.web.cases.questions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.PersonConcerned;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.family.PeopleConcerned;
import org.candour.web.common.form.Question;

/**
 * View model of the page of one question.
 *
 * @param held the files that have been uploaded for a reply that is not yet sent
 * @param people whom the agency is asked to search for; none if it is not
 * @param letter the URL of the request letter; empty if the reader cannot download one
 * @param actions what else the reader can do, by the value of {@code do}
 */
public record QuestionPage(
    QuestionCard card,
    boolean search,
    List<PeopleConcerned.Person> people,
    String letter,
    String caseUrl,
    String back,
    boolean canChangeDate,
    boolean canReply,
    boolean onBehalf,
    boolean asksWhetherHeld,
    List<Question.Pick> held,
    Map<String, String> actions) {

  static QuestionPage of(
      CaseQuestions questions, AgencyQuestion question, List<HeldFile> held, boolean sendsEmail) {
    CaseView view = questions.view();
    Map<String, String> actions = new LinkedHashMap<>();
    // The business unit chases from Waiting for others, which a reviewer does not have.
    if (questions.canChase(question) && !view.caller().canManageCases()) {
      actions.put("chase", sendsEmail ? "Email a reminder" : "Record a chase");
    }
    if (questions.canWithdraw(question)) {
      actions.put("withdraw", "Withdraw the question");
    }
    if (questions.canRestrict(question) && questions.isRestricted(question)) {
      actions.put("lift", "Lift the restriction");
    } else if (questions.canRestrict(question)) {
      actions.put("restrict", "Restrict this reply");
    }
    List<PersonConcerned> people = questions.peopleIn(question);
    return new QuestionPage(
        QuestionCard.of(questions, question),
        question.cause().isSearch(),
        people.stream().map(person -> PeopleConcerned.Person.of(person, view)).toList(),
        AgencyReturn.find(
                view.assessment(),
                question.asked().review(),
                question.asked().step(),
                question.agency())
            .filter(
                asked ->
                    view.caller().canManageCases()
                        && !people.isEmpty()
                        && question.status().isOwed())
            .map(asked -> ReturnUrls.letter(view, asked))
            .orElse(""),
        CaseHeader.url(view),
        view.isLimited() ? CaseHeader.url(view) : ReturnUrls.tab(view),
        questions.canChangeDate(question),
        questions.canReply(question),
        view.caller().canActForOthers(),
        question.asksWhetherHeld(view.assessment()),
        held.stream().map(file -> new Question.Pick(file.token(), file.name(), true)).toList(),
        actions);
  }
}
