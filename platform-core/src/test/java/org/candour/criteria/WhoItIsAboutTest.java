package org.candour.criteria;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.time.On;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The subject of a case")
class WhoItIsAboutTest {
  private static final Value BORN = new Value.Moment(new On(LocalDate.of(2019, 5, 14)));

  private static WhoItIsAbout of(String fact, String name) {
    return WhoItIsAbout.of(new Facts(Map.of(fact, new Value.Text(name), "born", BORN)));
  }

  @Test
  void follows_from_the_facts_that_are_a_name_and_a_birth() {
    for (String fact : List.of("name", "child-name", "name-of-the-adult", "also-known-as")) {
      assertEquals("Zoë O’Brien, born 14 May 2019", of(fact, "Zoë O’Brien").words(), fact);
    }
    assertEquals("", of("course-name", "Neglect").words());
    assertEquals("", of("child-name", " ").words());
    assertEquals(
        List.of("Jo Li", "Jojo"),
        WhoItIsAbout.of(
                new Facts(
                    Map.of(
                        "also-known-as", new Value.Text("Jojo"),
                        "child-name", new Value.Text("Jo Li"))))
            .names());
  }

  @Test
  void is_gone_once_it_was_erased() {
    assertEquals(
        WhoItIsAbout.nobody(),
        WhoItIsAbout.of(new Facts(Map.of("child-name", new Value.Erased()))));
  }

  @Test
  void has_initials_of_each_part_of_the_name() {
    assertEquals("ZO", of("name", "Zoë O’Brien").initials());
    assertEquals("ÅSJ", of("name", "åsa Smith-Jones").initials());
    assertEquals("", of("name", "?").initials());
    assertEquals("", WhoItIsAbout.nobody().initials());
  }

  @Test
  void is_kept_and_read_again() {
    for (WhoItIsAbout who :
        List.of(
            of("name", "Zoë O’Brien"),
            WhoItIsAbout.nobody(),
            new WhoItIsAbout(List.of("A", "B"), Optional.empty()),
            new WhoItIsAbout(List.of(), Optional.of("2019")))) {
      assertEquals(who, WhoItIsAbout.read(who.kept()));
    }
  }

  @Test
  void is_found_with_accents_or_not_in_either_order() {
    WhoItIsAbout who = of("name", "Zoë O’Brien-Łukasz");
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
      assertTrue(who.isCalled(PlainWords.wanted(typed)), typed);
    }
    for (String typed : List.of("brien zoe", "zoe smith", "rien")) {
      assertFalse(who.isCalled(PlainWords.wanted(typed)), typed);
    }
    for (String typed : List.of("zoe obrein", "lucasz", "o'brienn")) {
      assertFalse(who.isCalled(PlainWords.wanted(typed)), typed);
      assertTrue(who.isCalledLike(PlainWords.wanted(typed)), typed);
    }
    for (String typed : List.of("joe obrien", "zoe obrains", "luke")) {
      assertFalse(who.isCalledLike(PlainWords.wanted(typed)), typed);
    }
  }

  @Test
  void is_perhaps_the_same_unless_another_birth_is_known() {
    WhoItIsAbout who = of("name", "Zoë O’Brien");
    assertTrue(who.isPerhaps(of("child-name", "zoe obrien")));
    assertTrue(who.isPerhaps(new WhoItIsAbout(List.of("Zoe O'Brien"), Optional.empty())));
    assertFalse(who.isPerhaps(new WhoItIsAbout(List.of("Zoe O'Brien"), Optional.of("2018"))));
    assertFalse(who.isPerhaps(of("name", "Zoe Brown")));
    assertTrue(who.isPerhaps(of("name", "O'Brien, Zoe Marie")));
    assertTrue(who.isPerhaps(of("name", "Zoe O'Brein")), "born on the same day");
    assertFalse(who.isPerhaps(new WhoItIsAbout(List.of("Zoe O'Brein"), Optional.empty())));
    assertFalse(who.isPerhaps(new WhoItIsAbout(List.of("Zoe"), Optional.empty())));
    assertFalse(WhoItIsAbout.nobody().isPerhaps(WhoItIsAbout.nobody()));
  }
}
