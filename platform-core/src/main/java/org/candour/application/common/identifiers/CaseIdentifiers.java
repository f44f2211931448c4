package org.candour.application.common.identifiers;

import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.PartialDate;
import org.candour.engine.access.EventTraits;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.contacts.SignificantDate;
import org.candour.engine.family.Family;

/**
 * The details in a case that must not be published unnoticed. They come from the whole journal, so
 * a name that was later corrected, or a relative who was removed, is still searched for.
 */
public record CaseIdentifiers(
    Set<String> names,
    Set<PartialDate> births,
    Set<PartialDate> deaths,
    Set<String> addresses,
    Set<String> schools,
    Set<String> references) {

  /** The repeating questions whose rows describe people other than professionals in the review. */
  private static final Pattern PEOPLE =
      Pattern.compile(".*(famil|relative|household|sibling|children|people|practitioner).*");

  private static final Pattern OTHER_NAME =
      Pattern.compile(
          "(?=.*\\bnames?\\b).*\\b(mother|father|parent|carer|victim|perpetrator)s?\\b.*");

  private static final Pattern DEATH = Pattern.compile(".*\\b(died|death)\\b.*");
  private static final Pattern ADDRESS = Pattern.compile("(?!web-|email-).*(address|postcode)");

  private static final Pattern SCHOOL_QUESTION =
      Pattern.compile("(.*-)?(school|nursery|college)(-name)?");

  /** A school named in running text, such as "St Anne's Primary School". */
  private static final Pattern SCHOOL_IN_TEXT =
      Pattern.compile(
          "\\b(?:\\p{Lu}[\\p{L}’'-]{1,30} ){1,5}(?:School|Academy|Nursery|College|Primary|Pre-school)\\b");

  private static final Pattern SENTENCE_OPENING =
      Pattern.compile(
          "^((The|A|An|At|In|To|From|By|For|On|When|After|Before|And|But|Her|His|Their|Our|This|No"
              + "|Attended|Attends|Joined|Left|Started|Rang|Called|Visited) )+");

  public static CaseIdentifiers none() {
    return new CaseIdentifiers(
        new LinkedHashSet<>(),
        new LinkedHashSet<>(),
        new LinkedHashSet<>(),
        new LinkedHashSet<>(),
        new LinkedHashSet<>(),
        new LinkedHashSet<>());
  }

  /**
   * Collects the identifiers of a case.
   *
   * @param agencies the agencies and named organisations, by id
   */
  public static CaseIdentifiers of(
      String reference, List<JournalEntry> journal, Map<String, Agency> agencies) {
    CaseIdentifiers found = none();
    found.references.add(reference);
    for (JournalEntry entry : journal) {
      if (EventTraits.of(entry.event()).reach().leavesCase()) {
        continue;
      }
      entry.event().answers().forEach((id, value) -> found.add(id, value.open(), true));
      agenciesIn(entry.event())
          .flatMap(id -> Stream.ofNullable(agencies.get(id)))
          .filter(agency -> agency.isOrganisation() || SCHOOL_IN_TEXT.matcher(agency.name()).find())
          .forEach(agency -> found.schools.add(agency.name().replaceFirst(" \\(.*\\)$", "")));
    }
    found.deaths.addAll(fatalIncidents(journal));
    return found;
  }

  /** Collects those of a matter, whose only people are the subjects of an audit. */
  public static CaseIdentifiers ofMatter(List<JournalEntry> journal) {
    CaseIdentifiers subjects = none();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof AuditEvent.AuditSubjectRecorded recorded) {
        subjects.addAll(of(AuditSubject.of(recorded).number(), List.of(entry), Map.of()));
      }
    }
    return subjects;
  }

  /** Returns a copy that also has the identifiers among these answers. */
  public CaseIdentifiers with(Map<String, Value> answers) {
    CaseIdentifiers all = copy();
    answers.forEach((id, value) -> all.add(id, value.open(), true));
    return all;
  }

  /**
   * Returns a copy without the case's reference and its organisations, which partners may name to
   * each other.
   */
  public CaseIdentifiers ofPeople(String reference) {
    CaseIdentifiers people = copy();
    people.schools.clear();
    people.references.remove(reference);
    return people;
  }

  /** Returns a copy without the other's names. */
  public CaseIdentifiers withoutNames(CaseIdentifiers other) {
    CaseIdentifiers rest = copy();
    rest.names.removeIf(name -> other.names.stream().anyMatch(name::equalsIgnoreCase));
    return rest;
  }

  /** Returns those that the other also has. */
  public CaseIdentifiers within(CaseIdentifiers other) {
    CaseIdentifiers both = copy();
    both.names.retainAll(other.names);
    both.births.retainAll(other.births);
    both.deaths.retainAll(other.deaths);
    both.addresses.retainAll(other.addresses);
    both.schools.retainAll(other.schools);
    both.references.retainAll(other.references);
    return both;
  }

  private CaseIdentifiers copy() {
    CaseIdentifiers copy = none();
    copy.addAll(this);
    return copy;
  }

  /** The details of one kind that were looked for. */
  public record Sought(IdentifierKind kind, List<String> details) {}

  /** Whether an answer that identified someone has been erased, so that no search can find it. */
  public static boolean anyErased(List<JournalEntry> journal) {
    return journal.stream()
        .filter(entry -> entry.event().attachedFile().isEmpty())
        .flatMap(entry -> entry.event().answers().entrySet().stream())
        .anyMatch(
            answer ->
                answer.getValue().open() instanceof Value.Erased
                    && CaseSubject.identifies(answer.getKey()));
  }

  /** Most frameworks ask for one date, of the death or incident. */
  private static List<PartialDate> fatalIncidents(List<JournalEntry> journal) {
    List<Map.Entry<String, Value>> facts =
        journal.stream().flatMap(entry -> entry.event().answers().entrySet().stream()).toList();
    boolean died =
        facts.stream()
            .anyMatch(fact -> Family.indicatesDeath(fact.getKey(), fact.getValue().open()));
    return facts.stream()
        .filter(fact -> died && SignificantDate.INCIDENT_FACTS.contains(fact.getKey()))
        .flatMap(fact -> fact.getValue().open().knownDay().stream())
        .filter(PartialDate::whole)
        .toList();
  }

  /** Returns a copy that also has the names that a user typed, separated by commas or lines. */
  public CaseIdentifiers withNames(String typed) {
    CaseIdentifiers all = copy();
    Arrays.stream(typed.split("[;,\\n]", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .forEach(all.names::add);
    return all;
  }

  /** Lists the details for a user, by kind. */
  public List<Sought> listed() {
    return Stream.of(
            listed(IdentifierKind.NAME, names.stream()),
            listed(IdentifierKind.BIRTH_DATE, searchable(births)),
            listed(IdentifierKind.DEATH_DATE, searchable(deaths)),
            listed(IdentifierKind.ADDRESS, addresses.stream()),
            listed(
                IdentifierKind.SCHOOL,
                schools.stream().filter(school -> !PlacePhrases.ofSchool(school).isEmpty())),
            listed(IdentifierKind.REFERENCE, references.stream()))
        .filter(sought -> !sought.details().isEmpty())
        .toList();
  }

  private static Sought listed(IdentifierKind kind, Stream<String> details) {
    return new Sought(kind, details.filter(detail -> !detail.isBlank()).sorted().toList());
  }

  private static Stream<String> searchable(Set<PartialDate> days) {
    return days.stream()
        .filter(day -> DatePatterns.of(day).isPresent())
        .map(
            day ->
                day.first()
                    .format(
                        DateTimeFormatter.ofPattern(
                            day.whole() ? "d MMMM uuuu" : "MMMM uuuu", Locale.UK)));
  }

  /** Adds the identifiers of another case. */
  private void addAll(CaseIdentifiers other) {
    names.addAll(other.names);
    births.addAll(other.births);
    deaths.addAll(other.deaths);
    addresses.addAll(other.addresses);
    schools.addAll(other.schools);
    references.addAll(other.references);
  }

  private static Stream<String> agenciesIn(JournalEvent event) {
    if (event instanceof AgencyEvent.AgenciesNamed named) {
      return named.agencies().stream();
    }
    if (event instanceof AgencyEvent.AgenciesAsked asked) {
      return asked.agencies().stream();
    }
    return event instanceof ReviewEvent.ReviewOpened opened
        ? Stream.of(opened.agency())
        : Stream.empty();
  }

  private void add(String id, Value value, boolean aboutFamily) {
    if (value instanceof Value.Rows group) {
      boolean people = PEOPLE.matcher(id).matches();
      group.rows().forEach(row -> row.forEach((part, cell) -> add(part, cell.open(), people)));
    } else if (value instanceof Value.Text text) {
      SCHOOL_IN_TEXT
          .matcher(text.text())
          .results()
          .forEach(school -> schools.add(SENTENCE_OPENING.matcher(school.group()).replaceAll("")));
      if (aboutFamily) {
        addText(id, text.text().replace(Value.Erased.MARKER, "").strip());
      }
    } else if (DEATH.matcher(id).matches()) {
      value.knownDay().filter(PartialDate::whole).ifPresent(deaths::add);
    } else if (aboutFamily && CaseSubject.identifies(id)) {
      value.knownDay().ifPresent(births::add);
    }
  }

  private void addText(String id, String text) {
    if (id.endsWith("nhs-number")) {
      references.add(text);
    } else if (SCHOOL_QUESTION.matcher(id).matches() && text.length() <= FieldKind.LONGEST_TEXT) {
      schools.add(text);
    } else if (ADDRESS.matcher(id).matches()) {
      addresses.add(text);
    } else if ((CaseSubject.identifies(id) && !id.endsWith("sex"))
        || OTHER_NAME.matcher(id).matches()) {
      Arrays.stream(text.split(";")).map(String::strip).forEach(names::add);
    }
  }
}
