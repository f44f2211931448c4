package org.candour.application.cases.papers;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.family.UnclearTimes;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.protections.RestrictedWords;

/**
 * Lays out agencies' events in four columns, whatever the policy asks, with each incident and death
 * marked. It never points out a gap, because an agency's list need not be complete.
 *
 * @param unsafe the words to withhold from every cell and note
 */
public record PaperChronology(
    PaperSubjects subjects, SeenSubjects seen, RestrictedWords unsafe, EventOrder order) {

  private static final String RESPONSE = "Response or outcome";
  private static final int EVENT_COLUMN = 2;

  /** The columns that never become a note below the event. */
  private static final Set<String> UNNOTED =
      Set.of(
          Chronology.DAY,
          Chronology.TIME,
          Chronology.EVENT,
          Chronology.MEANING,
          Chronology.KEY_EVENT);

  /**
   * A row, with the day by which it is sorted.
   *
   * @param exact whether that day is known, rather than only its month or year
   * @param mark how an event on the same day would say it, if it is an incident or a death
   */
  private record Line(LocalDate day, boolean exact, TableLayout.Row row, String mark) {}

  /**
   * Returns the table for those who will discuss it. The policy's other columns are notes, as is a
   * day that several agencies report, since that is where accounts may conflict.
   */
  public Passage.Table withNotes(String name, List<ChronologyEvent> events) {
    Map<LocalDate, Set<String>> agencies = new HashMap<>();
    for (ChronologyEvent event : events) {
      exactDay(event)
          .filter(day -> !event.agencyName().isEmpty())
          .ifPresent(
              day -> agencies.computeIfAbsent(day, key -> new TreeSet<>()).add(event.agencyName()));
    }
    return table(name, events, lines(events, event -> notes(event, agencies)));
  }

  /** Returns the four columns alone, for a report. */
  public Passage.Table withoutNotes(String name, List<ChronologyEvent> events) {
    return table(name, events, lines(events, event -> ""));
  }

  /**
   * The same, but an incident or death is noted under the date of every other row of its day, if
   * there are any. An agency's event may already say what happened.
   */
  public Passage.Table withDaysMarked(String name, List<ChronologyEvent> events) {
    List<Line> lines = new ArrayList<>();
    for (Line line : lines(events, event -> "")) {
      Predicate<Line> sameDay = above -> above.exact() && above.day().equals(line.day());
      if (!line.mark().isEmpty() && line.exact() && lines.stream().anyMatch(sameDay)) {
        String mark = unsafe.withholdFrom(line.mark());
        lines.replaceAll(above -> sameDay.test(above) ? noting(above, mark) : above);
      } else {
        lines.add(line);
      }
    }
    return table(name, events, lines);
  }

  /** Joins an incident and a death on the same day into one row, which has the words of both. */
  public static Passage.Table withMarksJoined(Passage.Table table) {
    List<TableLayout.Row> rows = new ArrayList<>();
    for (TableLayout.Row row : table.layout().rows()) {
      TableLayout.Row above = rows.isEmpty() ? null : rows.get(rows.size() - 1);
      if (above != null
          && above.isMarked()
          && row.isMarked()
          && above.cells().get(0).equals(row.cells().get(0))) {
        List<TableLayout.Cell> cells = new ArrayList<>(above.cells());
        cells.set(
            EVENT_COLUMN,
            TableLayout.Cell.bold(
                cells.get(EVENT_COLUMN).text() + ". " + row.cells().get(EVENT_COLUMN).text()));
        rows.set(rows.size() - 1, new TableLayout.Row(above.kind(), cells));
      } else {
        rows.add(row);
      }
    }
    return Passage.Table.of(table.name(), table.layout().columns(), rows);
  }

  private static Line noting(Line line, String mark) {
    List<TableLayout.Cell> cells = new ArrayList<>(line.row().cells());
    cells.set(0, cells.get(0).withNote((cells.get(0).note() + "\n" + mark).strip()));
    return new Line(
        line.day(), true, new TableLayout.Row(line.row().kind(), cells).marked(), line.mark());
  }

  private List<Line> lines(List<ChronologyEvent> events, Function<ChronologyEvent, String> notes) {
    // The sort is stable, so a birth opens its day, and an incident or death closes it.
    List<Line> lines = new ArrayList<>(births(events));
    UnclearTimes times =
        order == EventOrder.BY_TIME ? UnclearTimes.among(events) : UnclearTimes.UNMARKED;
    order.sort(events).forEach(event -> lines.add(line(event, times, notes.apply(event))));
    lines.addAll(incidents());
    lines.addAll(deaths());
    lines.sort(Comparator.comparing(Line::day));
    return lines;
  }

  private Passage.Table table(String name, List<ChronologyEvent> events, List<Line> lines) {
    boolean aged = agedSubject().isPresent();
    return Passage.Table.of(
        name,
        List.of(
            TableLayout.Column.left(aged ? "Date and age" : "Date", 16),
            TableLayout.Column.left("Agency", 22),
            TableLayout.Column.left("What happened", 36),
            TableLayout.Column.left(responseHeading(events), 26)),
        lines.stream().map(Line::row).toList());
  }

  /** Returns the policy's own name for the column, unless its questions disagree. */
  private static String responseHeading(List<ChronologyEvent> events) {
    List<String> labels =
        events.stream()
            .flatMap(event -> event.field().parts().stream())
            .map(GroupSubfield::field)
            .filter(column -> column.id().equals(Chronology.MEANING))
            .map(Field::label)
            .distinct()
            .toList();
    return labels.size() == 1 ? labels.get(0) : RESPONSE;
  }

  private Line line(ChronologyEvent event, UnclearTimes times, String notes) {
    Value day = event.cells().getOrDefault(Chronology.DAY, new Value.NotKnown());
    String date =
        day instanceof Value.NotKnown ? "Date not recorded" : LondonTime.shorten(day.displayText());
    String time = unsafe.withholdFrom(event.text(Chronology.TIME)) + times.noteOn(event);
    return new Line(
        Chronology.day(event.cells()).orElse(LocalDate.MAX),
        exactDay(event).isPresent(),
        TableLayout.Row.of(
            TableLayout.Cell.of(date).withNote((time + "\n" + age(day)).strip()),
            TableLayout.Cell.of(event.agencyName()),
            TableLayout.Cell.of(unsafe.withholdFrom(event.text(Chronology.EVENT))).withNote(notes),
            TableLayout.Cell.of(unsafe.withholdFrom(event.text(Chronology.MEANING)))),
        "");
  }

  private String notes(ChronologyEvent event, Map<LocalDate, Set<String>> agencies) {
    Map<String, Value> cells = seen.worded(event.cells());
    List<String> notes = new ArrayList<>();
    for (GroupSubfield part : event.field().parts()) {
      Field column = part.field();
      Value answer = cells.get(column.id());
      if (answer != null && !UNNOTED.contains(column.id()) && !answer.displayText().isBlank()) {
        String label = column.label() + (column.label().endsWith("?") ? " " : ": ");
        notes.add(label + unsafe.withholdFrom(column.displayText(answer)));
      }
    }
    List<String> others =
        exactDay(event).stream()
            .flatMap(day -> agencies.getOrDefault(day, Set.of()).stream())
            .filter(agency -> !agency.equals(event.agencyName()))
            .toList();
    if (!others.isEmpty()) {
      notes.add("Compare with " + Sentence.and(others) + " on the same day.");
    }
    return String.join("\n", notes);
  }

  private static Optional<LocalDate> exactDay(ChronologyEvent event) {
    return event.day().filter(PartialDate::whole).map(PartialDate::first);
  }

  /** With several subjects, a reader could not tell whose age it was. */
  private Optional<FamilyMember> agedSubject() {
    return subjects.all().size() == 1
        ? Optional.of(subjects.all().get(0).member())
            .filter(
                member -> !member.isUnborn() && member.born().flatMap(Value::moment).isPresent())
        : Optional.empty();
  }

  private String age(Value day) {
    return agedSubject()
        .filter(member -> day.moment().isPresent() && !isAfterDeath(member, day))
        .map(
            member ->
                PaperSubjects.age(member, day)
                    .map(age -> age.contains(" ") ? age : "Aged " + age)
                    .orElse("Before birth"))
        .orElse("");
  }

  /** If the date of a death is not exact, any day that may follow it counts. */
  private static boolean isAfterDeath(FamilyMember member, Value day) {
    return member.hasDied()
        && member
            .diedOn()
            .flatMap(Value::knownDay)
            .map(died -> day.knownDay().orElseThrow().first().isAfter(died.first()))
            .orElse(true);
  }

  private List<Line> births(List<ChronologyEvent> events) {
    List<LocalDate> days =
        events.stream().flatMap(event -> Chronology.day(event.cells()).stream()).toList();
    List<Line> lines = new ArrayList<>();
    for (SubjectView subject : subjects.all()) {
      subject
          .member()
          .born()
          .filter(born -> !subject.member().isUnborn() && born.knownDay().isPresent())
          .map(born -> milestone(born, "", named(subject, " was born", "The birth")))
          .filter(birth -> days.stream().anyMatch(day -> !day.isAfter(birth.day())))
          .filter(birth -> days.stream().anyMatch(day -> !day.isBefore(birth.day())))
          .ifPresent(lines::add);
    }
    return lines;
  }

  /** Subjects who share a day share its row. */
  private List<Line> incidents() {
    Map<PartialDate, List<SubjectView>> byDay = new LinkedHashMap<>();
    for (SubjectView subject : subjects.all()) {
      subject
          .facts()
          .dateOf(Meaning.INCIDENT_DATE)
          .flatMap(Value::knownDay)
          .ifPresent(day -> byDay.computeIfAbsent(day, key -> new ArrayList<>()).add(subject));
    }
    List<Line> lines = new ArrayList<>();
    for (List<SubjectView> those : byDay.values()) {
      Value day = those.get(0).facts().dateOf(Meaning.INCIDENT_DATE).orElseThrow();
      String whose =
          those.size() == subjects.all().size()
              ? ""
              : ": " + Sentence.and(those.stream().map(SubjectView::name).toList());
      lines.add(marked(day, "The incident" + whose, "Day of the incident" + whose));
    }
    return lines;
  }

  private List<Line> deaths() {
    return subjects.all().stream()
        .flatMap(
            subject ->
                subject
                    .member()
                    .diedOn()
                    .filter(day -> day.knownDay().isPresent())
                    .map(
                        day ->
                            marked(
                                day,
                                named(subject, " died", "The death"),
                                "Day of the death"
                                    + (subjects.all().size() > 1 ? ": " + subject.name() : "")))
                    .stream())
        .toList();
  }

  private static String named(SubjectView subject, String verb, String unnamed) {
    return subject.member().name().isPresent() ? subject.name() + verb : unnamed;
  }

  private Line marked(Value day, String text, String mark) {
    Line line = milestone(day, age(day), text);
    return new Line(line.day(), line.exact(), line.row().marked(), mark);
  }

  private Line milestone(Value day, String age, String text) {
    String date =
        day.moment().map(when -> LondonTime.formatShort(when.day())).orElse(day.displayText());
    return new Line(
        day.knownDay().orElseThrow().first(),
        day.moment().isPresent(),
        TableLayout.Row.of(
            TableLayout.Cell.bold(date).withNote(age),
            TableLayout.Cell.of(""),
            TableLayout.Cell.bold(unsafe.withholdFrom(text)),
            TableLayout.Cell.of("")),
        "");
  }
}
