package org.candour.api.returns;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.cases.AskBody;
import org.candour.api.json.JsonBody;
import org.candour.casework.returns.ReturnView;
import org.candour.criteria.Value;
import org.candour.form.Option;
import org.candour.time.When;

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
public record ReturnBody(
    String reference,
    String review,
    String step,
    String name,
    String agency,
    String agencyName,
    List<AnswerBody> answers,
    List<AskBody> asks,
    List<String> readers,
    Optional<String> words,
    List<SavedBody> saved,
    Optional<SentBody> sent,
    boolean agreedFirst,
    List<ColleagueBody> colleagues,
    Optional<WordBody> word)
    implements JsonBody {

  /** A colleague who can be asked to approve the return. */
  public record ColleagueBody(String person, String name) {}

  /**
   * An approval request.
   *
   * @param theirs whether the caller is the approver
   * @param handedBack the approver's comment on handing it back; absent while it is pending
   */
  public record WordBody(
      String writer,
      String manager,
      Instant at,
      boolean theirs,
      Optional<String> answer,
      Optional<String> handedBack) {}

  /** A possible answer. */
  public record AnswerBody(String id, String label) {}

  /**
   * A saved draft answer.
   *
   * @param by its last editor
   * @param seen its revision number, sent back with any replacement (optimistic locking)
   */
  public record SavedBody(String id, Value value, String by, Instant at, int seen) {}

  /**
   * The submitted return.
   *
   * @param place the sequence number of its journal entry
   * @param read when a decision-maker first read it; absent while it can still be withdrawn
   */
  public record SentBody(long place, String by, When when, String answer, Optional<Instant> read) {}

  static ReturnBody of(ReturnView view) {
    return new ReturnBody(
        view.at().reference(),
        view.at().review(),
        view.at().step(),
        view.duty().name(),
        view.at().agency(),
        view.agencyName(),
        view.duty().answers().stream().map(ReturnBody::of).toList(),
        view.asks().stream().map(AskBody::of).toList(),
        view.readers(),
        view.words(),
        view.saved().stream()
            .map(one -> new SavedBody(one.field(), one.value(), one.by(), one.at(), one.number()))
            .toList(),
        view.sent()
            .map(one -> new SentBody(one.place(), one.by(), one.when(), one.answer(), one.read())),
        view.duty().agreedFirst(),
        view.colleagues().stream()
            .map(one -> new ColleagueBody(one.person().value(), one.name()))
            .toList(),
        view.word()
            .map(
                one ->
                    new WordBody(
                        one.writer(),
                        one.manager(),
                        one.at(),
                        one.theirs(),
                        one.answer(),
                        one.handedBack())));
  }

  private static AnswerBody of(Option answer) {
    return new AnswerBody(answer.id(), answer.label());
  }
}
