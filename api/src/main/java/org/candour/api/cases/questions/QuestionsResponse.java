package org.candour.api.cases.questions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.family.PersonConcerned;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.domain.journal.QuestionEvent;
import org.candour.engine.access.SearchChange;
import org.candour.engine.assessment.AgencyQuestion;

/**
 * The questions of a case that the caller may see, oldest first.
 *
 * @param askable the agencies that the caller can ask
 */
public record QuestionsResponse(List<QuestionResponse> questions, List<String> askable)
    implements JsonResponse {
  /**
   * One question, identified by the sequence number of its entry.
   *
   * @param changes who is new or changed since the agency last searched; absent unless it has yet
   *     to search again
   */
  public record QuestionResponse(
      long place,
      String review,
      String step,
      String agency,
      QuestionEvent.Cause cause,
      Optional<String> text,
      LocalDate askedOn,
      LocalDate dueOn,
      Optional<LocalDate> missedOn,
      AgencyQuestion.Status status,
      Optional<ReplyResponse> reply,
      Optional<List<ChangeResponse>> changes) {}

  /** How one member of the family differs from what an agency last searched for. */
  public record ChangeResponse(String member, String name, SearchChange change) {}

  /** A reply, with the sequence numbers of the entries that attached its files. */
  public record ReplyResponse(
      long place,
      LocalDate repliedOn,
      Optional<String> text,
      Optional<Boolean> holdsInformation,
      Optional<String> givenBy,
      boolean restricted,
      List<Long> files) {}

  static QuestionsResponse of(CaseQuestions questions) {
    return new QuestionsResponse(
        questions.all().stream()
            .map(
                question ->
                    of(question, questions.isRestricted(question), questions.peopleIn(question)))
            .toList(),
        List.copyOf(questions.askable().keySet()));
  }

  private static List<ChangeResponse> changes(List<PersonConcerned> people) {
    return people.stream()
        .flatMap(
            person ->
                person.changes().stream()
                    .map(change -> new ChangeResponse(person.member().id(), person.name(), change)))
        .toList();
  }

  private static QuestionResponse of(
      AgencyQuestion question, boolean restricted, List<PersonConcerned> people) {
    return new QuestionResponse(
        question.id(),
        question.asked().review(),
        question.asked().step(),
        question.agency(),
        question.cause(),
        question.text(),
        question.askedOn(),
        question.dueOn(),
        question.missed(),
        question.status(),
        question
            .reply()
            .map(
                reply ->
                    new ReplyResponse(
                        reply.sequence(),
                        reply.happened().day(),
                        question.replyText(),
                        question.holdsInformation(),
                        question.replyGivenBy(),
                        restricted,
                        question.replyFiles().stream().sorted().toList())),
        people.isEmpty() ? Optional.empty() : Optional.of(changes(people)));
  }
}
