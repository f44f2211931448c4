package org.candour.domain.body;

import java.time.LocalDate;
import java.time.Period;
import java.util.Optional;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * A chair's term of office.
 *
 * @param since the first day of the current term, if the framework specifies it
 * @param ends whether the chair must pass on at the end, or only normally does
 */
public record ChairTerm(Period length, Optional<LocalDate> since, Ends ends) {
  /** What happens when a term ends. */
  public enum Ends {
    /** The chair must pass on. */
    HARD("the chair changes"),
    /** The chair normally passes on, but the holder may continue if a reason is given. */
    NORMALLY("the chair normally changes, unless a reason is recorded");

    private final String text;

    Ends(String text) {
      this.text = text;
    }

    /** Describes the consequence, such as "the chair passes on". */
    String label() {
      return text;
    }
  }

  public ChairTerm {
    if (!LocalDate.EPOCH.plus(length).isAfter(LocalDate.EPOCH)) {
      throw new IllegalArgumentException("a term lasts at least a day");
    }
  }

  /** Returns the last day of the current term. */
  public Optional<LocalDate> last() {
    return since.map(first -> first.plus(length).minusDays(1));
  }

  /** Returns whether the term has expired by the given day. */
  public boolean hasExpired(LocalDate day) {
    return last().map(day::isAfter).orElse(false);
  }

  /**
   * Describes the term's status on a day, as a sentence to append to the description of the chair.
   */
  String describeStatus(LocalDate day) {
    String normally = ends == Ends.NORMALLY ? "normally " : "";
    if (!hasExpired(day)) {
      return " The term is " + normally + describe(length) + upTo() + ".";
    }
    return " The term of "
        + describe(length)
        + " ended on "
        + Sentence.day(last().orElseThrow())
        + ": "
        + ends.label()
        + ".";
  }

  /** Describes the term's length and what happens when it ends. */
  String describe() {
    return "The term is "
        + describe(length)
        + since.map(day -> ", from " + Sentence.day(day)).orElse("")
        + ". When it ends, "
        + ends.label()
        + ".";
  }

  private String upTo() {
    return last().map(day -> ", up to " + Sentence.day(day)).orElse("");
  }

  static String describe(Period period) {
    long months = period.toTotalMonths();
    return months % 12 == 0 ? Plural.count(months / 12, "year") : Plural.count(months, "month");
  }
}
