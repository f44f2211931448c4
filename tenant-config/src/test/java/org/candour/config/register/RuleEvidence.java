package org.candour.config.register;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.candour.config.example.Example;

/**
 * One line of {@code register/evidence.csv}: the state of a source rule in the product.
 *
 * @param detail the tests of an enforced or recorded rule, separated by spaces; the steps that show
 *     guidance, as {@code review/step}; or why a rule remains
 */
public record RuleEvidence(String rule, State state, String detail) {
  private static final String BREACH = "Breach.";

  public enum State {
    /** The product refuses or flags a breach, or calculates what the rule asks. */
    ENFORCED,
    /** The product asks for what the rule wants, or infers it, and keeps it without judging it. */
    RECORDED,
    /** The product shows the rule beside the work, and records nothing about it. */
    GUIDANCE,
    /** The rule only informs, so the product has nothing to do. */
    BACKGROUND,
    /** The product does not yet do what the rule asks. */
    REMAINS
  }

  /** Returns all lines, in file order. */
  public static List<RuleEvidence> all() {
    try (InputStream in =
        Objects.requireNonNull(RuleEvidence.class.getResourceAsStream("/register/evidence.csv"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .skip(1)
          .map(line -> line.split(",", 3))
          .map(
              cells ->
                  new RuleEvidence(
                      cells[0], State.valueOf(cells[1].toUpperCase(Locale.ROOT)), cells[2]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the named test methods, each as {@code Class#method}. */
  List<String> methods() {
    return tests().stream().filter(name -> name.contains("#")).toList();
  }

  /** Returns the ids of the named examples, which are in the rule's own framework. */
  List<String> examples() {
    return tests().stream()
        .filter(name -> !name.contains("#") && !name.startsWith(BREACH))
        .toList();
  }

  /** Whether this is a named example, or one of its rows. */
  public boolean names(Example example) {
    return examples().contains(example.id().replaceFirst("\\[\\d+]$", ""));
  }

  /** Returns the named constants of {@code Breach}. */
  public List<String> breaches() {
    return tests().stream()
        .filter(name -> name.startsWith(BREACH))
        .map(name -> name.substring(BREACH.length()))
        .toList();
  }

  /** Whether the line names tests or examples. */
  boolean isTested() {
    return state == State.ENFORCED || state == State.RECORDED;
  }

  private List<String> tests() {
    return isTested() ? List.of(detail.split(" ", -1)) : List.of();
  }
}
