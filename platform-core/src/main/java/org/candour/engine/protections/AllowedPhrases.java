package org.candour.engine.protections;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionKey;

/**
 * The phrases that people have allowed, by the answer that they come from. A phrase stays withheld
 * until every protection of that answer allows it.
 */
record AllowedPhrases(ProtectionHistory history, Map<AnswerKey, Set<ProtectionKey>> protections) {

  /** Returns a test of whether a normalised phrase of an answer is allowed. */
  Predicate<String> from(AnswerKey source) {
    List<Set<String>> allowed =
        protections.getOrDefault(source, Set.of()).stream().map(history::allowed).toList();
    return phrase -> !allowed.isEmpty() && allowed.stream().allMatch(each -> each.contains(phrase));
  }

  /** The same for another record's words, which the given entry recorded. */
  Predicate<String> recordedBy(long sequence) {
    return history.allowed(ProtectionKey.quotation(sequence))::contains;
  }
}
