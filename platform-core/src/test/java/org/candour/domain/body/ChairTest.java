package org.candour.domain.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.quorum.Headcount;
import org.candour.engine.RecordCopy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Who takes the chair")
class ChairTest {
  private static final LocalDate DAY = LocalDate.of(2026, 1, 14);
  private static final Register REGISTER =
      new Register(
          List.of(new Agency("council", "the council", Set.of(), Optional.empty())),
          List.of(
              new Post("director", "Service Director", Optional.of("council"), Set.of()),
              new Post("head", "Head of Safeguarding", Optional.of("council"), Set.of())));

  private static Attendee holding(String agency, String post) {
    return new Attendee(
        ReviewPanelFixture.person(post),
        Optional.of(agency),
        Set.of(),
        Set.of(post),
        Optional.of("seat"),
        Set.of(),
        AttendanceClass.MEMBER,
        MeetingMode.IN_ROOM,
        "The " + post,
        new SeatTerms("Seat", Optional.of(agency), 1, true, true));
  }

  /** Copies an attendee into a seat that neither counts towards the quorum nor votes. */
  private static Attendee asNonVoting(Attendee attendee) {
    return RecordCopy.with(
        attendee, "terms", new SeatTerms("Seat", attendee.agency(), 1, false, false));
  }

  @Nested
  @DisplayName("Stockport: the Service Director when a serious case review is likely (ST-B-01, 02)")
  class By_case {
    private final ChairRule rule =
        new ChairByCase(
            List.of(
                new ChairByCase.Line(
                    new Criterion.FactIs(
                        "scr-likely", Set.of("yes"), "a serious case review is likely"),
                    "director")),
            "head");

    private Chair chair(Facts facts) {
      return rule.chair(facts, DAY, REGISTER);
    }

    private Facts likely(boolean yes) {
      return new Facts(Map.of("scr-likely", new Value.YesNo(yes)));
    }

    @Test
    void refuses_the_head_of_safeguarding_when_one_is_likely() {
      Chair chair = chair(likely(true));
      assertTrue(chair.allows(holding("council", "director")));
      assertEquals(
          Optional.of(
              "The head cannot chair. The chair for this case is the Service Director,"
                  + " because a serious case review is likely."),
          chair.refusal(holding("council", "head")));
    }

    @Test
    void is_the_head_of_safeguarding_otherwise() {
      Chair chair = chair(likely(false));
      assertEquals("The chair for this case is the Head of Safeguarding.", chair.message());
      assertEquals(Optional.empty(), chair.refusal(holding("council", "head")));
      assertEquals(Set.of("head"), chair.posts());
    }

    @Test
    void is_either_of_the_two_while_the_likelihood_is_unknown() {
      Chair chair = chair(Facts.none());
      assertEquals(Chair.State.NOT_KNOWN, chair.state());
      assertEquals(
          "The chair depends on information that has not been recorded: a serious case"
              + " review is likely. It will be the Service Director or Head of Safeguarding.",
          chair.message());
      assertTrue(chair.allows(holding("council", "head")));
      assertFalse(chair.allows(holding("council", "administrator")));
    }
  }

  @Nested
  @DisplayName("Milton Keynes: one of the three delegated partners (MK-B-01)")
  class One_of_a_set {
    private final ChairRule rule =
        new ChairOneOf(List.of("director", "head", "commander"), Optional.empty());

    @Test
    void refuses_anybody_else() {
      Chair chair = rule.chair(Facts.none(), DAY, REGISTER);
      assertTrue(chair.allows(holding("police", "commander")));
      assertFalse(chair.allows(holding("mental-health-trust", "nurse")));
      assertEquals(
          "The chair is one of: Service Director, Head of Safeguarding and commander.",
          chair.message());
    }
  }

  @Nested
  @DisplayName("A post that always chairs (MK-B-03 to 08)")
  class One_post {
    private final ChairRule rule = new ChairPost("head");

    @Test
    void is_the_only_one_who_may() {
      Chair chair = rule.chair(Facts.none(), DAY, REGISTER);
      assertTrue(chair.allows(holding("council", "head")));
      assertFalse(chair.allows(holding("council", "director")));
      assertEquals("The chair is the Head of Safeguarding.", chair.message());
      assertEquals(Set.of("head"), chair.posts());
    }
  }

  @Nested
  @DisplayName("Kent: yearly among the partners, beginning with the council (KE-B-01, 02)")
  class Rotating {
    private final ChairRule rule = rotating(Period.ofYears(1));

    @ParameterizedTest(name = "on {0} it is {1}")
    @CsvSource({
      "2020-02-29, council",
      "2020-03-01, council",
      "2021-02-28, council",
      "2021-03-01, police",
      "2022-03-01, health",
      "2023-03-01, council",
      "2026-01-14, health"
    })
    void passes_on_each_year(LocalDate day, String agency) {
      assertEquals(Optional.of(agency), rule.chair(Facts.none(), day, REGISTER).agency());
    }

    @Test
    void allows_any_member_from_the_agency_whose_turn_it_is() {
      Chair chair = rule.chair(Facts.none(), LocalDate.of(2020, 6, 1), REGISTER);
      assertTrue(chair.allows(holding("council", "anybody")));
      assertFalse(chair.allows(holding("police", "anybody")));
      assertFalse(chair.allows(asNonVoting(holding("council", "anybody"))));
      assertEquals(
          "The chair rotates between agencies; the current turn is the council's.",
          chair.message());
    }

    @Test
    void a_turn_lasts_at_least_a_day() {

      assertThrows(IllegalArgumentException.class, () -> rotating(Period.ZERO));
    }
  }

  @Nested
  @DisplayName("A rota that normally rotates and skips members with an interest")
  class A_rota {
    private final LocalDate day = LocalDate.of(2027, 6, 1);
    private final ChairRule rule =
        new ChairRotates(
            List.of(
                ChairTurn.ofPost("director"),
                ChairTurn.ofPost("head"),
                ChairTurn.ofAgency("health")),
            Period.ofYears(1),
            LocalDate.of(2026, 4, 1),
            ChairTerm.Ends.NORMALLY,
            true);

    @Test
    void gives_the_turn_to_the_next_post() {
      Chair chair = rule.chair(Facts.none(), day, REGISTER);
      assertTrue(chair.allows(holding("council", "head")));
      assertFalse(chair.allows(holding("council", "director")));
    }

    @Test
    void lets_the_previous_chair_stay_with_a_reason() {
      Chair chair = rule.chair(Facts.none(), day, REGISTER);
      assertTrue(chair.mayStay(holding("council", "director")));
      assertFalse(chair.mayStay(holding("health", "nurse")));
      assertEquals(
          Set.of(), rule.chair(Facts.none(), LocalDate.of(2026, 6, 1), REGISTER).mayStay());
    }

    @Test
    void skips_to_the_next_post_when_the_current_one_has_an_interest() {
      Chair chair = rule.chair(Facts.none(), day, REGISTER, Set.of(ChairTurn.ofPost("head")));
      assertTrue(chair.allows(holding("health", "nurse")));
      assertFalse(chair.allows(holding("council", "head")));
      assertEquals(
          "The chair rotates between roles; the current turn is the Head of"
              + " Safeguarding's. There is an interest in this item, so it passes to "
              + REGISTER.agencyName("health")
              + ".",
          chair.message());
    }

    @Test
    void is_open_when_everybody_on_it_has_an_interest() {
      Chair chair =
          rule.chair(
              Facts.none(),
              day,
              REGISTER,
              Set.of(
                  ChairTurn.ofPost("head"),
                  ChairTurn.ofPost("director"),
                  ChairTurn.ofAgency("health")));
      assertEquals(Chair.State.NOT_KNOWN, chair.state());
    }
  }

  @Nested
  class A_vice_chair {
    private final Chair chair =
        new ChairWithVice(new ChairPost("head"), new ChairPost("director"))
            .chair(Facts.none(), DAY, REGISTER);
    private final Attendee director = holding("council", "director");

    @Test
    void chairs_while_the_chair_is_away() {
      assertTrue(chair.allows(director, List.of(director)));
      assertEquals(
          "The chair is the Head of Safeguarding. If the chair is absent, the vice-chair"
              + " takes over: the chair is the Service Director.",
          chair.message());
    }
  }

  @Nested
  class When_no_eligible_chair_is_present {
    private final Attendee head = holding("council", "head");
    private final Attendee director = holding("council", "director");

    private Chair chair(ChairRule rule) {
      return rule.chair(Facts.none(), DAY, REGISTER);
    }

    @Test
    void a_seated_member_is_chosen() {
      Chair chair = chair(new ChairPost("head"));

      assertTrue(chair.leavesChoice(List.of(director)));
      assertFalse(chair.leavesChoice(List.of(director, head)));
      assertFalse(
          chair.mayBeChosen(
              RecordCopy.with(director, Map.of("seat", Optional.empty(), "seatTags", Set.of())),
              List.of(director)));
      assertFalse(chair(new ChairNotSet()).leavesChoice(List.of(director)));
    }

    @Test
    void no_chair_is_chosen_if_the_framework_forbids_it() {
      ChairRule alone = new ChairAlone(new ChairPost("head"));

      assertFalse(chair(alone).leavesChoice(List.of(director)));
      assertTrue(chair(alone).allows(head));
      assertEquals(
          "The chair is the Head of Safeguarding. No one else can chair in their absence.",
          chair(alone).message());
      assertEquals(Set.of("head"), chair(alone).posts());
    }
  }

  @Nested
  @DisplayName("One of a set, for a term that normally ends after two years (MK-B-01, 02)")
  class For_a_term {
    private final ChairRule rule =
        new ChairOneOf(
            List.of("director", "head"),
            Optional.of(
                new ChairTerm(
                    Period.ofYears(2),
                    Optional.of(LocalDate.of(2024, 1, 15)),
                    ChairTerm.Ends.NORMALLY)));

    @Test
    void says_when_it_ends() {
      assertTrue(
          rule.chair(Facts.none(), LocalDate.of(2026, 1, 14), REGISTER)
              .message()
              .endsWith("The term is normally 2 years, up to 14 January 2026."));
    }

    @Test
    void reports_an_expired_term_but_still_accepts_any_post_in_the_set() {
      Chair chair = rule.chair(Facts.none(), LocalDate.of(2026, 1, 15), REGISTER);
      assertTrue(
          chair
              .message()
              .endsWith(
                  "The term of 2 years ended on 14 January 2026: the chair normally"
                      + " changes, unless a reason is recorded."));
      assertTrue(chair.allows(holding("council", "head")));
    }
  }

  @Test
  void any_chair_is_accepted_when_the_framework_sets_no_rule() {
    Chair chair = new ChairNotSet().chair(Facts.none(), DAY, REGISTER);
    assertEquals("The chair is not set in the policy.", chair.message());
    assertEquals(Optional.empty(), chair.refusal(holding("anywhere", "anything")));
  }

  @Test
  void a_member_who_also_has_a_chairs_seat_without_a_vote_is_simply_counted() {
    Attendee member = holding("council", "director");

    assertEquals(
        Headcount.of(List.of(member), attendee -> Optional.empty()),
        Headcount.of(
            List.of(asNonVoting(member), member),
            attendee ->
                attendee.terms().counts() ? Optional.empty() : Optional.of("does not count")));
  }

  private static ChairRule rotating(Period period) {
    List<ChairTurn> turns =
        Stream.of("council", "police", "health").map(ChairTurn::ofAgency).toList();
    return new ChairRotates(turns, period, LocalDate.of(2020, 3, 1), ChairTerm.Ends.HARD, false);
  }
}
