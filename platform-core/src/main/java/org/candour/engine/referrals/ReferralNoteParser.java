package org.candour.engine.referrals;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;

/**
 * Reads a {@link ReferralNote} against one form. The note has headings, and under each a line of
 * "question: answer" for each answer. Any other line continues the answer before it.
 */
final class ReferralNoteParser {
  private static final Field AGENCY = Field.ofPersonal("agency", "Agency", FieldKind.TEXT);
  private static final Pattern PERSON = Pattern.compile("Person ([1-9]\\d?)(, also a subject)?");
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("[d MMMM ][MMMM ]uuuu", Locale.UK);
  private static final List<Field> OF_RELATIVE =
      FamilyFields.ofRelative(ReferredPerson.options(Family.MAX_RELATIVES));

  private final Framework framework;
  private final ReviewType type;
  private final Section agency = new Section(List.of(AGENCY));
  private final Section referrer = new Section(Referrer.FIELDS);
  private final Section questions;
  private final Map<Integer, Section> details = new TreeMap<>();
  private final Map<Integer, Section> facts = new TreeMap<>();
  private int answerCount;

  /** Some questions, and the text found for each. */
  private record Section(Collection<Field> fields, Map<Field, StringBuilder> texts) {
    Section(Collection<Field> fields) {
      this(fields, new HashMap<>());
    }

    /** Starts an answer, if the line begins with a question that has none yet. */
    Optional<StringBuilder> start(String line) {
      return fields.stream()
          .filter(field -> line.startsWith(field.label() + ": ") && !texts.containsKey(field))
          .max(Comparator.comparing(field -> field.label().length()))
          .map(
              field ->
                  texts.computeIfAbsent(
                      field, key -> new StringBuilder(line.substring(field.label().length() + 2))));
    }

    Map<String, Value> values() {
      Map<String, Value> values = new HashMap<>();
      texts.forEach((field, text) -> values.put(field.id(), value(field, text.toString().strip())));
      return values;
    }
  }

  ReferralNoteParser(Framework framework, ReviewType type, String text) {
    this.framework = framework;
    this.type = type;
    questions =
        new Section(type.referral().questions().stream().map(PathwayQuestion::field).toList());
    List<Section> current = List.of();
    StringBuilder answer = new StringBuilder();
    List<String> lines = text.lines().toList();
    int next = 0;
    while (next < lines.size()) {
      String line = lines.get(next++);
      List<Section> headed = under(line);
      Optional<StringBuilder> started =
          next < lines.size() ? start(headed, lines.get(next)) : Optional.empty();
      if (started.isPresent()) {
        current = headed;
        next++;
      } else {
        started = start(current, line);
      }
      if (started.isPresent()) {
        answer = started.get();
        answerCount++;
      } else {
        answer.append('\n').append(line);
      }
    }
    details.values().removeIf(section -> section.texts().isEmpty());
  }

  private static Optional<StringBuilder> start(List<Section> sections, String line) {
    for (Section section : sections) {
      Optional<StringBuilder> answer = section.start(line);
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }

  /** Returns what is answered under a heading, or nothing if the line is not one. */
  private List<Section> under(String heading) {
    Matcher person = PERSON.matcher(heading);
    if (person.matches()) {
      int position = Integer.parseInt(person.group(1));
      return person.group(2) == null
          ? List.of(detailsOf(position))
          : List.of(detailsOf(position), factsOf(position));
    }
    return switch (heading) {
      case "Referrer" -> List.of(agency, referrer);
      case "Case details" -> List.of(factsOf(0));
      case "The referral" -> List.of(questions);
      case "More about the person" -> List.of(detailsOf(0));
      default -> List.of();
    };
  }

  private Section detailsOf(int position) {
    return details.computeIfAbsent(
        position, at -> new Section(at == 0 ? FamilyFields.ofSubject() : OF_RELATIVE));
  }

  /** Two facts may have one label, so those that this form asks for come first. */
  private Section factsOf(int position) {
    return facts.computeIfAbsent(
        position,
        at ->
            new Section(
                framework.facts().values().stream()
                    .sorted(
                        Comparator.comparing(fact -> !type.referral().facts().contains(fact.id())))
                    .toList()));
  }

  int answerCount() {
    return answerCount;
  }

  boolean isOfType(String name) {
    return type.name().equals(name);
  }

  FurtherReferralEvent.ReferralAdded referral(String reference, EventTime received) {
    String name = Referrer.detail(agency.values(), AGENCY.id()).orElse(Referrer.UNLISTED);
    Optional<String> listed =
        framework.knownAgencies().stream()
            .filter(id -> framework.register().agencyName(id).equals(name))
            .findFirst();
    Map<String, Value> answers = questions.values();
    answers.putAll(referrer.values());
    if (listed.isEmpty()) {
      answers.putIfAbsent(Referrer.ORGANISATION, new Value.Text(name));
    }
    return new FurtherReferralEvent.ReferralAdded(
        ReviewType.OF_CASE,
        reference,
        framework.version(),
        type.id(),
        listed.orElse(""),
        received,
        answers);
  }

  List<FurtherReferralEvent.AboutPerson> people(String reference) {
    List<FurtherReferralEvent.AboutPerson> people = new ArrayList<>();
    details.forEach(
        (at, section) ->
            people.add(
                new FurtherReferralEvent.PersonReferred(
                    ReviewType.OF_CASE, reference, at, Optional.empty(), section.values())));
    facts.forEach(
        (at, section) ->
            people.add(
                new FurtherReferralEvent.FactsReferred(
                    ReviewType.OF_CASE, reference, at, Optional.empty(), section.values())));
    return people;
  }

  /** Reverses {@link Field#displayText}. What cannot be reversed stays as text. */
  private static Value value(Field field, String text) {
    Stream<Value> candidates =
        switch (field.kind()) {
          case YES_NO -> Stream.of(new Value.YesNo(true), new Value.YesNo(false));
          case DAY, MOMENT -> date(text).stream();
          default -> field.options().stream().map(option -> new Value.Choice(option.id()));
        };
    return Stream.concat(candidates, Stream.of(new Value.NotKnown(), new Value.Nil()))
        .filter(value -> field.displayText(value).equals(text))
        .findFirst()
        .or(() -> field.kind() == FieldKind.GROUP ? rows(field, text) : Optional.empty())
        .orElseGet(() -> new Value.Text(text));
  }

  /** Each row starts a line, has "; " between its cells, and ends with a full stop. */
  private static Optional<Value> rows(Field group, String text) {
    List<Field> parts = group.parts().stream().map(GroupSubfield::field).toList();
    String beforeLabel =
        parts.stream()
            .map(part -> Pattern.quote(part.label() + ": "))
            .collect(Collectors.joining("|", "(?=", ")"));
    List<Map<String, Value>> rows = new ArrayList<>();
    for (String line : text.replaceFirst("\\.$", "").split("\\.\n" + beforeLabel, -1)) {
      Section row = new Section(parts);
      for (String cell : line.split("; " + beforeLabel, -1)) {
        if (row.start(cell).isEmpty()) {
          return Optional.empty();
        }
      }
      rows.add(row.values());
    }
    return Optional.of(new Value.Rows(rows));
  }

  /** Reads a full or partial date as it is displayed. */
  static Optional<Value> date(String text) {
    try {
      TemporalAccessor date = DATE.parse(text);
      if (date.isSupported(ChronoField.DAY_OF_MONTH)) {
        return Optional.of(new Value.Moment(new OnDate(LocalDate.from(date))));
      }
      return Value.Partly.parse(
          date.isSupported(ChronoField.MONTH_OF_YEAR) ? YearMonth.from(date).toString() : text);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
