package org.candour.config.example;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.rule.Sentence;

/**
 * Matches an example's {@code says} against a message, in its current or its former wording.
 *
 * <p>Partnerships store their own examples, and an upgrade never edits them. An example that quotes
 * a message must therefore keep passing after the message is reworded.
 */
final class FormerWording {
  private static final String FILE = "/examples/former-wording.txt";
  private static final Pattern ABSENCE =
      Pattern.compile(" (?:(There is no representative from)|Not present:) (.+?)\\.(?= |$)");
  private static final Pattern ABSENCES = Pattern.compile("(?:" + ABSENCE.pattern() + ")+");

  /** A fragment of a message, and the text that it replaced. */
  record Rewording(String current, String former) {}

  /** Loads the list on first use, which is when a quotation does not match the current wording. */
  private static final class Bundled {
    static final List<Rewording> ALL = read();
  }

  private FormerWording() {}

  /** Returns whether the message contains the quotation, or did before it was reworded. */
  static boolean contains(String message, String quotation) {
    return message.contains(quotation)
        || contains(message, quotation, Bundled.ALL)
        || contains(withWhoIsNeeded(message), quotation, Bundled.ALL);
  }

  /** Restores the sentence that repeated which representatives a meeting lacks. */
  private static String withWhoIsNeeded(String message) {
    return ABSENCES
        .matcher(message)
        .replaceAll(
            absences -> {
              List<String> needed =
                  ABSENCE
                      .matcher(absences.group())
                      .results()
                      .map(
                          one ->
                              (one.group(1) == null ? "" : "a representative from ") + one.group(2))
                      .toList();
              return Matcher.quoteReplacement(
                  absences.group() + " To become quorate you need " + Sentence.and(needed) + ".");
            });
  }

  /**
   * Reads each reworded fragment both ways, because a short fragment may also occur in text that
   * was never reworded, such as a name.
   */
  static boolean contains(String message, String quotation, List<Rewording> rewordings) {
    List<Rewording> present =
        rewordings.stream().filter(rewording -> message.contains(rewording.current())).toList();
    // For each position in the message, the lengths of the quotation's prefixes that end there.
    List<BitSet> matched = Stream.generate(BitSet::new).limit(message.length() + 1L).toList();
    for (int at = 0; at < message.length(); at++) {
      matched.get(at + 1).or(advance(matched.get(at), message.substring(at, at + 1), quotation));
      for (Rewording rewording : present) {
        if (message.startsWith(rewording.current(), at)) {
          matched
              .get(at + rewording.current().length())
              .or(advance(matched.get(at), rewording.former(), quotation));
        }
      }
    }
    return matched.get(message.length()).get(quotation.length());
  }

  /** Returns the prefix lengths that match after reading the text. A complete match is kept. */
  private static BitSet advance(BitSet before, String text, String quotation) {
    BitSet lengths = (BitSet) before.clone();
    for (int at = 0; at < text.length() && !lengths.get(quotation.length()); at++) {
      lengths.set(0);
      BitSet next = new BitSet();
      for (int length = 0; length >= 0; length = lengths.nextSetBit(length + 1)) {
        if (quotation.charAt(length) == text.charAt(at)) {
          next.set(length + 1);
        }
      }
      lengths = next;
    }
    return lengths;
  }

  private static List<Rewording> read() {
    try (InputStream in = FormerWording.class.getResourceAsStream(FILE)) {
      return new String(Objects.requireNonNull(in, FILE).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("|"))
          .map(line -> line.split("\\|", -1))
          .map(cells -> new Rewording(cells[1], cells[2]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
