package org.candour.domain.criteria;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.storage.Stored;

/**
 * The result of evaluating a criterion: its description, its answer and the results of its
 * sub-conditions. Contains no fact values.
 */
@Stored
public record Finding(String says, Answer answer, List<Finding> parts) {
  public Finding {
    parts = List.copyOf(parts);
  }

  /**
   * The description of a finding whose sub-conditions must all be false. It is stored in the audit
   * trail.
   */
  static final String NONE = "none of these";

  /** Returns the descriptions of the leaves that determined the given answer. */
  public List<String> because(Answer wanted) {
    return deciding(wanted).map(Finding::says).distinct().toList();
  }

  /**
   * Explains the answer as a clause: which conditions are true and false, or which are still
   * unknown.
   */
  public String why() {
    List<Finding> deciding = deciding(answer).distinct().toList();
    return answer == Answer.NOT_KNOWN
        ? "this is not known: " + joinDescriptions(deciding.stream())
        : Stream.of(
                clause("the following applies: ", deciding, Answer.YES),
                clause("the following does not apply: ", deciding, Answer.NO))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", and "));
  }

  private static Optional<String> clause(String prefix, List<Finding> deciding, Answer answer) {
    return Optional.of(joinDescriptions(deciding.stream().filter(f -> f.answer == answer)))
        .filter(text -> !text.isEmpty())
        .map(prefix::concat);
  }

  private static String joinDescriptions(Stream<Finding> leaves) {
    return leaves.map(Finding::says).collect(Collectors.joining("; "));
  }

  /**
   * Returns the leaves that determined the answer. Sub-conditions with a different result had no
   * effect and are skipped.
   */
  private Stream<Finding> deciding(Answer wanted) {
    if (answer != wanted) {
      return Stream.empty();
    }
    Answer below = says.equals(NONE) ? wanted.not() : wanted;
    return parts.isEmpty()
        ? Stream.of(this)
        : parts.stream().flatMap(finding -> finding.deciding(below));
  }
}
