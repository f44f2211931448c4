package org.candour.application.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.IdentityChange;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.QuestionEvent.Cause;
import org.candour.domain.journal.QuestionEvent.QuestionAsked;
import org.candour.engine.access.AgencySearches;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;

/**
 * The questions that ask agencies to search their records again, because who a case is about has
 * changed since they replied. An agency that still owes its return sees the change on its form.
 */
record SearchQuestions(CommandContext context, CaseUpdate update) {

  private static final Map<String, Value> ABOUT_NEW_SUBJECT =
      Map.of(
          QuestionAsked.TEXT,
          new Value.Text(
              "A person has been added to this review since your return. Please search your records for them. Do you hold any information?"));

  /** Returns the questions that the new entries raise. */
  List<JournalEvent> raised() {
    if (update.appended().stream().noneMatch(entry -> IdentityChange.changesFacts(entry.event()))
        || AgencyQuestion.hasEnded(update.after())) {
      return List.of();
    }
    List<AgencyReturn> answered =
        AgencyReturn.in(update.after()).stream()
            .filter(
                asked ->
                    asked.takesQuestions()
                        && asked.status().isAnswered()
                        && !asked.review().isSetAside())
            .toList();
    if (answered.isEmpty()) {
      return List.of();
    }
    List<IdentityChange> changes =
        update.appended().stream()
            .flatMap(
                entry ->
                    IdentityChange.madeBy(entry, context.data(), update.caseId(), update.journal())
                        .stream())
            .toList();
    if (changes.isEmpty()) {
      return List.of();
    }
    return changes.contains(IdentityChange.SUBJECT_ADDED)
        ? ask(answered, ABOUT_NEW_SUBJECT)
        : ask(answered.stream().filter(AgencyReturn::isNil).toList(), Map.of());
  }

  /** An agency is not asked what it has yet to answer, because it will use the latest details. */
  private List<JournalEvent> ask(List<AgencyReturn> returns, Map<String, Value> answers) {
    LocalDate due =
        context.data().calendar().after(context.today(), AgencySearches.WORKING_DAYS_TO_REPLY);
    List<AgencyQuestion> open =
        AgencyQuestion.in(update.derived().caseFile().journal(), update.after()).stream()
            .filter(question -> question.cause() == Cause.CORRECTION && question.awaitsReply())
            .filter(question -> question.asked().answers().keySet().equals(answers.keySet()))
            .toList();
    return returns.stream()
        .filter(
            sent ->
                open.stream().noneMatch(question -> question.isAbout(sent.key(), sent.agency())))
        .<JournalEvent>map(
            sent ->
                new QuestionAsked(
                    sent.review().review(),
                    sent.duty().id(),
                    sent.agency(),
                    due,
                    Cause.CORRECTION,
                    answers))
        .toList();
  }
}
