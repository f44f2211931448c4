package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.PeopleFixtures.CLERK;
import static org.candour.engine.PeopleFixtures.DIRECTOR;
import static org.candour.engine.PeopleFixtures.MANAGER;
import static org.candour.engine.PeopleFixtures.NURSE;
import static org.candour.engine.PeopleFixtures.OFFICER;
import static org.candour.engine.PeopleFixtures.SCRUTINEER;
import static org.candour.engine.TestDates.day;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.PaperFixture;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The clerk answers for health and sits on no panel; the nurse sits on the panel. */
@DisplayName("Each reader of a case sees only what their task needs")
class LeastDisclosureTest {
  private static final Owner INVOLVED = new Owner.EachInvolvedAgency("each agency involved");

  private final CaseScenario returned = returned(withOutcomeNotice());

  private static Framework withOutcomeNotice() {

    Step notice =
        PathwayFixtures.duty(
                "inform",
                "Inform the agencies",
                "NS-K-30",
                PathwayFixtures.MANAGER,
                Guards.of(Optional.empty(), List.of(new StepGuard.After("what-next", Set.of()))))
            .step();
    return Northshire.first(PathwayFixtures.adding(DutyBuilder.notifying(notice, INVOLVED)));
  }

  private static CaseScenario returned(Framework framework) {
    return CaseScenario.referredUnder(framework)
        .asked()
        .by(MANAGER)
        .does(
            new RepresentativeAdded("icb", CLERK, true),
            new RepresentativeAdded("police", OFFICER, true))
        .by(DIRECTOR)
        .does(CaseScenario.returns("council"))
        .by(OFFICER)
        .does(returnOf("police", "POLICE-RETURN"))
        .by(CLERK)
        .does(returnOf("icb", "HEALTH-RETURN"));
  }

  private static JournalEvent returnOf(String agency, String text) {
    return new StepDone(
        "r1", "returns", Optional.of(agency), Optional.of("return"), text("note", text));
  }

  private static Map<String, Value> text(String field, String text) {
    return Map.of(field, new Value.Text(text));
  }

  private static JournalEvent action(String id, String agency, String text) {
    return CaseScenario.action(id, Optional.empty(), agency, text);
  }

  private static VisibleCase view(CaseScenario story, PersonId person) {
    return AccessEngine.visibleTo(story.caseFile(), story.assessment(), person);
  }

  private static String journal(CaseScenario story, PersonId person) {
    return view(story, person).journal().toString();
  }

  private static ReviewStatus review(CaseScenario story, PersonId person) {
    return view(story, person).assessment().review("r1").orElseThrow();
  }

  private CaseScenario decided() {
    return returned
        .on("Wed 11 Mar 2026 14:00")
        .by(MANAGER)
        .does(CaseScenario.decides("review", CaseScenario.fullPanel()));
  }

  @Nested
  class An_agency_that_was_asked {
    @Test
    void reads_its_own_return_but_not_another_or_the_referral() {
      assertThat(journal(returned, CLERK))
          .contains("HEALTH-RETURN")
          .doesNotContain("POLICE-RETURN", "A fall down the stairs");
    }

    @Test
    void does_not_learn_which_other_agencies_are_involved() {
      assertThat(journal(returned, CLERK)).doesNotContain("police", OFFICER.value());
      assertThat(review(returned, CLERK).agency()).isEmpty();
      assertThat(review(returned, CLERK).steps())
          .singleElement()
          .satisfies(step -> assertThat(step.agencies()).containsExactly("icb"));
    }

    @Test
    void sees_neither_the_circumstances_nor_the_criteria() {
      assertThat(view(returned, CLERK).assessment().facts().values())
          .doesNotContainKeys("abuse", "died");
      assertThat(review(returned, CLERK).tests()).isEmpty();
    }

    @Test
    void sees_neither_corrections_to_another_return_nor_its_files() {
      long police = returned.last().sequence() - 1;
      CaseScenario amended =
          returned
              .by(OFFICER)
              .does(CaseScenario.corrects(police, "note", new Value.Text("CORRECTED")))
              .by(OFFICER)
              .does(CaseScenario.attaches("returns", Optional.of("police")));
      assertThat(view(amended, CLERK).journal()).isEqualTo(view(returned, CLERK).journal());
      assertThat(journal(amended, NURSE)).contains("CORRECTED");
    }

    @Test
    void sees_the_outcome_only_once_notified_and_never_the_decision_record() {
      assertThat(review(decided(), CLERK).step("what-next")).isEmpty();

      CaseScenario notified = decided().by(MANAGER).does(CaseScenario.done("inform"));
      assertThat(review(notified, CLERK).step("what-next").flatMap(StepStatus::outcome))
          .contains("review");
      assertThat(view(notified, CLERK).journal())
          .noneMatch(entry -> entry.event() instanceof DecisionMade);
    }

    @Test
    void sees_only_its_own_actions() {
      CaseScenario agreed =
          returned
              .by(MANAGER)
              .does(
                  action("action-1", "police", "POLICE-ACTION"),
                  action("action-2", "icb", "HEALTH-ACTION"));
      assertThat(view(agreed, CLERK).assessment().plan().actions())
          .extracting(ActionStatus::action)
          .containsExactly("action-2");
      assertThat(journal(agreed, CLERK)).doesNotContain("POLICE-ACTION");
    }

    @Test
    void learns_nothing_from_a_refused_command() {
      CaseScenario decided = decided();
      JournalEvent attempt = CaseScenario.decides("review", CaseScenario.fullPanel());
      List<Reason> all = decided.by(CLERK).isRefused(attempt);
      List<Reason> told =
          AccessEngine.visibility(decided.caseFile(), decided.assessment(), CLERK)
              .refusal(List.of(attempt), all);
      assertThat(all).anyMatch(reason -> reason.kind() != Reason.Kind.AUTHORITY);
      assertThat(told).isNotEmpty().allMatch(reason -> reason.kind() == Reason.Kind.AUTHORITY);
    }

    @Test
    void reads_what_the_framework_explicitly_shares_and_no_more() {
      Paper paper =
          PaperFixture.of(
              "returns",
              "All returns",
              RuleFixtures.rule("NS-M-09", "The agencies see all returns."),
              "rapid",
              List.of("returns"),
              List.of(
                  new Paper.Access(
                      INVOLVED, Optional.empty(), Optional.empty(), Optional.empty())));
      CaseScenario shared =
          returned(Northshire.having(CaseAccessRules.notSet(), Map.of("returns", paper)));
      assertThat(journal(shared, CLERK))
          .contains("POLICE-RETURN")
          .doesNotContain("A fall down the stairs");
    }
  }

  @Test
  void a_referrer_reads_their_own_referral_but_no_other_return() {
    assertThat(journal(returned, OFFICER))
        .contains("A fall down the stairs")
        .doesNotContain("HEALTH-RETURN");
    assertThat(view(returned, OFFICER).assessment().facts().values()).containsKey("abuse");
  }

  @Test
  void the_panel_the_business_unit_and_the_scrutineer_read_the_whole_review() {
    for (PersonId reader : List.of(NURSE, MANAGER, SCRUTINEER)) {
      assertThat(view(returned, reader).journal()).isEqualTo(returned.caseFile().journal());
      assertThat(view(returned, reader).limited()).isEmpty();
    }
  }

  @Test
  void the_reason_for_a_conflict_of_interest_or_a_legal_hold_is_for_those_who_manage_it() {
    CaseScenario story =
        returned
            .by(MANAGER)
            .does(new ConflictDeclared(PeopleFixtures.SERGEANT, text("reason", "THE-AUNT")))
            .by(MANAGER)
            .does(new HoldPlaced(Optional.empty(), Optional.empty(), text("reason", "AN-INQUEST")));
    assertThat(journal(story, MANAGER)).contains("THE-AUNT", "AN-INQUEST");
    for (PersonId reader : List.of(NURSE, SCRUTINEER)) {
      assertThat(journal(story, reader))
          .contains("ConflictDeclared", "HoldPlaced")
          .doesNotContain("THE-AUNT", "AN-INQUEST");
    }
    assertThat(journal(story, CLERK)).doesNotContain("ConflictDeclared", "HoldPlaced");
  }

  @Test
  void the_chair_of_a_body_that_the_case_has_not_come_to_manages_no_conflicts() {
    ReviewType plain = PathwayFixtures.rapidReview(10);
    StepGuard afterDecision =
        Guards.of(Optional.empty(), List.of(new StepGuard.After("what-next", Set.of())));
    List<Step> steps = new ArrayList<>(plain.steps());
    steps.add(
        PathwayFixtures.duty(
                "sign",
                "Sign off",
                "NS-K-31",
                new Owner.OfBody("board", "the Board"),
                afterDecision)
            .step());
    CaseScenario early = returned(Northshire.first(PathwayFixtures.with(plain, steps)));
    CaseScenario decided =
        early
            .on("Wed 11 Mar 2026 14:00")
            .by(MANAGER)
            .does(CaseScenario.decides("review", CaseScenario.fullPanel()));

    assertThat(
            AccessEngine.canDeclareConflicts(
                early.caseFile(), early.assessment(), PeopleFixtures.CHIEF))
        .isFalse();
    assertThat(journal(early, PeopleFixtures.CHIEF)).doesNotContain("POLICE-RETURN");
    assertThat(
            AccessEngine.canDeclareConflicts(
                decided.caseFile(), decided.assessment(), PeopleFixtures.CHIEF))
        .isTrue();
    assertThat(journal(decided, PeopleFixtures.CHIEF)).contains("POLICE-RETURN");
  }

  @Test
  void a_person_granted_access_reads_the_review_but_others_do_not_read_why_they_asked() {
    CaseScenario granted =
        returned
            .by(PeopleFixtures.COMMISSIONER)
            .does(new AccessRequested(PeopleFixtures.COMMISSIONER, text("reason", "A-COMPLAINT")))
            .by(MANAGER)
            .does(new AccessGranted(PeopleFixtures.COMMISSIONER, day("Tue 31 Mar 2026"), Map.of()));
    assertThat(journal(granted, PeopleFixtures.COMMISSIONER))
        .contains("HEALTH-RETURN", "A-COMPLAINT");
    assertThat(journal(granted, MANAGER)).contains("A-COMPLAINT");
    assertThat(journal(granted, NURSE)).doesNotContain("A-COMPLAINT");
    assertThat(journal(granted.on("Wed 1 Apr 2026 9:00"), PeopleFixtures.COMMISSIONER))
        .doesNotContain("HEALTH-RETURN");
  }
}
