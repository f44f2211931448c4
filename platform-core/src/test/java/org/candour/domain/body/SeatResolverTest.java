package org.candour.domain.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Milton Keynes: the review panel's council place depends on the case (MK-A-11)")
class SeatResolverTest {
  private static final LocalDate DAY = LocalDate.of(2026, 1, 14);
  private final ReviewPanelFixture panel = new ReviewPanelFixture();

  private SeatingResult seating(String person, Facts facts) {
    return panel.seating().of(ReviewPanelFixture.person(person), person, DAY, facts);
  }

  private boolean sits(String person, Facts facts) {
    return seating(person, facts).seated();
  }

  @Nested
  class For_an_adult {
    private final Facts facts = ReviewPanelFixture.about("adult");

    @Test
    void the_director_of_adult_services_sits() {
      assertTrue(sits("adults-director", facts));
      assertEquals(
          "adults-director can attend for: Council, adults as a member.",
          seating("adults-director", facts).message());
    }

    @Test
    void a_colleague_from_the_council_is_told_whose_seat_it_is() {
      assertEquals(
          "A Colleague is not a member of the Case Review Panel for this case: the council"
              + " place is for the Director of Adult Services, because the subject is an adult.",
          panel
              .seating()
              .of(ReviewPanelFixture.person("colleague"), "A Colleague", DAY, facts)
              .message());
    }
  }

  @Nested
  class For_a_child {
    private final Facts facts = ReviewPanelFixture.about("child");

    @Test
    void the_director_of_adult_services_alone_does_not_and_is_told_why() {
      assertEquals(
          List.of(
              "the council place is for the Director of Children's Services, because the"
                  + " subject is a child",
              "the council place for the Director of Adult Services does not apply to this"
                  + " case, because this condition is not met: the subject is an adult"),
          seating("adults-director", facts).whyNot());
    }
  }

  @Test
  void for_a_young_person_in_transition_both_directors_sit() {
    Facts facts = ReviewPanelFixture.about("both");
    assertTrue(sits("childrens-director", facts));
    assertTrue(sits("adults-director", facts));
    assertEquals(4, panel.body().seatsFor(facts).size());
  }

  @Nested
  class While_the_case_subject_is_unknown {
    @Test
    void neither_director_is_seated_and_the_reason_says_what_is_not_known() {
      assertEquals(
          "childrens-director is not a member of the Case Review Panel for this case: the"
              + " council place depends on information that has not been recorded: the subject"
              + " is a child; the council place depends on information that has not been"
              + " recorded: the subject is an adult.",
          seating("childrens-director", Facts.none()).message());
    }

    @Test
    void the_body_names_the_seats_that_are_open() {
      assertEquals(2, panel.body().seatsFor(Facts.none(), Answer.NOT_KNOWN).size());
    }
  }

  @Nested
  class A_deputy {
    private final Facts facts = ReviewPanelFixture.about("child");

    @Test
    void does_not_take_a_seat_that_allows_none() {
      assertEquals(
          "police-deputy is not a member of the Case Review Panel for this case: the"
              + " Police place cannot be filled by a deputy.",
          seating("police-deputy", facts).message());
    }

    @Test
    void from_another_agency_does_not_take_the_seat() {
      assertEquals(
          "outside-deputy is not a member of the Case Review Panel for this case: the ICB"
              + " place can only be filled by that agency’s own staff.",
          seating("outside-deputy", facts).message());
    }
  }

  @Test
  void a_person_from_an_agency_without_a_seat_is_told_only_that() {
    assertEquals(
        "visitor is not a member of the Case Review Panel for this case.",
        seating("visitor", ReviewPanelFixture.about("adult")).message());
  }

  @Test
  void a_post_gives_the_seat_only_while_it_is_held() {
    LocalDate lastDay = LocalDate.of(2026, 3, 31);
    Facts facts = ReviewPanelFixture.about("adult");
    SeatResolver seating = panel.seating();
    assertTrue(
        seating.of(ReviewPanelFixture.person("adults-director"), "", lastDay, facts).seated());
    assertFalse(
        seating
            .of(ReviewPanelFixture.person("adults-director"), "", lastDay.plusDays(1), facts)
            .seated());
  }

  @Test
  void an_attendance_snapshots_the_seat_and_agency_as_of_that_day() {
    Attendee director =
        seating("adults-director", ReviewPanelFixture.about("adult"))
            .offers()
            .get(0)
            .toAttendee(Set.of("das"), MeetingMode.IN_ROOM, "The director", panel.register());
    assertEquals(Set.of("statutory-partner"), director.agencyTags());
    assertEquals(Set.of("das"), director.posts());
    assertEquals(Optional.of("council-adults"), director.seat());
    assertEquals(
        new SeatTerms("Council, adults", Optional.of("council"), 1, true, true), director.terms());
  }

  @Test
  void a_seat_is_filled_by_its_members_of_its_own_agency_up_to_its_places() {
    SeatResolver seating = new ReviewPanelFixture().seating();
    LocalDate day = LocalDate.of(2026, 1, 14);
    assertEquals(
        Map.of("council-children", 1, "icb", 1, "police", 1),
        seating.filled(day, ReviewPanelFixture.about("child")));
    assertEquals(
        Map.of("council-adults", 0, "icb", 1, "police", 1),
        seating.filled(LocalDate.of(2026, 4, 1), ReviewPanelFixture.about("adult")));
  }
}
