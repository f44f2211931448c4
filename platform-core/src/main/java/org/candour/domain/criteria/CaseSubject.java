package org.candour.domain.criteria;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.rule.Plural;

/**
 * The person that a case is about, as far as its facts show.
 *
 * @param names the names as entered, with any alias last
 * @param born the date of birth as text; empty if unknown
 * @param others the further subjects, if this is the first of several
 */
public record CaseSubject(List<String> names, Optional<String> born, List<CaseSubject> others) {
  private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Pd}]+");
  private static final Pattern WHOLE_DATE = Pattern.compile("^\\d{1,2} ");
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.UK);

  /** The maximum total length of the names stored for lists, in characters. */
  private static final int MAX_NAMES_LENGTH = 1_900;

  /** Starts the stored line of each further subject. No name starts with white space. */
  private static final String NEXT_SUBJECT = "\t";

  /** Orders people by the last word of their name. Anyone with no name comes last. */
  public static final Comparator<CaseSubject> BY_SURNAME =
      Comparator.comparing((CaseSubject person) -> person.names.isEmpty())
          .thenComparing(CaseSubject::surnameFirst)
          .thenComparing(person -> person.born.orElse(""));

  public CaseSubject {
    names = List.copyOf(names);
    others = List.copyOf(others);
  }

  /** Creates one person. */
  public CaseSubject(List<String> names, Optional<String> born) {
    this(names, born, List.of());
  }

  private String surnameFirst() {
    String name = names.isEmpty() ? "" : names.get(0);
    return SearchNormaliser.of(name.substring(name.lastIndexOf(' ') + 1))
        + "\t"
        + SearchNormaliser.of(name);
  }

  /** Returns each subject alone. */
  public List<CaseSubject> everyone() {
    return Stream.concat(Stream.of(new CaseSubject(names, born)), others.stream()).toList();
  }

  /** Returns "A", "A and B" or "A and 11 others"; empty if no name is known. */
  public String label() {
    return summarise(person -> person.names.stream().findFirst().orElse(""));
  }

  private String summarise(Function<CaseSubject, String> name) {
    List<String> known = everyone().stream().map(name).filter(text -> !text.isEmpty()).toList();
    if (known.isEmpty() || others.isEmpty()) {
      return String.join("", known);
    }
    return known.get(0)
        + " and "
        + (others.size() == 1 && known.size() == 2
            ? known.get(1)
            : Plural.count(others.size(), "other"));
  }

  /** Returns a subject with no known name. */
  public static CaseSubject unknown() {
    return new CaseSubject(List.of(), Optional.empty());
  }

  /** Extracts the subjects from a case's facts, in surname order, ignoring erased values. */
  public static CaseSubject of(Facts facts) {
    if (!facts.hasSeveralSubjects()) {
      return firstOf(facts);
    }
    List<CaseSubject> people =
        Stream.concat(
                isFirstErased(facts) ? Stream.<Facts>empty() : Stream.of(facts),
                facts.others().values().stream().map(facts::ofFurtherSubject))
            .map(CaseSubject::firstOf)
            .sorted(BY_SURNAME)
            .toList();
    return new CaseSubject(
        people.get(0).names, people.get(0).born, people.subList(1, people.size()));
  }

  /** Whether erasure has left the first of several subjects with no name or date of birth. */
  public static boolean isFirstErased(Facts facts) {
    return facts.hasSeveralSubjects()
        && firstOf(facts).equals(unknown())
        && Stream.of(Meaning.SUBJECT_NAME, Meaning.SUBJECT_OTHER_NAMES, Meaning.SUBJECT_BIRTH)
            .flatMap(facts::valuesOf)
            .anyMatch(Value.Erased.class::isInstance);
  }

  /** Extracts the first subject alone. */
  public static CaseSubject firstOf(Facts facts) {
    return new CaseSubject(
        namesOfFirst(facts), facts.dateOf(Meaning.SUBJECT_BIRTH).map(Value::displayText));
  }

  /** Returns the names of the first subject, with any alias last. */
  public static List<String> namesOfFirst(Facts facts) {
    return Stream.concat(
            facts.valuesOf(Meaning.SUBJECT_NAME), facts.valuesOf(Meaning.SUBJECT_OTHER_NAMES))
        .map(value -> value instanceof Value.Text name ? name.text().strip() : "")
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  /**
   * Serialises the subject for the case list: one line for the date of birth, then one for each
   * name, and the same for each further subject.
   */
  public String serialise() {
    List<String> lines = new ArrayList<>();
    int length = others.stream().mapToInt(other -> other.born.orElse("").length() + 2).sum();
    for (CaseSubject person : everyone()) {
      lines.add((lines.isEmpty() ? "" : NEXT_SUBJECT) + person.born.orElse(""));
      for (String name : person.names) {
        length += name.length() + 1;
        if (length < MAX_NAMES_LENGTH) {
          lines.add(name);
        }
      }
    }
    return String.join("\n", lines);
  }

  /** Parses the output of {@link #serialise()}. */
  public static CaseSubject parse(String serialised) {
    if (!serialised.contains(NEXT_SUBJECT)) {
      return parseOne(serialised);
    }
    List<CaseSubject> people =
        Arrays.stream(serialised.split("\n" + NEXT_SUBJECT, -1))
            .map(CaseSubject::parseOne)
            .toList();
    return new CaseSubject(
        people.get(0).names, people.get(0).born, people.subList(1, people.size()));
  }

  private static CaseSubject parseOne(String serialised) {
    List<String> lines = Arrays.asList(serialised.split("\n"));
    return new CaseSubject(
        lines.subList(1, Math.max(1, lines.size())),
        Optional.of(lines.get(0)).filter(born -> !born.isEmpty()));
  }

  /**
   * Returns display text such as "Zoë O'Brien, born 14 January 2019", or an empty string if no name
   * is known.
   */
  public String displayText() {
    return everyone().stream()
        .filter(person -> !person.names.isEmpty())
        .map(
            person ->
                String.join(", ", person.names)
                    + person.born.map(day -> ", born " + day).orElse(""))
        .collect(Collectors.joining("; "));
  }

  /** Returns the initials of the first listed name, for lists: "ZO" for Zoë O'Brien. */
  public String initials() {
    return summarise(CaseSubject::ownInitials);
  }

  private String ownInitials() {
    return names.stream()
        .limit(1)
        .flatMap(SEPARATORS::splitAsStream)
        .filter(part -> !part.isEmpty() && Character.isLetter(part.codePointAt(0)))
        .map(part -> Character.toString(part.codePointAt(0)))
        .limit(4)
        .collect(Collectors.joining())
        .toUpperCase(Locale.UK);
  }

  /** Returns whether one of the names matches all the search terms. */
  public boolean matchesName(List<String> wanted) {
    return names.stream()
        .anyMatch(
            name ->
                SearchNormaliser.matchesPrefixes(name, wanted)
                    || SearchNormaliser.matchesConsecutively(name, wanted));
  }

  /** Like {@link #matchesName}, but allows one wrong letter in each term. */
  public boolean matchesNameFuzzily(List<String> wanted) {
    return names.stream().anyMatch(name -> SearchNormaliser.matchesFuzzily(name, wanted));
  }

  /**
   * Returns whether this may be the same person: a name matches and the dates of birth do not
   * conflict. Name parts may be in any order, with others between them. If the dates of birth are
   * equal, one wrong letter is allowed, but not an initial: Jayden and Kayden are likely to be
   * twins.
   */
  public boolean mayBeSamePerson(CaseSubject other) {
    boolean sameBirth = born.isPresent() && born.equals(other.born);
    return (sameBirth || born.isEmpty() || other.born.isEmpty())
        && names.stream()
            .map(SearchNormaliser::terms)
            .anyMatch(
                name ->
                    other.names.stream()
                        .map(SearchNormaliser::terms)
                        .anyMatch(otherName -> mayBeSamePerson(name, otherName, sameBirth)));
  }

  /**
   * Like {@link #mayBeSamePerson}, but also if the day and month of birth may have been swapped.
   * This is only enough for a hint to someone who is making a referral.
   */
  public boolean resembles(CaseSubject other) {
    return mayBeSamePerson(other)
        || (other.born.isPresent()
            && other.born.equals(bornWithDayAndMonthSwapped())
            && new CaseSubject(names, Optional.empty()).mayBeSamePerson(other));
  }

  /** Returns "3 April 2019" for 4 March 2019; empty unless the day could be a month. */
  private Optional<String> bornWithDayAndMonthSwapped() {
    try {
      return born.map(text -> LocalDate.parse(text, DATE))
          .map(day -> LocalDate.of(day.getYear(), day.getDayOfMonth(), day.getMonthValue()))
          .map(DATE::format);
    } catch (DateTimeException e) {
      return Optional.empty(); // only a month or year is known, or the day is after the 12th
    }
  }

  private static boolean mayBeSamePerson(List<String> name, List<String> other, boolean sameBirth) {
    if (name.size() > other.size()) {
      return mayBeSamePerson(other, name, sameBirth);
    }
    return !name.stream().allMatch(Placeholders::isPlaceholder)
        && (String.join("", name).equals(String.join("", other))
            || (name.size() > 1 && other.containsAll(name))
            || (sameBirth && name.stream().allMatch(part -> hasNearMatch(other, part))));
  }

  private static boolean hasNearMatch(List<String> name, String part) {
    return name.stream()
        .anyMatch(
            word ->
                word.charAt(0) == part.charAt(0)
                    && SearchNormaliser.matchesFuzzily(word, List.of(part)));
  }

  /**
   * Like {@link #mayBeSamePerson}, but sure enough to close a record to someone. The names must
   * have a word in common, and be full names unless both people were born on the same day. A year
   * or month of birth agrees with any day in it.
   */
  public boolean isSamePerson(CaseSubject other) {
    boolean sameDay = wasBornOnSameDay(other);
    if (born.isPresent()
        && other.born.isPresent()
        && !isWithin(born.get(), other.born.get())
        && !isWithin(other.born.get(), born.get())) {
      return false;
    }
    for (List<String> name : identifyingNames()) {
      for (List<String> otherName : other.identifyingNames()) {
        if (!Collections.disjoint(name, otherName)
            && (sameDay || (name.size() > 1 && otherName.size() > 1))
            && mayBeSamePerson(name, otherName, sameDay)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether both dates of birth are known to the day, and are equal. */
  public boolean wasBornOnSameDay(CaseSubject other) {
    return born.equals(other.born) && born.filter(WHOLE_DATE.asPredicate()).isPresent();
  }

  /** Whether a date such as "4 March 2019" is, or falls in, one such as "March 2019". */
  private static boolean isWithin(String date, String period) {
    return (" " + date).endsWith(" " + period);
  }

  /** Returns the normalised words of each name, without {@link Placeholders}. */
  public List<List<String>> identifyingNames() {
    return names.stream()
        .map(
            name ->
                SearchNormaliser.terms(name).stream()
                    .filter(word -> !Placeholders.isPlaceholder(word))
                    .toList())
        .toList();
  }
}
