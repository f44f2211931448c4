package org.candour.casework.returns;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.cases.CaseView;
import org.candour.criteria.Value;
import org.candour.engine.access.ReturnReaders;
import org.candour.engine.progress.StepStanding;
import org.candour.form.Ask;
import org.candour.pathway.Step;
import org.candour.tenancy.PersonId;
import org.candour.time.When;

/**
 * A return as the people of its agency see it.
 *
 * @param standing the step, with what this agency owes in it
 * @param asks the questions that are put in this case
 * @param words what the business unit adds to them
 * @param saved what is saved and not sent
 * @param sent what was sent, as long as it is not taken back
 * @param word who was asked to agree to it, where somebody has to
 * @param colleagues who can be asked; none where nobody has to
 */
public record ReturnView(
    CaseView inCase,
    ReturnAt at,
    String agencyName,
    StepStanding standing,
    List<Ask> asks,
    Optional<String> words,
    List<Saved> saved,
    Optional<Sent> sent,
    Optional<Word> word,
    List<Colleague> colleagues) {
  public ReturnView {
    colleagues = List.copyOf(colleagues);
    asks = List.copyOf(asks);
    saved = List.copyOf(saved);
  }

  /** A return to which nobody else has to agree. */
  public ReturnView(
      CaseView inCase,
      ReturnAt at,
      String agencyName,
      StepStanding standing,
      List<Ask> asks,
      Optional<String> words,
      List<Saved> saved,
      Optional<Sent> sent) {
    this(inCase, at, agencyName, standing, asks, words, saved, sent, Optional.empty(), List.of());
  }

  /** Somebody who can agree to it. */
  public record Colleague(PersonId person, String name) {}

  /**
   * A manager of the agency was asked to agree.
   *
   * @param theirs whether whoever looks was asked
   * @param answer how the agency is to answer
   * @param handedBack what the manager said when they handed it back; empty while it waits
   */
  public record Word(
      String writer,
      String manager,
      Instant at,
      boolean theirs,
      Optional<String> answer,
      Optional<String> handedBack) {}

  /**
   * An answer that is saved.
   *
   * @param by who wrote it last
   * @param number how often it has been written
   */
  public record Saved(String field, Value value, String by, Instant at, int number) {
    /** Whether there is an answer, and not one that was taken out again. */
    public boolean says() {
      return !(value instanceof Value.Text text && text.text().isBlank());
    }
  }

  /**
   * What was sent.
   *
   * @param place its entry
   * @param answer how the agency answered, in words
   * @param read when the body that decides read it first; empty: it has not, and it may be taken
   *     back
   */
  public record Sent(long place, String by, When when, String answer, Optional<Instant> read) {}

  /** Who will be able to read it once it is sent. */
  public List<String> readers() {
    return inCase
        .assessment()
        .review(at.review())
        .map(
            review ->
                ReturnReaders.of(
                    inCase.frameworks().version(review.version()).orElse(inCase.framework()),
                    review.type(),
                    at.step()))
        .orElse(List.of());
  }

  /** The duty that it answers. */
  public Step.Obligation duty() {
    return (Step.Obligation) standing.step();
  }

  /** The answers that are saved, by question. */
  public Map<String, Value> answers() {
    return saved.stream().filter(Saved::says).collect(Collectors.toMap(Saved::field, Saved::value));
  }

  /** How often each answer has been written. */
  public Map<String, Integer> seen() {
    return saved.stream().collect(Collectors.toMap(Saved::field, Saved::number));
  }
}
