package org.candour.domain.form;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.TimeOfDayParser;

/**
 * Helpers for chronology fields, which list what an agency did and when. Every entry has a date and
 * an event; the policy defines the other columns.
 */
public final class Chronology {
  /** The maximum number of entries in one chronology. */
  public static final int MAX_ENTRIES = 5_000;

  public static final String DAY = "day";
  public static final String TIME = "time";
  public static final String SOURCE = "source";
  public static final String EVENT = "event";
  public static final String MEANING = "meaning";

  /** An optional yes or no column: whether any subject of the review was seen. */
  public static final String SEEN = "subject-seen";

  /**
   * Qualifies a yes in {@link #SEEN}: the member ids of those who were seen, separated by commas.
   * It is not a column, and it holds no name to erase.
   */
  public static final String WHO_SEEN = "whoSeen";

  /** An optional yes or no column: whether the agency regards the event as key. */
  public static final String KEY_EVENT = "key-event";

  /**
   * The start of a text that can only be a time: 21:30, as an upload writes it, 9am or 2130 hrs.
   */
  private static final Pattern STARTS_WITH_CLOCK =
      Pattern.compile(
          "\\d{2}:\\d{2}\\b|\\d{1,2}(?:[:.]\\d{2})? ?[ap]\\.?m\\b|\\d{4} ?hrs[:,]",
          Pattern.CASE_INSENSITIVE);

  /** How much of an event's text can be about its time. */
  private static final int LONGEST_CLOCK = 40;

  private Chronology() {}

  /** Returns the default columns, used when the policy defines none. */
  public static Map<String, String> defaultColumns() {
    Map<String, String> columns = new LinkedHashMap<>();
    columns.put(DAY, "Date");
    columns.put(TIME, "Time");
    columns.put(SOURCE, "Source");
    columns.put(EVENT, "What happened");
    columns.put(MEANING, "What it means, or what was done");
    return columns;
  }

  /**
   * Creates a chronology field.
   *
   * @param columns column labels by id, in the policy's order; the date and event columns are added
   *     if missing
   */
  public static Field field(
      String id,
      String label,
      Optional<String> hint,
      Optional<String> none,
      Map<String, String> columns) {
    return new Field(
        id,
        label,
        hint,
        FieldKind.CHRONOLOGY,
        List.of(),
        true,
        none,
        false,
        parts(columns),
        false,
        MAX_ENTRIES,
        Optional.empty(),
        FactRules.NONE,
        Optional.empty(),
        QuestionGuess.of(id, FieldKind.CHRONOLOGY));
  }

  private static List<GroupSubfield> parts(Map<String, String> columns) {
    Map<String, String> all = new LinkedHashMap<>();
    for (String needed : List.of(DAY, EVENT)) {
      if (!columns.containsKey(needed)) {
        all.put(needed, defaultColumns().getOrDefault(needed, needed));
      }
    }
    all.putAll(columns);
    return all.entrySet().stream().map(column -> part(column.getKey(), column.getValue())).toList();
  }

  private static GroupSubfield part(String id, String name) {
    FieldKind kind =
        switch (id) {
          case DAY -> FieldKind.DAY;
          case TIME, SOURCE -> FieldKind.TEXT;
          case SEEN, KEY_EVENT -> FieldKind.YES_NO;
          default -> FieldKind.NARRATIVE;
        };
    Field field = Field.ofPersonal(id, name, kind);
    return new GroupSubfield(field, id.equals(DAY) || id.equals(EVENT));
  }

  /**
   * Returns the cells that a row of a list or chronology may have. A row that was saved under an
   * earlier version of the policy keeps its {@link #KEY_EVENT}, even if the chronology no longer
   * asks for it.
   */
  public static List<GroupSubfield> acceptedParts(Field field) {
    if (field.kind() != FieldKind.CHRONOLOGY
        || field.parts().stream().anyMatch(part -> part.field().id().equals(KEY_EVENT))) {
      return field.parts();
    }
    List<GroupSubfield> parts = new ArrayList<>(field.parts());
    parts.add(part(KEY_EVENT, "Key event"));
    return parts;
  }

  /** Whether a field is a chronology that asks if the subject was seen. */
  public static boolean asksWhoSeen(Field field) {
    return field.kind() == FieldKind.CHRONOLOGY
        && field.parts().stream().anyMatch(part -> part.field().id().equals(SEEN));
  }

  /** Returns the ids of the subjects who were seen; none if the entry does not say. */
  public static List<String> whoSeen(Map<String, Value> entry) {
    return entry.get(WHO_SEEN) instanceof Value.Choice ids
        ? List.of(ids.option().split(",", -1))
        : List.of();
  }

  /** Returns the cells that say that these subjects, and no others, were seen. */
  public static Map<String, Value> sightingOf(Collection<String> members) {
    return Map.of(
        SEEN,
        new Value.YesNo(true),
        WHO_SEEN,
        new Value.Choice(String.join(",", new TreeSet<>(members))));
  }

  /** Returns the earliest possible date of an entry, or empty if unknown. */
  public static Optional<LocalDate> day(Map<String, Value> entry) {
    return Optional.ofNullable(entry.get(DAY)).flatMap(Value::knownDay).map(day -> day.first());
  }

  /**
   * Returns the entry's time of day if its time column starts with one, such as 2.30 pm. If it has
   * no such column, the event's text can start with a time on the clock.
   */
  public static Optional<LocalTime> time(Map<String, Value> entry) {
    if (entry.containsKey(TIME)) {
      return TimeOfDayParser.leading(timeText(entry));
    }
    return Optional.ofNullable(entry.get(EVENT))
        .map(Value::displayText)
        .filter(text -> STARTS_WITH_CLOCK.matcher(text).lookingAt())
        .map(text -> text.substring(0, Math.min(text.length(), LONGEST_CLOCK)))
        .flatMap(TimeOfDayParser::leading);
  }

  /** Returns the time column as it was written, or an empty string. */
  public static String timeText(Map<String, Value> entry) {
    return Optional.ofNullable(entry.get(TIME)).map(Value::displayText).orElse("");
  }

  /** Sorts the entries chronologically. The sort is stable. */
  public static Value.Rows sorted(List<Map<String, Value>> entries) {
    return new Value.Rows(inOrder(entries, entry -> entry));
  }

  /**
   * Orders things by the date and time in their cells. Those without a time come first on their
   * day, and undated ones come last. The sort is stable.
   */
  public static <T> List<T> inOrder(List<T> entries, Function<T, Map<String, Value>> cells) {
    return inOrder(entries, cells, Chronology::secondOfDay);
  }

  /** The same, with another way to order a day's entries. */
  public static <T> List<T> inOrder(
      List<T> entries,
      Function<T, Map<String, Value>> cells,
      ToIntFunction<Map<String, Value>> withinDay) {
    // Reading a time is slow, so it is done once for each entry and not for each comparison.
    record Timed<E>(E entry, long day, int time) {}
    return entries.stream()
        .map(
            entry -> {
              Map<String, Value> own = cells.apply(entry);
              return new Timed<>(
                  entry, day(own).orElse(LocalDate.MAX).toEpochDay(), withinDay.applyAsInt(own));
            })
        .sorted(Comparator.<Timed<T>>comparingLong(Timed::day).thenComparingInt(Timed::time))
        .map(Timed::entry)
        .toList();
  }

  /** Returns the second of the day at which an entry happened, or -1 if it gives no time. */
  public static int secondOfDay(Map<String, Value> entry) {
    return time(entry).map(LocalTime::toSecondOfDay).orElse(-1);
  }

  /** Summarises the entries as a count and date range, since the full list could fill pages. */
  static String summary(Value.Rows entries) {
    int size = entries.rows().size();
    String count = Plural.groupedCount(size, "entry", "entries");
    List<Value> days =
        inOrder(entries.rows(), entry -> entry).stream()
            .filter(entry -> day(entry).isPresent())
            .flatMap(entry -> Stream.ofNullable(entry.get(DAY)))
            .toList();
    if (days.isEmpty()) {
      return count;
    }
    String first = days.get(0).displayText();
    String last = days.get(days.size() - 1).displayText();
    return count + (first.equals(last) ? ", of " + first : ", " + first + " to " + last);
  }
}
