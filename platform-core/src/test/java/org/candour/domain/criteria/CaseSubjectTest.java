package org.candour.domain.criteria;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.CasePeople;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The subject of a case")
class CaseSubjectTest {
  private static final Value BORN = new Value.Moment(new OnDate(LocalDate.of(2019, 5, 14)));

  private static CaseSubject of(String fact, String name) {
    return CaseSubject.of(new Facts(Map.of(fact, new Value.Text(name), "born", BORN)));
  }

  @Test
  void is_derived_from_the_name_and_birth_date_facts() {
    for (String fact : List.of("name", "child-name", "name-of-the-adult", "also-known-as")) {
      assertEquals("Zoë O’Brien, born 14 May 2019", of(fact, "Zoë O’Brien").displayText(), fact);
    }
    assertEquals("", of("course-name", "Neglect").displayText());
    assertEquals("", of("child-name", " ").displayText());
    assertEquals(
        List.of("Jo Li", "Jojo"),
        CaseSubject.of(
                new Facts(
                    Map.of(
                        "also-known-as", new Value.Text("Jojo"),
                        "child-name", new Value.Text("Jo Li"))))
            .names());
  }

  @Test
  void is_gone_once_it_was_erased() {
    assertEquals(
        CaseSubject.unknown(), CaseSubject.of(new Facts(Map.of("child-name", new Value.Erased()))));
  }

  @Test
  void has_initials_of_each_part_of_the_name() {
    assertEquals("ZO", of("name", "Zoë O’Brien").initials());
    assertEquals("ÅSJ", of("name", "åsa Smith-Jones").initials());
    assertEquals("", of("name", "?").initials());
    assertEquals("", CaseSubject.unknown().initials());
  }

  @Test
  void round_trips_through_storage() {
    for (CaseSubject subject :
        List.of(
            of("name", "Zoë O’Brien"),
            CaseSubject.unknown(),
            new CaseSubject(List.of("A", "B"), Optional.empty()),
            new CaseSubject(List.of(), Optional.of("2019")))) {
      assertEquals(subject, CaseSubject.parse(subject.serialise()));
    }
  }

  @Test
  void matches_regardless_of_accents_and_name_order() {
    CaseSubject subject = of("name", "Zoë O’Brien-Łukasz");
    for (String typed :
        List.of(
            "zoe obrien",
            "O'BRIEN, Zoë",
            "Łuk zo",
            "lukasz",
            "obrien lukasz",
            "o’brien",
            "o brien",
            "obrienlukasz")) {
      assertTrue(subject.matchesName(SearchNormaliser.terms(typed)), typed);
    }
    for (String typed : List.of("brien zoe", "zoe smith", "rien")) {
      assertFalse(subject.matchesName(SearchNormaliser.terms(typed)), typed);
    }
    for (String typed : List.of("zoe obrein", "lucasz", "o'brienn")) {
      assertFalse(subject.matchesName(SearchNormaliser.terms(typed)), typed);
      assertTrue(subject.matchesNameFuzzily(SearchNormaliser.terms(typed)), typed);
    }
    for (String typed : List.of("joe obrien", "zoe obrains", "luke")) {
      assertFalse(subject.matchesNameFuzzily(SearchNormaliser.terms(typed)), typed);
    }
  }

  @Test
  void is_a_possible_match_unless_the_birth_dates_differ() {
    CaseSubject subject = of("name", "Zoë O’Brien");
    assertTrue(subject.mayBeSamePerson(of("child-name", "zoe obrien")));
    assertTrue(subject.mayBeSamePerson(new CaseSubject(List.of("Zoe O'Brien"), Optional.empty())));
    assertFalse(
        subject.mayBeSamePerson(new CaseSubject(List.of("Zoe O'Brien"), Optional.of("2018"))));
    assertFalse(subject.mayBeSamePerson(of("name", "Zoe Brown")));
    assertTrue(subject.mayBeSamePerson(of("name", "O'Brien, Zoe Marie")));
    assertTrue(subject.mayBeSamePerson(of("name", "Zoe O'Brein")), "born on the same day");
    assertFalse(subject.mayBeSamePerson(new CaseSubject(List.of("Zoe O'Brein"), Optional.empty())));
    assertFalse(subject.mayBeSamePerson(new CaseSubject(List.of("Zoe"), Optional.empty())));
    assertFalse(CaseSubject.unknown().mayBeSamePerson(CaseSubject.unknown()));
  }

  @Test
  void resembles_a_namesake_whose_day_and_month_of_birth_are_swapped() {
    CaseSubject zoe = born("Zoe O'Brien", "4 March 2019");
    CaseSubject swapped = born("zoe obrien", "3 April 2019");

    assertTrue(new CasePeople(List.of(zoe), List.of()).hasSubject(swapped));
    assertFalse(zoe.mayBeSamePerson(swapped), "it refuses and erases nothing");
    assertFalse(zoe.isSamePerson(swapped), "it closes no case to anyone");
    for (CaseSubject other :
        List.of(
            born("Zoe O'Brien", "3 April 2018"),
            born("Zoe O'Brien", "5 April 2019"),
            born("Zoe O'Brien", "23 April 2019"),
            born("Zoe O'Brien", "April 2019"),
            born("Zoe O'Brein", "3 April 2019"),
            born("Amy O'Brien", "3 April 2019"))) {
      assertFalse(new CasePeople(List.of(zoe), List.of()).hasSubject(other), other.displayText());
    }
  }

  private static CaseSubject born(String name, String day) {
    return new CaseSubject(List.of(name), Optional.of(day));
  }
}
