package org.candour.engine;

import static org.candour.domain.body.AttendanceClass.DEPUTY;
import static org.candour.domain.body.AttendanceClass.INVITEE;
import static org.candour.domain.body.AttendanceClass.IN_ATTENDANCE;
import static org.candour.domain.body.AttendanceClass.MEMBER;
import static org.candour.domain.quorum.QuorumVerdict.State.NOT_QUORATE;
import static org.candour.domain.quorum.QuorumVerdict.State.NOT_SET;
import static org.candour.domain.quorum.QuorumVerdict.State.QUORATE;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.MeetingScenario.arrives;
import static org.candour.engine.MeetingScenario.called;
import static org.candour.engine.MeetingScenario.leaves;
import static org.candour.engine.MeetingScenario.listed;
import static org.candour.engine.MeetingScenario.standsAside;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A meeting is validated per item, against who is present at the time")
class MeetingTest {
  private final MeetingScenario empty = MeetingScenario.ofThePanel();
  private final MeetingScenario full =
      empty.with(PeopleFixtures.DIRECTOR, PeopleFixtures.INSPECTOR, PeopleFixtures.NURSE);

  @Nested
  class Quorum {

    @Test
    void is_lost_when_one_of_them_leaves() {
      MeetingScenario left = full.by(PeopleFixtures.MANAGER).records(leaves(PeopleFixtures.NURSE));

      assertEquals(NOT_QUORATE, left.item("school").quorum().state());
      assertEquals(
          List.of(PeopleFixtures.NURSE),
          left.status().left().stream().map(a -> a.person()).toList());
    }

    @Test
    void is_met_again_when_they_come_back() {
      MeetingScenario back =
          full.by(PeopleFixtures.MANAGER)
              .records(leaves(PeopleFixtures.NURSE))
              .by(PeopleFixtures.MANAGER)
              .records(arrives(PeopleFixtures.NURSE, MEMBER));

      assertEquals(QUORATE, back.item("school").quorum().state());
      assertEquals(List.of(), back.status().left());
    }

    @Test
    void is_checked_for_each_item_without_those_who_have_an_interest_in_it() {
      MeetingScenario aside =
          full.by(PeopleFixtures.NURSE).records(standsAside("school", PeopleFixtures.NURSE));

      assertEquals(NOT_QUORATE, aside.item("school").quorum().state());
      assertEquals(1, aside.item("school").sitting().withdrawn());
      assertEquals(QUORATE, aside.item("baby").quorum().state());
      assertEquals(0, aside.item("baby").sitting().withdrawn());
    }

    @Test
    void is_not_lost_by_an_interest_in_the_same_item_of_another_meeting() {
      MeetingScenario two =
          full.by(PeopleFixtures.MANAGER)
              .records(called("m2", "Thu 12 Mar 2026 14:00"))
              .by(PeopleFixtures.MANAGER)
              .records(new AgendaEvent.ItemListed("m2", "school", "school", "r1", "what-next"))
              .by(PeopleFixtures.NURSE)
              .records(new AgendaEvent.InterestDeclared("m2", "school", PeopleFixtures.NURSE));

      assertEquals(QUORATE, two.item("school").quorum().state());
    }

    @Test
    void that_is_not_set_is_reported_as_not_set() {
      MeetingScenario forum =
          MeetingScenario.booked("forum").on("Wed 11 Mar 2026 14:00").with(PeopleFixtures.DIRECTOR);

      assertEquals(NOT_SET, forum.item("baby").quorum().state());
      assertEquals("Quorum is not set in the policy.", forum.item("baby").quorum().message());
      assertEquals("The chair is not set in the policy.", forum.item("baby").chair());
    }

    @Test
    void is_never_met_with_no_attendees() {
      MeetingScenario forum = MeetingScenario.booked("forum").on("Wed 11 Mar 2026 14:00");
      MeetingScenario onlyAGuest =
          forum.by(PeopleFixtures.MANAGER).records(arrives(PeopleFixtures.OFFICER, INVITEE));

      for (MeetingScenario nobody : List.of(forum, onlyAGuest)) {
        assertEquals(NOT_QUORATE, nobody.item("baby").quorum().state());
        assertEquals(
            "No members are recorded as present. Quorum is not set in the policy.",
            nobody.item("baby").quorum().message());
        assertEquals(List.of(), nobody.item("baby").quorum().needs());
      }
    }
  }

  @Nested
  class A_meeting {
    @Test
    void is_not_called_for_a_day_before_there_was_such_a_body() {
      List<Reason> refused =
          empty.by(PeopleFixtures.MANAGER).isRefused(called("m9", "Mon 6 Mar 1950 14:00"));

      assertMessages(refused, "On 6 March 1950 this group was not part of the policy in force.");
      assertEquals(Optional.of("startsAt"), refused.get(0).field());
    }
  }

  @Nested
  class A_deputy {
    private final MeetingScenario withDeputy =
        empty
            .with(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE)
            .by(PeopleFixtures.MANAGER)
            .records(arrives(PeopleFixtures.SERGEANT, DEPUTY));

    @Test
    void counts_for_the_seat() {
      assertEquals(QUORATE, withDeputy.item("school").quorum().state());
    }

    @Test
    void attends_as_a_deputy_and_not_as_the_member() {
      assertMessages(
          empty.by(PeopleFixtures.MANAGER).isRefused(arrives(PeopleFixtures.SERGEANT, MEMBER)),
          "This person can attend, but not as a member. This person can attend for:"
              + " the seat of police as a deputy.");
    }
  }

  @Nested
  class Never_counts {
    private final MeetingScenario two =
        empty.with(PeopleFixtures.DIRECTOR, PeopleFixtures.INSPECTOR);

    @Test
    void a_guest_whatever_post_they_hold() {
      MeetingScenario invited =
          two.by(PeopleFixtures.MANAGER).records(arrives(PeopleFixtures.NURSE, INVITEE));

      assertEquals(NOT_QUORATE, invited.item("school").quorum().state());
      assertEquals(3, invited.present().size());
    }

    @Test
    void the_scrutineer() {
      MeetingScenario watched =
          full.by(PeopleFixtures.MANAGER)
              .records(arrives(PeopleFixtures.SCRUTINEER, IN_ATTENDANCE));

      assertEquals(
          List.of("Independent Scrutineer (Northshire Council) is in attendance, not a member."),
          watched.item("school").quorum().notCounted().stream().map(n -> n.message()).toList());
      assertEquals(
          1,
          two.by(PeopleFixtures.MANAGER)
              .isRefused(arrives(PeopleFixtures.SCRUTINEER, MEMBER))
              .size());
    }
  }

  @Nested
  class A_conditional_seat {
    private final MeetingScenario withHead = full.with(PeopleFixtures.HEAD);

    @Test
    void is_taken_for_those_items_and_not_for_the_others() {
      assertEquals(4, seated("school", withHead));
      assertEquals(3, seated("baby", withHead));
    }

    private long seated(String item, MeetingScenario sessions) {
      return sessions.item(item).sitting().present().stream()
          .filter(a -> a.seat().isPresent())
          .count();
    }

    @Test
    void is_shown_as_a_seat_for_the_meeting_as_a_whole() {
      assertEquals(MEMBER, withHead.status().present().get(3).as());
    }

    @Test
    void is_not_taken_when_no_case_on_the_agenda_has_it() {
      MeetingScenario baby = MeetingScenario.booked("panel").on("Wed 11 Mar 2026 14:00");

      assertMessages(
          baby.by(PeopleFixtures.MANAGER).isRefused(arrives(PeopleFixtures.HEAD, MEMBER)),
          "This person is not a member of the Review Panel for this case: the"
              + " Northshire Schools place for the Head of Safeguarding in Schools does not"
              + " apply to this case, because this condition is not met: the child was of"
              + " school age.");
    }

    @Test
    void is_not_taken_before_a_case_is_on_the_agenda() {
      MeetingScenario bare =
          MeetingScenario.of("panel")
              .by(PeopleFixtures.MANAGER)
              .records(called("m1", "Wed 11 Mar 2026 14:00"))
              .on("Wed 11 Mar 2026 14:00");

      List<Reason> refused =
          bare.by(PeopleFixtures.MANAGER).isRefused(arrives(PeopleFixtures.HEAD, MEMBER));
      assertTrue(
          refused.get(0).remedy().orElse("").startsWith("Put the case on the agenda first."));
    }
  }

  @Nested
  class A_person_without_a_seat {
    @Test
    void is_refused_as_a_member() {
      List<Reason> refused =
          empty.by(PeopleFixtures.MANAGER).isRefused(arrives(PeopleFixtures.OFFICER, MEMBER));

      assertMessages(
          refused,
          "This person is not a member of the Review Panel for this case: the"
              + " Northshire Police place is for the Detective Chief Inspector.");
      assertEquals(Reason.Kind.RULE, refused.get(0).kind());
      assertEquals(Optional.of("person"), refused.get(0).field());
    }

    @Test
    void who_sat_as_one_all_the_same_is_recorded_as_a_breach_and_does_not_count() {
      MeetingScenario reported =
          empty
              .with(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE)
              .by(PeopleFixtures.MANAGER)
              .reports(on("Wed 11 Mar 2026"), arrives(PeopleFixtures.OFFICER, MEMBER));

      assertFalse(reported.last().effective());
      assertEquals(EntryFlag.Kind.BREACH, reported.last().verdict().marks().get(0).kind());
      assertEquals(NOT_QUORATE, reported.item("school").quorum().state());
    }

    @Test
    void may_attend_as_a_guest() {
      assertEquals(
          List.of(PeopleFixtures.OFFICER),
          empty
              .by(PeopleFixtures.MANAGER)
              .records(arrives(PeopleFixtures.OFFICER, INVITEE))
              .present());
    }
  }

  @Nested
  class Coming_and_going {
    @Test
    void is_recorded_once() {
      assertMessages(
          full.by(PeopleFixtures.MANAGER).isRefused(arrives(PeopleFixtures.NURSE, MEMBER)),
          "That person is already recorded as present.");
      assertMessages(
          empty.by(PeopleFixtures.MANAGER).isRefused(leaves(PeopleFixtures.NURSE)),
          "That person is not recorded as present at that time.");
    }

    @Test
    void counts_by_when_it_happened_and_not_by_when_it_was_typed_up() {
      MeetingScenario later = full.on("Wed 11 Mar 2026 16:00");
      MeetingScenario typedUp =
          later
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 15:00"), leaves(PeopleFixtures.NURSE));

      assertEquals(
          QUORATE,
          typedUp.statusAt("Wed 11 Mar 2026 14:59").item("school").orElseThrow().quorum().state());
      assertEquals(
          NOT_QUORATE,
          typedUp.statusAt("Wed 11 Mar 2026 15:00").item("school").orElseThrow().quorum().state());
    }

    @Test
    void is_put_in_the_order_in_which_it_happened() {
      MeetingScenario next = empty.on("Thu 12 Mar 2026 9:00");
      MeetingScenario typedUp =
          next.by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 15:30"), arrives(PeopleFixtures.NURSE, MEMBER))
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 14:00"), arrives(PeopleFixtures.NURSE, MEMBER))
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 15:00"), leaves(PeopleFixtures.NURSE));

      assertEquals(1, typedUp.statusAt("Wed 11 Mar 2026 14:30").present().size());
      assertEquals(0, typedUp.statusAt("Wed 11 Mar 2026 15:15").present().size());
      assertEquals(1, typedUp.statusAt("Wed 11 Mar 2026 16:00").present().size());
    }

    @Test
    void cannot_report_a_departure_before_the_arrival() {
      assertEquals(
          1,
          full.on("Wed 11 Mar 2026 16:00")
              .by(PeopleFixtures.MANAGER)
              .isRefusedToReport(at("Wed 11 Mar 2026 13:00"), leaves(PeopleFixtures.NURSE))
              .size());
    }

    @Test
    void without_a_time_of_day_uses_journal_order() {
      MeetingScenario next = empty.on("Thu 12 Mar 2026 9:00");
      MeetingScenario typedUp =
          next.by(PeopleFixtures.MANAGER)
              .reports(on("Wed 11 Mar 2026"), arrives(PeopleFixtures.NURSE, MEMBER))
              .by(PeopleFixtures.MANAGER)
              .reports(on("Wed 11 Mar 2026"), leaves(PeopleFixtures.NURSE));

      assertEquals(List.of(), typedUp.present());
    }

    @Test
    void that_was_wrong_is_withdrawn() {
      long sequence = full.last().sequence();
      JournalEvent withdrawn = new CorrectionEvent.Corrected(sequence, "withdrawn", Map.of());
      MeetingScenario corrected = full.by(PeopleFixtures.MANAGER).records(withdrawn);

      assertEquals(NOT_QUORATE, corrected.item("school").quorum().state());
      assertMessages(
          corrected.by(PeopleFixtures.MANAGER).isRefused(withdrawn),
          "That entry has already been withdrawn.");
    }

    @Test
    void is_all_that_can_be_corrected_here() {
      assertMessages(
          full.by(PeopleFixtures.MANAGER)
              .isRefused(new CorrectionEvent.Corrected(1, "withdrawn", Map.of())),
          "You can only withdraw a record of who arrived, left or chaired.");
    }
  }

  @Nested
  class The_agenda {
    @Test
    void names_an_item_once() {
      assertMessages(
          empty.by(PeopleFixtures.MANAGER).isRefused(listed("baby")),
          "This is already on the meeting’s agenda.");
    }

    @Test
    void takes_an_item_again_once_it_was_concluded() {
      MeetingScenario concluded =
          full.by(PeopleFixtures.MANAGER)
              .records(new AgendaEvent.ItemConcluded("m1", "baby", "review"))
              .by(PeopleFixtures.MANAGER)
              .records(new AgendaEvent.ItemListed("m1", "baby-2", "baby", "r1", "what-next"));

      assertEquals(Optional.of("review"), concluded.item("baby").concluded());
      assertEquals(Optional.empty(), concluded.item("baby-2").concluded());
    }

    @Test
    void is_of_a_meeting_that_was_called() {
      assertMessages(
          MeetingScenario.of("panel").by(PeopleFixtures.MANAGER).isRefused(listed("baby")),
          "That meeting could not be found.");
      assertMessages(
          empty.by(PeopleFixtures.MANAGER).isRefused(called("m1", "Thu 12 Mar 2026 14:00")),
          "That meeting has already been booked.");
    }

    @Test
    void must_contain_the_item_an_interest_is_declared_in() {
      assertMessages(
          full.by(PeopleFixtures.NURSE).isRefused(standsAside("budget", PeopleFixtures.NURSE)),
          "That item is not on this meeting’s agenda.");
    }
  }

  @Nested
  class Is_recorded {
    @Test
    void by_the_business_unit_or_its_members() {
      assertMessages(
          empty.by(PeopleFixtures.OFFICER).isRefused(arrives(PeopleFixtures.NURSE, MEMBER)),
          "Meetings of the Review Panel can only be managed by its members or the"
              + " business unit.");
      assertEquals(
          1,
          empty
              .by(PeopleFixtures.NURSE)
              .records(arrives(PeopleFixtures.NURSE, MEMBER))
              .present()
              .size());
      assertEquals(
          1,
          empty
              .by(PeopleFixtures.SERGEANT)
              .records(arrives(PeopleFixtures.NURSE, MEMBER))
              .present()
              .size());
    }

    @Test
    void by_a_body_that_the_framework_knows() {
      assertMessages(
          MeetingScenario.of("committee")
              .by(PeopleFixtures.MANAGER)
              .isRefused(called("m1", "Wed 11 Mar 2026 14:00")),
          "That group is not in the partnership’s policy.");
    }

    @Test
    void without_what_belongs_to_a_case() {
      assertMessages(
          empty
              .by(PeopleFixtures.MANAGER)
              .isRefused(CaseScenario.fact("died", new Value.NotKnown())),
          "This must be recorded against a case, not a group.");
    }

    @Test
    void with_seats_and_agencies_that_are_known() {
      JournalEvent nowhere =
          new AttendanceEvent.Arrived(
              "m1",
              PeopleFixtures.NURSE,
              Optional.of("fire"),
              Optional.of("for-ibc"),
              AttendanceClass.MEMBER,
              MeetingMode.IN_ROOM);

      assertMessages(
          empty.by(PeopleFixtures.MANAGER).isRefused(nowhere),
          "The policy has no agency called “fire”.",
          "The policy has no seat called “for-ibc”. Did you mean “for-icb”?");
    }

    @Test
    void never_ahead_of_time() {
      assertEquals(
          1,
          empty
              .by(PeopleFixtures.MANAGER)
              .isRefusedToReport(at("Wed 11 Mar 2026 15:00"), arrives(PeopleFixtures.NURSE, MEMBER))
              .size());
    }
  }

  @Test
  void the_sitting_behind_a_decision_is_copied_with_its_sequence_number_and_attendees_by_post() {
    var sitting = full.item("school").sitting();

    assertEquals("panel", sitting.body());
    assertEquals(6, sitting.place());
    assertEquals(
        List.of(
            "Director of Children's Services (Northshire Council)",
            "Detective Chief Inspector (Northshire Police)",
            "Designated Nurse (Northshire ICB)"),
        sitting.present().stream().map(a -> a.shownAs()).toList());
  }
}
