package org.candour.engine.scrutiny;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.domain.journal.HashChain;
import org.candour.domain.rule.Reason;

/**
 * A reproducible method of drawing an audit sample. Each case's number is the SHA-256 hash of the
 * seed, a space and its reference, in UTF-8, and the cases with the lowest numbers are drawn. The
 * method is the product's own; no framework defines one.
 *
 * @param seed 1 to {@value #LONGEST_SEED} letters, digits or hyphens
 * @param size the number of cases, from 1 to {@value #MOST}
 */
public record SampleDraw(String seed, int size) {
  /** The maximum sample size, which is as many cases as one person can read carefully. */
  public static final int MOST = 50;

  /** The maximum length of a seed. */
  public static final int LONGEST_SEED = 40;

  /**
   * Returns whether a text is a valid seed. Seeds stay in the audit trail permanently, so free text
   * is not allowed.
   */
  public static boolean isSeed(String text) {
    return text.matches("[A-Za-z0-9-]{1," + LONGEST_SEED + "}");
  }

  /** Returns what is wrong with the parameters of a draw. */
  public static List<Reason> validate(String seed, int size, LocalDate from, LocalDate to) {
    List<Reason> errors = new ArrayList<>();
    if (size < 1 || size > MOST) {
      errors.add(Reason.input("size", "The sample size must be between 1 and " + MOST + " cases."));
    }
    if (!isSeed(seed)) {
      errors.add(
          Reason.input(
              "seed",
              "The seed must be 1 to "
                  + LONGEST_SEED
                  + " letters (a to z), numbers or hyphens, with no spaces."));
    }
    if (to.isBefore(from)) {
      errors.add(Reason.input("to", "The end date must be the same as or after the start date."));
    }
    return errors;
  }

  /** Draws from these references and returns the sample in draw order. */
  public List<String> of(Collection<String> population) {
    return ordered(population).stream().limit(size).toList();
  }

  /** Returns the distinct references in the seed's draw order. */
  List<String> ordered(Collection<String> references) {
    return references.stream()
        .distinct()
        .sorted(Comparator.comparing(this::number).thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /** Returns the number by which a case is drawn, in hex. */
  public String number(String reference) {
    return sha256(seed + " " + reference);
  }

  /** Returns the fingerprint of a population: the hex SHA-256 hash of its sorted references. */
  public static String hash(Collection<String> population) {
    return sha256(
        population.stream().distinct().sorted().map(r -> r + "\n").collect(Collectors.joining()));
  }

  private static String sha256(String text) {
    return HexFormat.of()
        .formatHex(HashChain.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
