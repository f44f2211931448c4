package org.candour.api.returns;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.cases.QuestionResponse;
import org.candour.api.json.JsonResponse;
import org.candour.application.returns.ReturnView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.time.EventTime;

/**
 * The return of an agency, as its people see it.
 *
 * @param answers how it may be answered; empty: it is answered or not
 * @param asks what is asked besides
 * @param readers who will be able to read it once it is sent
 * @param words what the business unit adds
 * @param saved what is saved and not sent
 * @param sent what was sent, as long as it is not taken back
 * @param agreedFirst whether a manager of the agency has to agree before it is sent
 * @param colleagues who can be asked to agree
 * @param word who was asked
 */
public record ReturnResponse(
    String reference,
    String review,
    String step,
    String name,
    String agency,
    String agencyName,
    List<AnswerResponse> answers,
    List<QuestionResponse> asks,
    List<String> readers,
    Optional<String> words,
    List<SavedResponse> saved,
    Optional<SentResponse> sent,
    boolean agreedFirst,
    List<ColleagueResponse> colleagues,
    Optional<ApprovalRequestResponse> word)
    implements JsonResponse {

  /** A colleague who can be asked to approve the return. */
  public record ColleagueResponse(String person, String name) {}

  /**
   * An approval request.
   *
   * @param theirs whether the caller is the approver
   * @param handedBack the approver's comment on handing it back; absent while it is pending
   */
  public record ApprovalRequestResponse(
      String writer,
      String manager,
      Instant at,
      boolean theirs,
      Optional<String> answer,
      Optional<String> handedBack) {}

  /** A possible answer. */
  public record AnswerResponse(String id, String label) {}

  /**
   * A saved draft answer.
   *
   * @param by its last editor
   * @param seen its revision number, sent back with any replacement (optimistic locking)
   */
  public record SavedResponse(String id, Value value, String by, Instant at, int seen) {}

  /**
   * The submitted return.
   *
   * @param place the sequence number of its journal entry
   * @param read when a decision-maker first read it; absent while it can still be withdrawn
   */
  public record SentResponse(
      long place, String by, EventTime when, String answer, Optional<Instant> read) {}

  static ReturnResponse of(ReturnView view) {
    return new ReturnResponse(
        view.at().reference(),
        view.at().review(),
        view.at().step(),
        view.duty().name(),
        view.at().agency(),
        view.agencyName(),
        view.duty().answers().stream().map(ReturnResponse::of).toList(),
        view.asks().stream().map(QuestionResponse::of).toList(),
        view.readers(),
        view.words(),
        view.saved().stream()
            .map(
                saved ->
                    new SavedResponse(
                        saved.field(), saved.value(), saved.by(), saved.at(), saved.number()))
            .toList(),
        view.sent()
            .map(
                sent ->
                    new SentResponse(
                        sent.place(), sent.by(), sent.when(), sent.answer(), sent.read())),
        view.duty().agreedFirst(),
        view.colleagues().stream()
            .map(colleague -> new ColleagueResponse(colleague.person().value(), colleague.name()))
            .toList(),
        view.word()
            .map(
                approval ->
                    new ApprovalRequestResponse(
                        approval.writer(),
                        approval.manager(),
                        approval.at(),
                        approval.theirs(),
                        approval.answer(),
                        approval.handedBack())));
  }

  private static AnswerResponse of(Option answer) {
    return new AnswerResponse(answer.id(), answer.label());
  }
}
