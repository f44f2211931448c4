package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.config.builder.Author.STEPS;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.reporting.comparison.ReviewCategories;
import org.candour.config.edit.ThreeWayMerge;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.DefaultSource;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.RuleForm;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.pathway.StepSummary;
import org.candour.config.review.DraftComparison;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Constitution;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.engine.underway.UnderWayOutline;
import org.junit.jupiter.api.Test;

class BuilderFormTest {
  private static final String ASKS = "reviews.rapid-review.referral.asks";
  private static final String MANAGER = "who: business-manager";

  private final Author author = Author.ofTemplate();

  @Test
  void an_inserted_step_takes_its_place_with_a_deadline_and_local_rules() {
    author.save(
        STEPS,
        "name: Send the pack",
        MANAGER,
        "after: panel-notified",
        "before: decision",
        "deadline: within",
        "within: three",
        "extended-by: safeguarding-partners");

    ReviewType review = author.review();
    Step added = review.step("send-the-pack").orElseThrow();
    assertThat(author.value(STEPS + ".decision.after")).isEqualTo("[send-the-pack]");
    assertThat(review.steps())
        .extracting(Step::id)
        .containsSubsequence("send-the-pack", "decision");
    assertThat(added.rule().id().value()).isEqualTo("LOCAL-01");
    assertThat(added.rule().cites().displayText()).isEqualTo("Local decision");
    assertThat(added.limits().get(0).rule().text())
        .isEqualTo("“Send the pack” is due within 3 working days of the referral.");
    assertThat(added.limits().get(0).extension()).isPresent();

    author.save(STEPS + ".send-the-pack", "within: 4");
    assertThat(author.value(STEPS + ".send-the-pack.limits[0].says")).contains("4 working days");
  }

  @Test
  void one_type_of_deadline_can_replace_another() {
    author.save(STEPS + ".agency-facts", "deadline: within", "within: 5");
    author.save(STEPS + ".agency-facts", "deadline: meeting", "meeting: safeguarding-partners");

    assertThat(
            new StepSummary(
                    author.framework(),
                    author.review(),
                    author.review().step("agency-facts").orElseThrow())
                .deadline())
        .isEqualTo("By the first meeting of the Safeguarding partners after the referral");
  }

  @Test
  void a_statutory_step_follows_every_outcome_of_a_new_decision() {
    author.save(STEPS, "type: DECISION", "name: Triage", MANAGER, "before: decision");
    String outcomes = STEPS + ".triage.options";
    assertThat(author.errors(outcomes, "option.stop.next: end"))
        .singleElement()
        .asString()
        .contains("“Record the decision” is needed after every outcome");
  }

  @Test
  void a_referral_question_about_the_subject_becomes_a_case_detail_unless_it_repeats_one() {
    String question = "new-question.1.name: Previous names";
    assertThat(author.errors(ASKS, question, "new-question.1.means: name of the subject"))
        .singleElement()
        .asString()
        .contains("both are “name of the subject”");

    author.save(
        ASKS,
        question,
        "new-question.1.means: other names of the subject",
        "new-question.1.required: yes");

    assertThat(author.review().referral().facts()).contains("previous-names");
    assertThat(author.framework().meanings().of("previous-names"))
        .isEqualTo(Meaning.SUBJECT_OTHER_NAMES);
  }

  @Test
  void a_new_decision_has_branches_needs_reasons_and_can_wait_for_an_approval() {
    author.save(STEPS, "type: DECISION", "name: Triage", MANAGER);
    author.with(STEPS + ".triage.options.stop", Map.of("name", "Stop", "closes", "yes"));
    author.save(STEPS, "type: NOTIFY", "follows: triage=stop");
    author.save(STEPS, "name: Carry on", "follows: triage=go-ahead");
    assertThat(author.review().step("tell-the-referrer").orElseThrow().guard().evenWhenClosed())
        .isTrue();
    assertThat(
            author.errors(
                STEPS + ".carry-on",
                "deadline: within",
                "within: 5",
                "within-of: tell-the-referrer"))
        .as("a deadline that could never be missed")
        .singleElement()
        .asString()
        .contains("no outcome of “Triage” leads to both");

    author.save(
        STEPS, "name: Approve", "type: APPROVAL", "who: independent-scrutineer", "follows: triage");

    ReviewType review = author.review();
    assertThat(review.precedes("approve", "carry-on")).isTrue();
    assertThat(review.precedes("approve", "tell-the-referrer")).isTrue();
    assertThat(PathwayLayout.of(review).steps())
        .extracting(Step::id)
        .containsSubsequence("approve", "tell-the-referrer");
    assertThat(author.value(STEPS + ".tell-the-referrer.after")).startsWith("[{triage=[stop]}");
    assertThat(UnreachableSteps.in(review)).isEmpty();
    assertThat(
            Stream.of("triage", "approve")
                .flatMap(id -> review.step(id).orElseThrow().questions().stream()))
        .extracting(question -> question.rule().isPresent(), PathwayQuestion::onlyFor)
        .containsExactly(tuple(true, Set.of()), tuple(true, Set.of("sent-back")));
  }

  @Test
  void every_list_has_the_order_of_the_diagram() {
    author
        .with(
            STEPS + ".log", Map.of("duty", "Log it", "who", "business-manager", "rule", "NA-C-10"))
        .with(STEPS + ".panel-notified.after", "log");
    List<String> drawn = PathwayLayout.of(author.review()).steps().stream().map(Step::id).toList();

    assertThat(drawn).containsSubsequence("log", "panel-notified");
    assertThat(StepOrder.asDrawn(author.policy(), PolicyPath.of(STEPS)).steps().keys())
        .isEqualTo(drawn);
    assertThat(
            author
                .policy()
                .lexicon()
                .options(List.of("steps"), PolicyPath.of(STEPS), PolicyNode.MISSING))
        .extracting(PolicyFormOption::value)
        .isEqualTo(drawn);
    assertThat(new UnderWayOutline(author.framework(), author.review()).steps())
        .extracting(listed -> listed.step().id())
        .containsSubsequence("log", "panel-notified");
  }

  @Test
  void a_changed_setting_cites_the_source_that_its_form_shows() {
    String panel = "bodies.safeguarding-partners";
    String base = author.policy().yaml();
    author.save(panel, "quorum: partners", NewSourceDocument.NAME + ": Old terms");
    author.save(
        panel,
        "quorum: majority",
        NewSourceDocument.NAME + ": " + DefaultSource.decisionOf(LocalDate.of(2026, 6, 1)));
    assertThat(author.value(panel + ".quorum.cites")).isEqualTo("Local decision of 1 June 2026");

    author.save(panel, "quorum: partners", NewSourceDocument.NAME + ": New terms");
    author.save(STEPS + ".panel-notified", "within: 2", NewSourceDocument.NAME + ": New terms");

    assertThat(author.value(panel + ".quorum.cites")).isEqualTo("New terms");
    assertThat(author.value(STEPS + ".panel-notified.limits[0].cites")).isEqualTo("New terms");
    assertThat(DraftComparison.of(base, author.policy().yaml()).orElseThrow().departures())
        .as("a stricter limit weakens nothing")
        .isEmpty();
  }

  @Test
  void a_changed_deadline_is_not_credited_to_the_document_that_set_the_old_one() {
    Author stockport = new Author("frameworks/stockport");
    String decision = "reviews.case-referral.steps.panel-decision";

    stockport.save(decision, "deadline: within", "within: 20", "within-of: referral");

    Step step =
        stockport
            .framework()
            .pathway("case-referral")
            .flatMap(review -> review.step("panel-decision"))
            .orElseThrow();
    assertThat(step.limits().get(0).rule().cites().displayText()).isEqualTo("Local decision");
    assertThat(step.limits().get(0).rule().text()).contains("20").doesNotContain("two months");
    assertThat(stockport.value(decision + ".limits[0].assumed")).isEmpty();
    assertThat(step.rule().cites().displayText()).contains("Learning and Improvement Panel");
  }

  @Test
  void new_wording_alone_keeps_its_document() {
    Author stockport = new Author("frameworks/stockport");
    String decision = "reviews.case-referral.steps.panel-decision";

    stockport.save(decision, RuleForm.SAYS + ": The panel chooses the level of review.");

    assertThat(stockport.value(decision + ".says")).startsWith("The panel chooses");
    assertThat(stockport.value(decision + ".cites")).startsWith("Policy, ");
  }

  @Test
  void a_compulsory_question_does_not_block_a_nil_return() {
    author.save(
        STEPS + ".agency-facts.asks",
        "new-question.1.name: Last contact",
        "new-question.1.means: something else",
        "new-question.1.required: yes");

    Step.Obligation returns = (Step.Obligation) author.review().step("agency-facts").orElseThrow();
    assertThat(returns.needsNoDetails("nothing-held")).isTrue();
    assertThat(author.value(STEPS + ".agency-facts.asks.last-contact.for")).contains("given");
  }

  @Test
  void a_cycle_and_duplicate_or_very_long_names_are_refused() {
    assertThat(author.errors(STEPS + ".panel-notified", "after: report"))
        .singleElement()
        .asString()
        .contains("wait for each other");
    assertThat(author.errors(STEPS, "name: record  the DECISION", MANAGER))
        .singleElement()
        .asString()
        .contains("already in use");
    assertThat(author.errors("bodies", "name: " + "a".repeat(3000), "new-member.1.name: Nurse"))
        .containsExactly("name: Enter 200 characters or fewer");
    assertThat(author.errors(STEPS, "name: Check", "who: nobody"))
        .singleElement()
        .asString()
        .startsWith("who: Select");
  }

  @Test
  void only_a_group_decides_without_a_meeting_and_only_a_return_has_a_request() {
    author.save(STEPS + ".decision", "without-meeting: yes");
    assertThat(author.review().step("decision").orElseThrow().withoutMeeting()).isTrue();
    assertThat(
            author.errors(
                STEPS + ".decision",
                MANAGER,
                "deadline: within",
                "within: 2",
                "within-of: the request"))
        .satisfiesExactlyInAnyOrder(
            error -> assertThat(error).contains("panel or group"),
            error -> assertThat(error).contains("has a request"));
  }

  @Test
  void a_new_step_holds_up_a_sign_off_but_no_other_statutory_step() {
    author.save(STEPS, "name: Check", "follows: draft-report", "precedes: report-sign-off");
    author.save(STEPS, "name: Log", "precedes: panel-notified");

    assertThat(author.review().precedes("check", "report-sign-off")).isTrue();
    assertThat(author.review().from("log")).containsExactly("log");
    assertThat(author.value(STEPS + ".check.stage")).isEqualTo("Review");
  }

  @Test
  void two_insertions_at_one_place_conflict_instead_of_losing_one() {
    String[] place = {"name: First", MANAGER, "after: panel-notified", "before: decision"};
    String first = author.submit(STEPS, place).text();
    place[0] = "name: Second";
    String second = author.submit(STEPS, place).text();
    assertThat(ThreeWayMerge.of(author.policy().yaml(), first, second).conflicts()).isNotEmpty();
  }

  @Test
  void removing_a_step_passes_its_prerequisites_on() {
    StepBypass bypass = StepBypass.of(author.policy(), STEPS + ".terms-drafted");

    assertThat(bypass.relinked()).containsExactly("Request management reviews");
    assertThat(bypass.policy().layout().value(STEPS + ".imrs-asked.after"))
        .contains(List.of(Map.of("decision", List.of("local-review"))));
  }

  @Test
  void a_panel_is_built_in_one_submission() {
    author.save(
        "bodies",
        "name: Review Group",
        "new-member.1.from: council",
        "new-member.2.from: care-board",
        "new-member.3.from: police-force",
        "new-member.4.name: Legal adviser",
        "new-member.4.adviser: yes",
        "new-member.3.name: Inspector",
        "new-member.3.chairs: chair",
        "new-member.1.name: Director",
        "new-member.1.chairs: vice chair",
        "quorum: partners",
        "voting: majority with a casting vote",
        "frequency: 1 in month");

    Constitution panel = Objects.requireNonNull(author.framework().bodies().get("review-group"));
    assertThat(panel.body().seats()).hasSize(4);
    assertThat(author.value("bodies.review-group.chair"))
        .contains("member=inspector", "vice member=director");
    assertThat(author.value("posts")).isEqualTo(Author.ofTemplate().value("posts"));
    assertThat(panel.quorumRule().orElseThrow().text())
        .isEqualTo("The Review Group is quorate with all three safeguarding partners.");
    assertThat(panel.meetings()).hasSize(1);
    assertThat(author.errors("bodies.review-group", "quorum: count", "quorum-count: 9"))
        .as("more than it has members")
        .isNotEmpty();
  }

  @Test
  void the_recommended_quorum_is_adopted_with_one_button() {
    author.save("bodies.safeguarding-partners", "adopt: yes");

    assertThat(author.value("bodies.safeguarding-partners.recommended quorum.adopted"))
        .isEqualTo("yes");
  }

  @Test
  void questions_and_case_details_can_be_required_and_reordered() {
    author.save(
        ASKS,
        "detail.person-name.required: yes",
        "new-question.1.name: Is the family aware?",
        "new-question.1.type: yes or no",
        "new-question.1.required: yes",
        "new-question.2.name: Setting",
        "new-question.2.answers: Home\nSchool");
    String before = author.policy().yaml();
    author.save(ASKS, "up: setting");

    List<PathwayQuestion> questions = author.review().referral().questions();
    assertThat(questions)
        .extracting(ask -> ask.field().id())
        .endsWith("setting", "is-the-family-aware");
    assertThat(questions)
        .filteredOn(ask -> ask.rule().isPresent())
        .extracting(ask -> ask.field().id())
        .contains("person-name", "is-the-family-aware");
    String colleague = before.replace("name: Hospitals", "name: Hospital trusts");
    String merged = ThreeWayMerge.of(before, colleague, author.policy().yaml()).text();
    assertThat(YamlLayout.of(merged).orElseThrow().node(ASKS).keys())
        .endsWith("setting", "is-the-family-aware");
  }

  @Test
  void a_question_made_optional_leaves_its_rule_to_the_others() {
    author.save(STEPS + ".decision.asks", "question.improvements.required: ");

    assertThat(author.value(STEPS + ".decision.asks.improvements")).isEqualTo("{}");
    assertThat(author.framework().rules()).containsKey("NA-C-15");
  }

  @Test
  void a_question_says_what_its_answer_is() {
    String question = "new-question.1.name: Pwy sy'n poeni?";
    String means = "new-question.1.means: name of someone in the case";

    assertThat(author.errors(ASKS, question))
        .singleElement()
        .asString()
        .startsWith("new-question.1.means");
    assertThat(author.errors(ASKS, question, means, "new-question.1.type: date"))
        .containsExactly(
            "new-question.1.means: Select a kind of information that suits the type of answer to “Pwy sy'n poeni?”");
    author.save(ASKS, question, means, "new-question.1.type: short text");

    assertThat(author.framework().field("pwy-syn-poeni").orElseThrow().means())
        .contains(Meaning.NAME);
  }

  @Test
  void an_escalation_route_can_start_with_line_managers() {
    author.save(
        "ladders",
        "name: Disagreements",
        "new-stage.1.who: the line managers of those who disagree",
        "new-stage.1.within: 2",
        "new-stage.2.who: independent-scrutineer",
        "decisions: " + STEPS + ".decision");

    assertThat(
            Objects.requireNonNull(author.framework().escalationPaths().get("disagreements"))
                .levels())
        .hasSize(2);
    assertThat(author.value(STEPS + ".decision.if they disagree")).isEqualTo("disagreements");
  }

  @Test
  void a_criterion_adds_its_conditions_to_the_referral() {
    author.save(
        "reviews.rapid-review.tests",
        "name: Local learning",
        "conditions: Agencies disagreed\nThe family complained",
        "how: any of");

    assertThat(author.review().tests())
        .extracting(WeightedCriterion::name)
        .contains("Local learning");
    assertThat(author.review().referral().facts())
        .contains("agencies-disagreed", "the-family-complained");
  }

  @Test
  void a_new_option_that_ends_the_review_cannot_be_chosen_when_one_is_required() {
    Author adults = new Author("templates/children-and-adults");
    String decision = "reviews.adult-review.steps.decision.options";

    adults.save(
        decision,
        "new-option.1.name: Single agency",
        "new-option.1.next: end",
        "new-option.1.end: other-action");

    assertThat(adults.value(decision + ".single-agency.when"))
        .contains("care-needs")
        .isEqualTo(adults.value(decision + ".none.when"));
  }

  @Test
  void a_new_outcome_says_what_kind_it_is_and_is_compared_as_that_whatever_its_name() {
    String decision = STEPS + ".decision.options";
    String next = "new-option.1.next: go-on";
    String name = "new-option.1.name: Adolygiad, not a domestic one";

    assertThat(author.errors(decision, name, next))
        .singleElement()
        .asString()
        .startsWith("new-option.1.go-on");
    author.save(decision, name, next, "new-option.1.go-on: statutory-review=adult review");

    assertThat(ReviewCategories.of(author.review()))
        .containsExactlyInAnyOrder("rapid review", "adult review");
  }

  @Test
  void the_chair_passes_between_members_and_leaves_with_its_seat() {
    String panel = "bodies.safeguarding-partners";
    assertThat(author.errors(panel, "member.police.chairs: vice chair"))
        .singleElement()
        .asString()
        .contains("Select who chairs");
    author.save(panel, "new-member.1.name: Nurse", "member.police.chairs: chair");
    assertThat(author.errors(panel, "member.nurse.chairs: chair"))
        .containsExactly("member.nurse.chairs: Select only one member as the chair");

    author.save(panel, "member.police.chairs: ", "member.nurse.chairs: chair");
    assertThat(author.value(panel + ".chair")).contains("member=nurse", "its member “Nurse”");
    author.save(panel, "member.nurse.remove: yes");
    assertThat(author.value(panel + ".chair")).isEqualTo("not set");
  }

  @Test
  void a_chair_who_is_no_member_stays_until_a_member_is_selected() {
    String panel = "bodies.safeguarding-partners";
    author.with(panel + ".chair", "independent-scrutineer").save(panel, "quorum: partners");
    assertThat(author.value(panel + ".chair")).isEqualTo("independent-scrutineer");

    author.save(panel, "member.health.chairs: chair");
    assertThat(author.value(panel + ".chair")).contains("member=health").doesNotContain("post");
  }

  @Test
  void the_default_question_of_a_return_goes_only_when_it_is_removed() {
    String asks = STEPS + ".agency-facts.asks";
    String remove = "question.what-is-known.remove: yes";
    author.without(asks);
    assertThat(author.submit(asks).text()).isEqualTo(author.policy().yaml());
    assertThat(author.errors(asks, remove))
        .singleElement()
        .asString()
        .contains("needs at least one");

    author.save(
        asks, remove, "new-question.1.name: Contacts", "new-question.1.means: something else");
    assertThat(author.policy().at(asks).keys()).containsExactly("contacts");
  }
}
