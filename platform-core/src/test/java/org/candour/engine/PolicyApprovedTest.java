package org.candour.engine;

import static org.candour.engine.PeopleJournalScenario.ANN;
import static org.candour.engine.PeopleJournalScenario.BEN;
import static org.candour.engine.PeopleJournalScenario.begun;
import static org.candour.engine.PeopleJournalScenario.post;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.journal.PolicyEvent.PolicySubmitted;
import org.candour.domain.journal.PolicyEvent.PolicyWithdrawn;
import org.candour.engine.people.ProposedVersion;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A change of the policy")
class PolicyApprovedTest {
  private static final LocalDate LATER = LocalDate.of(2026, 3, 1);

  /** Ann and Ben are the business unit. */
  private final PeopleJournalScenario two = begun().does(post("m2", BEN, "council", "manager"));

  private static PolicySubmitted sent(LocalDate from) {
    return new PolicySubmitted(2, from, "00ff", Set.of(ANN));
  }

  @Test
  void is_approved_by_a_user_who_did_not_edit_it() {
    PeopleJournalScenario waits = two.by(ANN).does(sent(LATER));
    assertEquals(
        List.of("You cannot approve a version that you helped to write."),
        waits.by(ANN).refused(new PolicyApproved(2, "00ff")));
    PeopleJournalScenario approved = waits.by(BEN).does(new PolicyApproved(2, "00ff"));
    assertTrue(ProposedVersion.in(approved.peopleFile().journal()).get(0).approved());
  }

  @Test
  void is_flagged_if_the_approver_account_resembles_that_of_an_author() {
    PolicyApproved approves = new PolicyApproved(2, "00ff");
    assertEquals(
        List.of(), two.by(ANN).does(sent(LATER)).by(BEN).does(approves).last().verdict().marks());
    Map<String, Value> ann =
        Map.of(
            PersonNamed.NAME, new Value.Text("Ann "),
            PersonNamed.ADDRESS, new Value.Text("ann@example.org"));
    PeopleJournalScenario alike =
        two.by(ANN).does(new PersonNamed(ANN, ann), new PersonNamed(BEN, ann));
    assertEquals(
        List.of(
            "A person with the same name and email address edited this version from"
                + " another account. Check that they are not the same person."),
        alike.does(sent(LATER)).by(BEN).does(approves).last().verdict().marks().stream()
            .map(EntryFlag::says)
            .toList());
  }

  @Test
  void is_approved_as_the_text_that_was_sent_and_no_other() {
    PeopleJournalScenario waits = two.by(ANN).does(sent(LATER));
    assertEquals(
        List.of("This is not the text that was sent for approval."),
        waits.by(BEN).refused(new PolicyApproved(2, "0000")));
    assertEquals(
        List.of("Version 3 is not awaiting approval."),
        waits.by(BEN).refused(new PolicyApproved(3, "00ff")));
  }

  @Test
  void takes_effect_the_next_day_at_the_earliest() {
    assertEquals(
        List.of("The start date must be tomorrow or later. You entered 5 January 2026."),
        two.by(ANN).refused(sent(LocalDate.of(2026, 1, 5))));
  }

  @Test
  void is_the_only_one_awaiting_approval() {
    PeopleJournalScenario waits = two.by(ANN).does(sent(LATER));
    assertEquals(
        List.of("Version 2 is already awaiting approval."),
        waits.by(ANN).refused(sent(LATER.plusDays(1))));
  }

  @Test
  void is_returned_with_a_reason_and_is_then_no_longer_pending() {
    PeopleJournalScenario waits = two.by(ANN).does(sent(LATER));
    assertEquals(
        List.of("Enter what needs to change before it can be approved."),
        waits.by(BEN).refused(new PolicyReturned(2, "00ff", Map.of())));
    PeopleJournalScenario returned =
        waits
            .by(BEN)
            .does(
                new PolicyReturned(
                    2, "00ff", Map.of(PolicyReturned.REASON, new Value.Text("Too soon."))));
    returned.by(ANN).does(sent(LATER));
  }

  @Test
  void that_is_in_force_is_not_withdrawn() {
    List<String> why =
        two.by(ANN)
            .refused(
                new PolicyWithdrawn(
                    1, "00ff", Map.of(PolicyReturned.REASON, new Value.Text("Too soon."))));
    assertTrue(why.get(0).contains("can no longer be withdrawn"), why::toString);
  }
}
