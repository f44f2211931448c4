package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Map;
import java.util.Optional;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.common.form.AnswerLine;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The decision in a partnership's own type of review")
class LocalDecisionTest {
  private static final String REASON = "Another board is reviewing it.";

  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();

  private final ReferralDesk desk = new ReferralDesk(installation);
  private final TenantUser mo = desk.user("mo");
  private String reference;

  @BeforeEach
  void isReferredToday() {
    desk.changePolicy(
        "\nfacts:",
        "\nfacts:\n  serious: { name: It was serious, takes: yes or no }",
        "\nreviews:",
        """

        reviews:
          local:
            name: Local look
            concept: learning review
            rule: NS-G-01
            tests: { harm: { name: Serious harm, rule: NS-G-77, says: Serious harm is reviewed., cites: Handbook, level: refuse unless a reason is given, strength: mandatory, fact: serious } }
            referral: { rule: NS-G-01 }
            steps:
              decide: { decision: What next, who: manager, rule: NS-G-01, asks: { serious: { rule: NS-G-01 } }, options: { none: { name: No review, counts as: no-further-action, rule: NS-G-77, when: { none of: [{ fact: serious }] } }, hold: { name: Hold a review, counts as: learning-review } }, if they disagree: not set }
              agree: { endorsement: Director agrees, on: decide, who: director, rule: NS-G-01, outcomes: { yes: { name: Agrees, then: goes on }, no: { name: Does not, then: goes back } }, silence means: waits }
              open: { duty: Full review opened, who: manager, after: [{ decide: hold }], rule: NS-G-01, done by opening: full, decided as: go }
          full:
            name: Full review
            concept: rapid review
            rule: NS-G-01
            referral: { rule: NS-G-01 }
            steps:
              scope: { decision: Scope, who: director, rule: NS-G-01, options: { go: { name: Go ahead, counts as: learning-review }, stop: Stop }, if they disagree: not set }
              hold: { duty: Held, who: director, after: [{ scope: go }], rule: NS-G-01 }
        """);
    String referral = done(desk.send(desk.answers("A fall.").with("policy", "2"))).reference();
    var accept =
        new PublicReferralCommand.AcceptReferral(
            referral, Optional.empty(), Optional.of("local"), Map.of());
    reference = desk.caseOf(desk.execute("mo", accept)).reference();
  }

  private Outcome<?> decide(String option, boolean serious, Optional<String> why) {
    return desk.casework
        .cases()
        .execute(
            mo,
            reference,
            new DecisionCommand.Decide("review-1", "decide", option, serious(serious)),
            new CommandOptions(
                EntryBasis.ACT, Optional.empty(), why, Optional.empty(), Optional.empty()));
  }

  private static Map<String, Value> serious(boolean answer) {
    return Map.of("serious", new Value.YesNo(answer));
  }

  private EarlierDecision shownToEndorser() {
    CaseView view = desk.view(desk.user("dee"), reference);
    return EarlierDecision.answeredBy(view, view.assessment().reviews().get(0), "agree").get(0);
  }

  @Test
  void leads_to_one_full_review_although_everything_happens_on_one_day() {
    done(decide("hold", true, Optional.empty()));
    desk.onCase(
        desk.user("dee"),
        reference,
        new DecisionCommand.Endorse("review-1", "agree", "yes", Map.of()));
    desk.onCase(mo, reference, new ReviewCommand.OpenReview("full", "", Map.of(), Map.of()));

    assertThat(desk.casework.boardOverview().log(mo, Optional.empty()).orElseThrow().entries())
        .hasSize(2)
        .filteredOn(
            entry -> !entry.cells().get(ReviewLog.COLUMNS.indexOf("Full review")).equals("No"))
        .hasSize(1);
  }

  @Test
  void opens_the_decided_review_through_the_api_without_an_agency() {
    done(decide("hold", true, Optional.empty()));
    desk.onCase(
        desk.user("dee"),
        reference,
        new DecisionCommand.Endorse("review-1", "agree", "yes", Map.of()));

    JsonRequest json =
        JsonRequest.of(
            JsonNodeFactory.instance.objectNode().put("do", "open-review").put("type", "full"));
    CaseCommand command = CaseCommandParser.read(json, desk.view(mo, reference).framework());
    json.validate();
    desk.onCase(mo, reference, command);

    assertThat(desk.view(mo, reference).assessment().reviews())
        .extracting(review -> review.type().id())
        .containsExactly("local", "full");
  }

  @Test
  void says_beforehand_that_going_against_a_criterion_needs_a_reason() {
    ReviewStatus review = desk.view(mo, reference).assessment().reviews().get(0);
    var decision = (Step.Decision) review.type().step("decide").orElseThrow();
    var options = new DecisionOptions(new Facts(serious(true)), review.type());

    assertThat(options.beforeAnswers(decision).get(0).note().orElseThrow())
        .contains("“Serious harm” is met", "only with a reason");
    assertThat(options.beforeAnswers(decision).get(1).note()).isEmpty();
  }

  @Test
  void needs_no_reconsidering_if_it_went_against_a_criterion_with_a_reason() {
    assertThat(decide("none", true, Optional.empty())).isInstanceOf(Outcome.Refused.class);
    done(decide("none", true, Optional.of(REASON)));

    assertThat(desk.view(mo, reference).assessment().findings()).isEmpty();
  }

  @Test
  void shows_its_endorser_a_departure_and_the_reason() {
    done(decide("none", true, Optional.of(REASON)));

    assertThat(shownToEndorser().made()).contains("against the policy", "“Serious harm”");
    assertThat(shownToEndorser().answers()).extracting(AnswerLine::answer).contains(REASON);
  }

  @Test
  void needs_reconsidering_if_a_criterion_that_no_one_set_aside_is_later_found_to_be_met() {
    done(decide("none", false, Optional.of(REASON)));
    assertThat(shownToEndorser().toString()).doesNotContain("against the policy", REASON);

    done(
        desk.casework
            .cases()
            .execute(mo, reference, new ReviewCommand.RecordFacts(serious(true)), NOW));

    assertThat(desk.view(mo, reference).assessment().findings().toString())
        .contains("would not have been valid");
  }
}
