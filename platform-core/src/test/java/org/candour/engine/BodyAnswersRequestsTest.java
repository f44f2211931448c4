package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.RuleFixtures.rule;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent.AccessDecisionApproved;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.AccessRevoked;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Owner;
import org.candour.engine.participants.AccessRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A request that a body answers")
class BodyAnswersRequestsTest {
  private static final LocalDate UNTIL = day("Mon 9 Mar 2026");
  private static final AccessGranted GIVEN =
      new AccessGranted(PeopleFixtures.CLERK, UNTIL, Map.of());
  private static final AccessDecisionApproved AGREED =
      new AccessDecisionApproved(
          PeopleFixtures.CLERK, AccessDecisionApproved.Reply.GIVE, Optional.of(UNTIL), Map.of());

  private static final CaseScenario ASKED =
      CaseScenario.referredUnder(
              Northshire.having(
                  new CaseAccessRules(
                      List.of(new Owner.OfBody("panel", "Review Panel")),
                      Optional.empty(),
                      Optional.of(rule("NS-Z-01", "The panel answers requests.")),
                      Map.of()),
                  Map.of()))
          .asked()
          .by(PeopleFixtures.CLERK)
          .does(
              new AccessRequested(
                  PeopleFixtures.CLERK, Map.of(AccessRecord.REASON, new Value.Text("A sibling."))));

  @Test
  void is_not_answered_by_one_of_its_members() {
    List<String> sentences =
        CaseScenario.messages(ASKED.by(PeopleFixtures.DIRECTOR).isRefused(GIVEN));
    assertTrue(
        sentences.toString().contains("not enough members have agreed"), sentences.toString());
  }

  @Test
  void is_answered_once_a_quorum_has_agreed() {
    CaseScenario two =
        ASKED.by(PeopleFixtures.DIRECTOR).does(AGREED).by(PeopleFixtures.INSPECTOR).does(AGREED);
    two.by(PeopleFixtures.INSPECTOR).isRefused(GIVEN);
    CaseScenario all =
        two.by(PeopleFixtures.NURSE).does(AGREED).by(PeopleFixtures.NURSE).does(GIVEN);
    assertEquals(UNTIL, AccessEngine.access(all.caseFile()).given().get(PeopleFixtures.CLERK));
    all.by(PeopleFixtures.DIRECTOR).isRefused(new AccessRevoked(PeopleFixtures.CLERK, Map.of()));
  }

  @Test
  void counts_what_each_member_said_last() {
    CaseScenario changed =
        ASKED
            .by(PeopleFixtures.DIRECTOR)
            .does(AGREED)
            .by(PeopleFixtures.DIRECTOR)
            .does(
                new AccessDecisionApproved(
                    PeopleFixtures.CLERK,
                    AccessDecisionApproved.Reply.REFUSE,
                    Optional.empty(),
                    Map.of()))
            .by(PeopleFixtures.INSPECTOR)
            .does(AGREED)
            .by(PeopleFixtures.NURSE)
            .does(AGREED);
    changed.by(PeopleFixtures.NURSE).isRefused(GIVEN);
    changed.by(PeopleFixtures.DIRECTOR).does(AGREED).by(PeopleFixtures.DIRECTOR).does(GIVEN);
  }

  @Test
  void is_agreed_to_once_by_members_alone() {
    assertMessages(
        ASKED
            .by(PeopleFixtures.DIRECTOR)
            .does(AGREED)
            .by(PeopleFixtures.DIRECTOR)
            .isRefused(AGREED),
        "You have already agreed to this.");
    assertMessages(
        ASKED.by(PeopleFixtures.MANAGER).isRefused(AGREED),
        "Only members of a group that decides access requests can agree to this.");
  }

  @Test
  void may_still_be_answered_by_the_business_unit() {
    ASKED.by(PeopleFixtures.MANAGER).does(GIVEN);
  }
}
