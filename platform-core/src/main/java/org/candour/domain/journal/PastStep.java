package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * A step that was done before its review was added to the service.
 *
 * @param ofCase whether it is a duty of the case as a whole, whose ids are apart from the review's
 * @param outcome the id of its option, outcome or answer
 * @param answers the answers that a deadline or a branch depends on, and who was appointed
 */
@Stored
public record PastStep(
    String step,
    boolean ofCase,
    LocalDate on,
    Optional<String> outcome,
    Map<String, Value> answers) {
  /** The answer key for the name of the person whom a step appointed. */
  public static final String APPOINTEE = "appointee-name";

  public PastStep {
    answers = Map.copyOf(answers);
  }
}
