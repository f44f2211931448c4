package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.corrects;
import static org.candour.engine.CaseScenario.extended;
import static org.candour.engine.CaseScenario.notified;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.TestDates.day;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("An extension needs an authorised user, a later date and a reason")
class ExtensionAdmissionTest {
  private final CaseScenario asked = CaseScenario.referred().asked();
  private final JournalEvent extended = extended("returns", "NS-H-03", "Fri 20 Mar 2026");

  @Nested
  class Given {
    private final CaseScenario given = asked.by(PeopleFixtures.DIRECTOR).does(extended);

    @Test
    void it_moves_the_day_and_says_what_it_was_before() {
      StepDeadline due = given.due("returns", "NS-H-03");

      assertEquals(Optional.of(day("Fri 20 Mar 2026")), due.day());
      assertEquals(Optional.of(day("Fri 13 Mar 2026")), due.extendedFrom());
      assertTrue(
          due.message()
              .startsWith(
                  "Extended to 20 March 2026. Original deadline: 13 March 2026: working day 10"));
    }

    @Test
    void it_lasts_until_the_end_of_the_new_day() {
      assertEquals(
          StepDeadline.State.OPEN,
          CaseScenario.due(given.about("Fri 20 Mar 2026 23:59"), "returns", "NS-H-03").state());
      assertEquals(
          StepDeadline.State.OVERDUE,
          CaseScenario.due(given.about("Sat 21 Mar 2026 0:00"), "returns", "NS-H-03").state());
    }

    @Test
    void it_never_shortens_a_limit_whose_start_date_is_corrected() {
      StepDeadline due =
          CaseScenario.referred()
              .by(PeopleFixtures.DIRECTOR)
              .does(extended("returns", "NS-H-03", "Mon 16 Mar 2026"))
              .on("Thu 5 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .does(
                  corrects(
                      3,
                      CorrectionEvent.Corrected.HAPPENED,
                      new Value.Moment(on("Wed 4 Mar 2026"))))
              .due("returns", "NS-H-03");

      assertEquals(Optional.of(day("Tue 17 Mar 2026")), due.day());
      assertEquals(Optional.empty(), due.extendedFrom());
    }

    @Test
    void it_notes_when_the_new_date_is_not_a_working_day() {
      assertEquals(Optional.empty(), given.due("returns", "NS-H-03").closed());
      CaseScenario onASaturday =
          asked.by(PeopleFixtures.DIRECTOR).does(extended("returns", "NS-H-03", "Sat 21 Mar 2026"));
      assertEquals(Optional.of("Saturday"), onASaturday.due("returns", "NS-H-03").closed());
    }

    @Test
    void it_is_never_to_an_earlier_day() {
      assertMessages(
          given
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(extended("returns", "NS-H-03", "Fri 20 Mar 2026")),
          "The new due date must be after 20 March 2026.");
    }
  }

  @Nested
  class Refused {
    @Test
    void to_an_unauthorised_user() {
      List<Reason> refused = asked.by(PeopleFixtures.OFFICER).isRefused(extended);

      assertMessages(refused, "Only the chair of the Review Panel can extend this deadline.");
      assertEquals("NS-H-04", refused.get(0).rule().orElseThrow().id().value());
    }

    @Test
    void to_the_business_unit_as_its_own_act_but_not_as_a_report() {
      assertEquals(1, asked.by(PeopleFixtures.MANAGER).isRefused(extended).size());
      assertTrue(
          asked
              .by(PeopleFixtures.MANAGER)
              .reports(on("Mon 2 Mar 2026"), extended)
              .last()
              .effective());
    }

    @Test
    void where_the_framework_allows_no_extension() {
      List<Reason> refused =
          asked
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(extended("notice", "NS-H-01", "Fri 20 Mar 2026"));

      assertMessages(refused, "The deadline for “Notify the national panel” cannot be extended.");
      assertEquals(
          Optional.of(
              "If you miss it, you can still complete the task. It will be marked as late."),
          refused.get(0).remedy());
    }

    @Test
    void where_the_framework_allows_no_extension_a_report_of_one_has_no_effect() {
      CaseScenario reported =
          asked
              .by(PeopleFixtures.MANAGER)
              .reports(on("Mon 2 Mar 2026"), extended("notice", "NS-H-01", "Fri 20 Mar 2026"));

      assertFalse(reported.last().effective());
      assertEquals(Optional.of(day("Fri 6 Mar 2026")), reported.due("notice", "NS-H-01").day());
    }

    @Test
    void to_a_day_set_for_a_case_that_had_already_passed() {
      List<Reason> refused =
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(extended("commission", "NS-H-10", "Tue 10 Mar 2026"));

      assertMessages(refused, "10 March 2026 was already in the past on 11 March 2026 at 2pm.");
      assertEquals(Optional.of("until"), refused.get(0).field());
    }

    @Test
    void without_a_reason() {
      assertMessages(
          asked
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(
                  new ProgressEvent.DeadlineExtended(
                      "r1", "returns", "NS-H-03", day("Fri 20 Mar 2026"), Map.of())),
          "Enter a reason for the new date.");
    }

    @Test
    void for_a_limit_the_step_does_not_have() {
      assertMessages(
          asked
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(extended("returns", "NS-H-99", "Fri 20 Mar 2026")),
          "“Return what you hold” has no deadline under that rule.");
    }

    @Test
    void for_what_was_done_already_so_that_late_stays_late() {
      CaseScenario done = CaseScenario.referred().returned();

      assertMessages(
          done.by(PeopleFixtures.DIRECTOR).isRefused(extended),
          "“Return what you hold” has already been completed, so its deadline cannot"
              + " be changed.");
    }

    @Test
    void for_what_is_not_asked_in_this_case() {
      assertTrue(
          CaseScenario.messages(
                  asked
                      .by(PeopleFixtures.DIRECTOR)
                      .isRefused(extended("family", "NS-H-09", "Fri 20 Mar 2026")))
              .contains("“Tell the family” is not asked for in this case."));
    }
  }

  @Test
  void changes_only_the_limit_of_the_step_it_names() {
    CaseScenario given =
        asked
            .by(PeopleFixtures.DIRECTOR)
            .does(extended)
            .by(PeopleFixtures.DIRECTOR)
            .does(notified(yes()));

    assertEquals(Optional.of(day("Fri 6 Mar 2026")), given.due("notice", "NS-H-01").day());
  }
}
