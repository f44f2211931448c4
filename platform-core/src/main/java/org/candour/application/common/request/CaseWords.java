package org.candour.application.common.request;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;

/**
 * The hashes of the words in a case's personal values, which include every name in it. They rule a
 * case out of a search without its journal, which costs far more to read.
 */
final class CaseWords {
  private final int[] hashes;

  CaseWords(List<StoredValue> values) {
    hashes =
        values.stream()
            .flatMap(value -> value.content().stream())
            .flatMap(content -> textsIn(JournalFormat.readValue(content.array())))
            .flatMap(text -> SearchNormaliser.terms(text).stream())
            .mapToInt(String::hashCode)
            .distinct()
            .sorted()
            .toArray();
  }

  private static Stream<String> textsIn(Value value) {
    if (value.open() instanceof Value.Rows group) {
      return group.rows().stream()
          .flatMap(row -> row.values().stream())
          .flatMap(CaseWords::textsIn);
    }
    return value.open() instanceof Value.Text text ? Stream.of(text.text()) : Stream.empty();
  }

  /** Returns false only if the case has none of these {@link SearchNormaliser#terms}. */
  boolean mayHaveAny(Set<String> words) {
    return words.stream().anyMatch(word -> Arrays.binarySearch(hashes, word.hashCode()) >= 0);
  }

  long bytes() {
    return (long) Integer.BYTES * hashes.length;
  }
}
