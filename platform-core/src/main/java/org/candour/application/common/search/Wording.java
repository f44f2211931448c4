package org.candour.application.common.search;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * One way of putting a question or a heading.
 *
 * @param stems its distinct stems, in order, without the commonest words
 * @param pairs each of those words with the next, however common, which tells "sign in" from "sign
 *     off"
 */
public record Wording(List<String> stems, List<String> pairs) {
  /** Takes the stem of every word, and a test of which positions hold a word that counts. */
  static Wording of(List<String> all, IntPredicate counts) {
    return new Wording(
        IntStream.range(0, all.size()).filter(counts).mapToObj(all::get).distinct().toList(),
        IntStream.range(0, all.size() - 1)
            .filter(counts)
            .mapToObj(i -> all.get(i) + " " + all.get(i + 1))
            .toList());
  }
}
