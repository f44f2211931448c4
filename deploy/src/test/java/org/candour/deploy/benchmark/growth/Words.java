package org.candour.deploy.benchmark.growth;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Seeded text: plain prose, and invented words by which a generated item is found in an answer. */
final class Words {
  /** A word that most passages of prose contain. */
  static final String COMMON = "school";

  private static final List<String> PLAIN =
      List.of(
          """
          the a visit home school nurse mother father worker call concern plan meeting record was \
          were had not seen made about after before during attended missed appointment referral \
          police health reported said agreed review support family injury advice given further \
          contact letter"""
              .split(" "));
  private static final List<String> STREETS = List.of("Road", "Street", "Close");
  private static final int WORDS_IN_A_SENTENCE = 12;

  private final Random random;
  private final Set<String> invented = new HashSet<>();

  Words(long seed) {
    random = new Random(seed);
  }

  /** Returns a word of eight letters that has not been returned before. */
  String unique() {
    StringBuilder word = new StringBuilder();
    for (int syllable = 0; syllable < 4; syllable++) {
      word.append(letter("bdfgklmnprstvz")).append(letter("aeiou"));
    }
    return invented.add(word.toString()) ? capitalised(word.toString()) : unique();
  }

  List<String> unique(int count) {
    return Stream.generate(this::unique).limit(count).toList();
  }

  String name() {
    return unique() + " " + unique();
  }

  String address() {
    return address(unique());
  }

  String address(String street) {
    return "%d %s %s, Milton Keynes MK%d %d%c%c"
        .formatted(
            between(1, 90),
            street,
            any(STREETS),
            between(1, 19),
            between(1, 9),
            letter("ABDEFGHJLNP"),
            letter("ABDEFGHJLNP"));
  }

  String prose(int sentences) {
    return Stream.generate(this::sentence).limit(sentences).collect(Collectors.joining(" "));
  }

  /** Returns two sentences that begin with this word. */
  String about(String word) {
    return word + ": " + prose(2);
  }

  /** Includes both bounds. */
  int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String sentence() {
    return capitalised(
        Stream.generate(() -> any(PLAIN))
            .limit(WORDS_IN_A_SENTENCE)
            .collect(Collectors.joining(" ", "", ".")));
  }

  private char letter(String letters) {
    return letters.charAt(random.nextInt(letters.length()));
  }

  private static String capitalised(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
