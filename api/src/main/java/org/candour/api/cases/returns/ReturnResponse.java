package org.candour.api.cases.returns;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.cases.QuestionResponse;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.time.EventTime;

/**
 * An agency's return, as seen by its staff.
 *
 * @param answers the possible answers; empty if the return is simply made or not
 * @param asks the further questions
 * @param readers who will be able to read it once it is sent
 * @param words the business unit's covering message
 * @param saved the draft answers
 * @param sent the submission, unless withdrawn
 * @param agreedFirst whether an agency manager must approve it before it is sent
 * @param colleagues the possible approvers
 * @param word the approval request, if any
 */
public record ReturnResponse(
    String reference,
    String review,
    String step,
    String name,
    String agency,
    String agencyName,
    List<Option> answers,
    List<QuestionResponse> asks,
    List<String> readers,
    Optional<String> words,
    List<SavedResponse> saved,
    Optional<SentResponse> sent,
    boolean agreedFirst,
    List<ReturnView.Colleague> colleagues,
    Optional<ApprovalRequestResponse> word)
    implements JsonResponse {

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
        view.locator().reference(),
        view.locator().review(),
        view.locator().step(),
        view.duty().name(),
        view.locator().agency(),
        view.agencyName(),
        view.duty().answers().stream().map(ReturnResponse::of).toList(),
        view.askedQuestions().stream().map(QuestionResponse::of).toList(),
        view.readers(),
        view.text(),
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
                        sent.sequence(), sent.by(), sent.when(), sent.answer(), sent.read())),
        view.duty().agreedFirst(),
        view.colleagues(),
        view.approval()
            .map(
                approval ->
                    new ApprovalRequestResponse(
                        approval.writer(),
                        approval.manager(),
                        approval.at(),
                        approval.viewerApproves(),
                        approval.answer(),
                        approval.handedBack())));
  }

  private static Option of(Option answer) {
    return answer;
  }
}
