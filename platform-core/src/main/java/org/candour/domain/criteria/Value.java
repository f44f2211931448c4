package org.candour.domain.criteria;

import java.math.BigDecimal;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.rule.Plural;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.PartialDate;

/** The value of a fact or answer. */
public sealed interface Value {
  /** Returns the value without any {@link Personal} wrapper. */
  default Value open() {
    return this;
  }

  /** Returns its free text; empty if it is erased or of another kind. */
  default Optional<String> asText() {
    return open() instanceof Text typed ? Optional.of(typed.text()) : Optional.empty();
  }

  /** Returns the display text. An erased value is shown as erased. */
  String displayText();

  @Stored("yes-no")
  record YesNo(boolean yes) implements Value {
    @Override
    public String displayText() {
      return yes ? "Yes" : "No";
    }
  }

  /** One option from a coded list. */
  @Stored("choice")
  record Choice(String option) implements Value {
    @Override
    public String displayText() {
      return option;
    }
  }

  /** A date or an instant. */
  @Stored("moment")
  record Moment(EventTime when) implements Value {
    @Override
    public String displayText() {
      return when.displayText();
    }
  }

  /** A partial date: a year, or a year and month. */
  @Stored("partly")
  record Partly(int year, Optional<Integer> month) implements Value {
    private static final Pattern ISO = Pattern.compile("(\\d{4})(?:-(0[1-9]|1[0-2]))?");

    /** Rejects an implausible year or an invalid month. */
    public Partly {
      if (!EventTime.isValidInputYear(year)) {
        throw new IllegalArgumentException("Nobody can mean that year");
      }
      month.ifPresent(Month::of);
    }

    /** Parses {@code 2019-03} or {@code 2019}. Returns empty for anything else. */
    public static Optional<Value> parse(String text) {
      Matcher parts = ISO.matcher(text);
      if (!parts.matches() || !EventTime.isValidInputYear(Integer.parseInt(parts.group(1)))) {
        return Optional.empty();
      }
      Optional<Integer> month = Optional.ofNullable(parts.group(2)).map(Integer::parseInt);
      return Optional.of(new Partly(Integer.parseInt(parts.group(1)), month));
    }

    /** Formats the date as {@link #parse} parses it. */
    public String toIsoString() {
      return year + month.map(m -> (m < 10 ? "-0" : "-") + m).orElse("");
    }

    /** Returns the range of possible days. */
    PartialDate days() {
      return PartialDate.in(year, month);
    }

    @Override
    public String displayText() {
      return month
          .map(m -> Month.of(m).getDisplayName(TextStyle.FULL, Locale.UK) + " " + year)
          .orElse(Integer.toString(year));
    }
  }

  /** An integer. */
  @Stored("whole")
  record Whole(long amount) implements Value {
    @Override
    public String displayText() {
      return Long.toString(amount);
    }
  }

  /** An amount of money in pounds sterling, held in pence. */
  @Stored("money")
  record Money(long pence) implements Value {
    private static final BigDecimal LIMIT = BigDecimal.valueOf(1_000_000_000);

    /**
     * Parses pounds and pence, such as {@code £1,200.50}. A negative amount, a third decimal place
     * or a decimal comma gives empty, because guessing could be wrong by a factor of a thousand.
     */
    public static Optional<Money> parse(String text) {
      return NumberInput.parse(NumberInput.withoutUnit(text, "£"))
          .filter(pounds -> pounds.signum() >= 0 && pounds.compareTo(LIMIT) < 0)
          .map(pounds -> new Money(pounds.movePointRight(2).longValueExact()));
    }

    /** Returns pounds with two decimal places and no symbol, such as {@code 1200.50}. */
    public String toPlainString() {
      return BigDecimal.valueOf(pence, 2).toPlainString();
    }

    @Override
    public String displayText() {
      long size = Math.abs(pence);
      return (pence < 0 ? "-" : "")
          + String.format(Locale.UK, "£%,d", size / 100)
          + (size % 100 == 0 ? "" : String.format(Locale.UK, ".%02d", size % 100));
    }
  }

  /** Free text, which is always treated as personal data once recorded. */
  @Stored("text")
  record Text(String text) implements Value {
    @Override
    public String displayText() {
      return text;
    }
  }

  /**
   * One version of a document. Users give only its number, and the engine adds the rest.
   *
   * @param entry the sequence number of the entry that attached it
   * @param sha256 the hash of the file, in hex
   */
  @Stored("document")
  record Document(int version, long entry, String sha256) implements Value {
    /** Parses a version number. */
    public static Optional<Value> parse(String text) {
      return text.matches("[1-9][0-9]{0,5}")
          ? Optional.of(new Document(Integer.parseInt(text), 0, ""))
          : Optional.empty();
    }

    @Override
    public String displayText() {
      return "Version " + version + (sha256.isEmpty() ? "" : " (SHA-256 " + sha256 + ")");
    }
  }

  /** An explicit answer of "none". */
  @Stored("nil")
  record Nil() implements Value {
    @Override
    public String displayText() {
      return "None";
    }
  }

  /** A repeating group: one map of answers for each member. */
  @Stored("rows")
  record Rows(List<Map<String, Value>> rows) implements Value {
    public Rows {
      rows = rows.stream().map(Rows::inOrder).toList();
    }

    /** Sorts the keys, so that equal answers always serialise to the same bytes. */
    private static Map<String, Value> inOrder(Map<String, Value> row) {
      return Collections.unmodifiableMap(new TreeMap<>(row));
    }

    @Override
    public String displayText() {
      return Plural.count(rows.size(), "entry", "entries");
    }
  }

  /** An explicit answer of "not known". */
  @Stored("not-known")
  record NotKnown() implements Value {
    @Override
    public String displayText() {
      return "Not known";
    }
  }

  /** A value that has been lawfully erased. */
  @Stored("erased")
  record Erased() implements Value {
    /** The placeholder for erased words. */
    public static final String MARKER = "[erased by the business unit]";

    @Override
    public String displayText() {
      return "Erased";
    }
  }

  /**
   * Personal data. The journal holds only the commitment; the content is stored separately so that
   * it can be erased.
   *
   * @param id the key of the stored content
   * @param commitment the hex SHA-256 hash of salt and content
   */
  @Stored("personal")
  record Personal(String id, String commitment, Value content) implements Value {
    @Override
    public Value open() {
      return content.open();
    }

    @Override
    public String displayText() {
      return content.displayText();
    }
  }

  /** Returns the date or instant, if this value is one. */
  default Optional<EventTime> moment() {
    return open() instanceof Moment m ? Optional.of(m.when()) : Optional.empty();
  }

  /** Returns the range of possible days of a full or partial date, or empty for any other value. */
  default Optional<PartialDate> knownDay() {
    return open() instanceof Partly part
        ? Optional.of(part.days())
        : moment().map(when -> PartialDate.of(when.day()));
  }
}
