package org.candour.application.cases.returns;

import static org.candour.application.common.imports.ImportRow.quote;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.returns.ChronologyTarget.Entry;
import org.candour.application.common.imports.CellDate;
import org.candour.application.common.imports.CellDateParser;
import org.candour.application.common.imports.CellDateParser.Order;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.imports.ImportTarget;
import org.candour.application.common.imports.YesOrNo;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.ChronologyDates;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.time.TimeOfDayParser;
import org.candour.engine.family.SeenSubjects;

/** Parses the rows of one file into chronology entries. */
final class ChronologyRowParser implements ImportTarget.RowParser<Entry> {
  static final String CHANGE_ORDER = " Correct them, or change “Dates have the month first”.";

  private static final Set<String> NOT_KNOWN = Set.of("not known", "unknown", "n/k", "n/a", "?");

  /** A spreadsheet drops the last zero of 9.30, because it takes it for a number. */
  private static final Pattern TIME_AS_NUMBER = Pattern.compile("([01]?\\d|2[0-3])\\.[1-5]");

  private static final Pattern FRACTION_OF_DAY = Pattern.compile("0\\.\\d{3,}");

  /** In Chronolator, a source that starts with one of these marks the author's own note. */
  private static final Pattern AUTHORS_NOTE = Pattern.compile("[#^¬~](?! ?\\d).*");

  private final Field chronology;
  private final CellDateParser dates;
  private final SeenSubjects subjects;
  private final int kept;
  private final Map<String, List<Map<String, Value>>> unmatchedByDay = new HashMap<>();
  private final Set<Map<String, Value>> seen = new HashSet<>();
  private boolean otherOrderSeen;
  private boolean chosenOrderSeen;

  /** Creates a parser that leaves out the entries already in the chronology. */
  ChronologyRowParser(
      Field chronology,
      List<Map<String, Value>> existing,
      CellDateParser dates,
      SeenSubjects subjects) {
    this.subjects = subjects;
    this.chronology = chronology;
    this.dates = dates;
    this.kept = existing.size();
    existing.forEach(entry -> unmatchedOnDayOf(entry).add(entry));
  }

  @Override
  public void startSheet(List<ImportRow> rows) {
    Set<Order> orders =
        rows.stream()
            .map(row -> CellDateParser.order(dateText(row, Chronology.DAY)))
            .collect(Collectors.toSet());
    chosenOrderSeen = orders.contains(dates.monthFirst() ? Order.MONTH_FIRST : Order.DAY_FIRST);
    otherOrderSeen = orders.contains(dates.monthFirst() ? Order.DAY_FIRST : Order.MONTH_FIRST);
  }

  @Override
  public Optional<Entry> parse(ImportRow row) {
    String source =
        row.has(Chronology.SOURCE)
            ? row.line(Chronology.SOURCE)
            : row.unmatchedLine(ChronologyColumns.UNMATCHED_SOURCE);
    if (AUTHORS_NOTE.matcher(source).matches()) {
      return row.reject("Its source starts with # ^ ¬ or ~, which marks an author’s note.");
    }
    Map<String, Value> entry = new LinkedHashMap<>();
    Optional<CellDate> date = date(row, Chronology.DAY);
    date.ifPresent(found -> entry.put(Chronology.DAY, found.value()));
    for (GroupSubfield part : chronology.parts()) {
      Field field = part.field();
      if (row.text(field.id()).isEmpty()) {
        if (part.needed()) {
          row.reject(
              field.id(), quote(field.label()) + " is empty. Fill it in, or write “not known”.");
        }
      } else if (field.id().equals(Chronology.SEEN)) {
        subjects
            .read(row.line(field.id()))
            .or(() -> value(row, field).map(value -> Map.of(field.id(), value)))
            .ifPresent(entry::putAll);
      } else if (!field.id().equals(Chronology.DAY)) {
        value(row, field).ifPresent(value -> entry.put(field.id(), value));
      }
    }
    date.ifPresent(found -> addTimeAndQualifiers(row, found, entry));
    validate(row, entry);
    if (row.isRejected()) {
      return Optional.empty();
    }
    List<Map<String, Value>> unmatched = unmatchedOnDayOf(entry);
    Optional<Map<String, Value>> existing =
        unmatched.stream().filter(each -> isSame(row, entry, each)).findFirst();
    if (existing.isPresent()) {
      unmatched.remove(existing.get());

      return row.reject("Already in the chronology.");
    }
    if (!seen.add(entry)) {
      row.note("The same as an earlier row. Both are imported.");
    }
    String sequence = row.line(ChronologyColumns.SEQUENCE);
    return Optional.of(
        new Entry(
            entry,
            sequence.matches("\\d{1,9}(\\.\\d{1,9})?")
                ? Optional.of(Double.valueOf(sequence))
                : Optional.empty()));
  }

  private List<Map<String, Value>> unmatchedOnDayOf(Map<String, Value> entry) {
    return unmatchedByDay.computeIfAbsent(wording(entry, Chronology.DAY), day -> new ArrayList<>());
  }

  /** Compares only what the file has columns for, and ignores how it was typed. */
  private boolean isSame(ImportRow row, Map<String, Value> entry, Map<String, Value> existing) {
    return Stream.concat(
            entry.keySet().stream(),
            chronology.parts().stream().map(part -> part.field().id()).filter(row::has))
        .allMatch(id -> wording(entry, id).equals(wording(existing, id)));
  }

  private static String wording(Map<String, Value> entry, String id) {
    String text = Optional.ofNullable(entry.get(id)).map(Value::displayText).orElse("");
    return ImportColumn.normaliseValue(
        id.equals(Chronology.TIME)
            ? TimeOfDayParser.exact(text).map(LocalTime::toString).orElse(text)
            : text);
  }

  private static String dateText(ImportRow row, String column) {
    String iso = row.cell(column).isoDate();
    return iso.isEmpty() ? row.line(column) : iso;
  }

  private Optional<CellDate> date(ImportRow row, String column) {
    String text = dateText(row, column);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      CellDate date = dates.parse(text);
      if (!date.guess().isEmpty()) {
        row.guess(column, date.guess());
      }
      if (otherOrderSeen && CellDateParser.order(text) == Order.EITHER) {
        queryOrder(row, column, date);
      }
      return Optional.of(date);
    } catch (CellDateParser.InvalidDateException invalid) {
      row.discard(column, String.valueOf(invalid.getMessage()));
      return Optional.empty();
    }
  }

  /** Leaves the row out if every unambiguous date in the sheet contradicts the chosen order. */
  private void queryOrder(ImportRow row, String column, CellDate date) {
    String doubt =
        quote(row.line(column))
            + " is read as "
            + date.value().displayText()
            + ", but other dates in this sheet have the day and month the other way round.";
    if (chosenOrderSeen) {
      row.guess(column, doubt);
    } else {
      row.reject(column, doubt + CHANGE_ORDER);
    }
  }

  private Optional<Value> value(ImportRow row, Field field) {
    String text = field.kind() == FieldKind.NARRATIVE ? row.text(field.id()) : row.line(field.id());
    String lower = text.toLowerCase(Locale.UK);
    if (field.kind() != FieldKind.YES_NO) {
      if (lower.equals("not known")) {
        return Optional.of(new Value.NotKnown());
      }
      return Optional.of(field.id().equals(Chronology.TIME) ? time(row, field.id()) : text)
          .filter(read -> !read.isEmpty())
          .map(Value.Text::new);
    }
    Optional<Value> answer = YesOrNo.read(text).map(Value.YesNo::new);
    if (answer.isPresent()) {
      return answer;
    }
    if (NOT_KNOWN.contains(lower)) {
      return Optional.of(new Value.NotKnown());
    }
    row.discard(
        field.id(),
        quote(text)
            + " is not understood. "
            + (field.id().equals(Chronology.SEEN) && subjects.several()
                ? subjects.question(text)
                : "Enter yes, no or not known for "
                    + quote(field.label())
                    + ", or leave it blank."));
    return Optional.empty();
  }

  /** Returns a clock time as 14:35, and any other text as it is. */
  private static String time(ImportRow row, String column) {
    String text = row.line(column);
    String iso = row.cell(column).isoDate();
    if (iso.contains(":")) {
      return iso.substring(iso.indexOf(':') - 2);
    }
    Optional<LocalTime> guessed = Optional.empty();
    if (TIME_AS_NUMBER.matcher(text).matches()) {
      guessed = TimeOfDayParser.exact(text + "0");
    } else if (FRACTION_OF_DAY.matcher(text).matches()) {
      guessed =
          Optional.of(LocalTime.MIN.plusMinutes(Math.round(Double.parseDouble(text) * 24 * 60)));
    } else if (!text.contains(":") && TimeOfDayParser.withoutHalfOfDay(text).isPresent()) {
      guessed = TimeOfDayParser.exact(text);
    }
    if (guessed.isPresent()) {
      row.guess(column, quote(text) + " is read as " + guessed.get() + ".");
      return guessed.get().toString();
    }
    Optional<String> problem = ChronologyDates.timeProblem(text);
    if (problem.isPresent()) {
      row.discard(column, problem.get());
      return "";
    }
    return TimeOfDayParser.exact(text).map(LocalTime::toString).orElse(text);
  }

  /**
   * An entry has one date, so the end of a range and the words of an uncertain date go in the time
   * column. If the policy has none, they start the event's text.
   */
  private void addTimeAndQualifiers(ImportRow row, CellDate date, Map<String, Value> entry) {
    Optional<Value> given = Optional.ofNullable(entry.get(Chronology.TIME));
    List<String> parts = new ArrayList<>();
    given.ifPresent(time -> parts.add(time.displayText()));
    date.time().ifPresent(time -> parts.add(time.toString()));
    parts.add(date.qualifier());
    parts.add(end(row, date));
    String text =
        parts.stream().filter(part -> !part.isEmpty()).distinct().collect(Collectors.joining(", "));
    if (text.equals(given.map(Value::displayText).orElse(""))) {
      return;
    }
    if (chronology.parts().stream().anyMatch(part -> part.field().id().equals(Chronology.TIME))) {
      entry.put(Chronology.TIME, new Value.Text(text));
    } else {
      entry.computeIfPresent(
          Chronology.EVENT, (id, event) -> new Value.Text(text + ": " + event.displayText()));
    }
  }

  private String end(ImportRow row, CellDate start) {
    List<String> parts = new ArrayList<>();
    date(row, ChronologyColumns.END_DATE)
        .ifPresent(
            end -> {
              parts.add(end.value().equals(start.value()) ? "" : end.value().displayText());
              parts.add(end.time().map(LocalTime::toString).orElse(""));
              parts.add(end.qualifier().isEmpty() ? "" : "(" + end.qualifier() + ")");
            });
    parts.add(time(row, ChronologyColumns.END_TIME));
    parts.removeIf(String::isEmpty);
    return parts.isEmpty() ? "" : "to " + String.join(" ", parts);
  }

  /** Rejects future dates, because a typing error would misplace the entry when it is merged. */
  private void validate(ImportRow row, Map<String, Value> entry) {
    LocalDate today = dates.today();
    for (GroupSubfield part : chronology.parts()) {
      String id = part.field().id();
      Value value = entry.get(id);
      if (value != null) {
        ChronologyDates.dayProblem(value, today).ifPresent(problem -> row.reject(id, problem));
        part.field()
            .validate(value)
            .ifPresent(
                reason -> {
                  row.discard(id, reason.message());
                  entry.remove(id);
                });
      }
    }
  }

  @Override
  public Optional<String> problem(List<Entry> taken) {
    return kept + taken.size() <= Chronology.MAX_ENTRIES
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.UK,
                "The chronology would have %,d entries, and the limit is %,d. Leave out those that"
                    + " are not about the period under review.",
                kept + taken.size(),
                Chronology.MAX_ENTRIES));
  }
}
