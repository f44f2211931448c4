package org.candour.engine.contacts;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.validation.Journal;

/**
 * One year's occurrence of a birthday or anniversary, which a publication should avoid.
 *
 * @param description such as "Birthday of Ann Reed (mother)". It is personal data, so it must not
 *     be put in a flag, log or email
 */
public record SignificantDate(LocalDate day, String description) {
  /** How close to a significant date is too close, unless the caller has its own rule. */
  public static final int NEAR_DAYS = 7;

  /** Returns the dates from one day to another, inclusive, in order. */
  public static List<SignificantDate> between(
      LocalDate first, LocalDate last, Family family, Facts facts, List<JournalEntry> journal) {
    return originals(family, facts, journal).stream()
        .flatMap(
            date ->
                IntStream.rangeClosed(Math.max(first.getYear(), date.day.getYear()), last.getYear())
                    .mapToObj(
                        year -> new SignificantDate(date.day.withYear(year), date.description)))
        .filter(date -> !date.day.isBefore(first) && !date.day.isAfter(last))
        .distinct()
        .sorted(Comparator.comparing(SignificantDate::day))
        .toList();
  }

  private static List<SignificantDate> originals(
      Family family, Facts facts, List<JournalEntry> journal) {
    List<SignificantDate> dates = new ArrayList<>();
    Contacts contacts = Contacts.of(Journal.of(journal), facts.meanings());
    for (FamilyMember member : family.members()) {
      String name =
          family.isAnySubject(member) && member.name().isEmpty()
              ? "the subject"
              : family.nameWithRelationship(member);
      add(dates, member.born(), (member.isUnborn() ? "Due date of " : "Birthday of ") + name);
      add(dates, member.diedOn(), "Anniversary of the death of " + name);
      add(
          dates,
          contacts
              .person(member.id())
              .map(person -> person.details().get(ContactFields.DATE_TO_AVOID)),
          "Date to avoid for " + name);
    }
    facts
        .statedBySubject()
        .forEach(
            (subject, own) -> {
              String whose =
                  family
                      .member(subject)
                      .filter(member -> family.hasSeveralSubjects())
                      .map(member -> " involving " + family.distinctName(member))
                      .orElse("");
              own.valuesOf(Meaning.INCIDENT_DATE)
                  .forEach(
                      day -> add(dates, Optional.of(day), "Anniversary of the incident" + whose));
            });
    return dates;
  }

  private static void add(List<SignificantDate> dates, Optional<Value> date, String description) {
    date.flatMap(Value::moment)
        .ifPresent(when -> dates.add(new SignificantDate(when.day(), description)));
  }
}
