package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.review.Drafts.compare;
import static org.candour.config.review.Drafts.editable;
import static org.candour.config.review.Drafts.lines;
import static org.candour.config.review.Drafts.parsed;
import static org.candour.config.review.Drafts.put;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.PolicyFixtures;
import org.candour.config.form.ReviewCopy;
import org.candour.config.form.SharedRule;
import org.candour.domain.rule.Rule;
import org.junit.jupiter.api.Test;

class DraftQuestionsTest {
  private static final String BASE = PolicyFixtures.small().text();
  private static final String STEPS = "reviews.rapid-review.steps.";

  private static String answer(DraftQuestions questions, String text, String choice) {
    return questions
        .apply(
            new PolicyText(text, ""),
            Map.of(questions.all().get(0).id(), new DraftQuestion.Answer(choice, "")))
        .text();
  }

  private static Map<String, Rule> rules(String text) {
    return parsed(text).framework().orElseThrow().rules();
  }

  @Test
  void aDroppedStepIsFixedByEitherAnswer() {
    String base =
        put(
            BASE,
            STEPS + "triage",
            Map.of(
                "decision",
                "Triage",
                "who",
                "business-manager",
                "rule",
                "NA-C-10",
                "if they disagree",
                "not set",
                "options",
                Map.of(
                    "go",
                    Map.of("name", "Review", "counts as", "learning-review"),
                    "stop",
                    Map.of("name", "Stop", "closes", "yes"))));
    String draft =
        put(
            base,
            STEPS + "told",
            Map.of(
                "duty",
                "Referrer told",
                "who",
                "business-manager",
                "rule",
                "NA-C-10",
                "after",
                "triage"));
    DraftQuestions questions = DraftQuestions.raisedBy(parsed(BASE), parsed(base), parsed(draft));

    assertThat(questions.all())
        .extracting(DraftQuestion::prompt)
        .containsExactly("Is “Referrer told” still needed when the review ends?");
    assertThat(questions.unanswered(Map.of())).as("it carries a national rule").hasSize(1);
    for (String choice : List.of("keep", "skip")) {
      assertThat(DraftQuestions.about(compare(base, answer(questions, draft, choice))).all())
          .isEmpty();
    }
  }

  @Test
  void wordingThatContradictsItsSettingIsPointedOutAndCorrected() {
    String draft = put(BASE, STEPS + "panel-notified.limits[0].within", "3 working days");
    DraftQuestions questions = DraftQuestions.about(compare(BASE, draft));

    assertThat(questions.all())
        .singleElement()
        .extracting(DraftQuestion::prompt)
        .asString()
        .startsWith("The national rule says 5 working days, but")
        .contains("is set to 3 working days.");
    assertThat(answer(questions, draft, "keep")).isEqualTo(draft);
    String reworded = answer(questions, draft, "here");
    assertThat(rules(reworded).get("NA-C-02").text())
        .contains("within 5 working days")
        .endsWith("In our own policy, this is 3 working days.");
    assertThat(compare(BASE, reworded).mismatches()).isEmpty();
  }

  @Test
  void soIsNewWordingOverAnOldSetting() {
    assertThat(
            compare(
                    BASE,
                    BASE.replace(
                        "national Panel within 5 working days of",
                        "national Panel within two working days of"))
                .mismatches())
        .extracting(WordingMismatch::rule)
        .containsExactly("NA-C-02");
  }

  @Test
  void aLengthOfTimeInAnotherStepsNameIsNotASetting() {
    String base =
        put(
            BASE,
            STEPS + "look",
            Map.of("duty", "Review @ 6 weeks", "who", "business-manager", "rule", "NA-C-10"));

    assertThat(compare(base, withCheck(base, "72 hours")).mismatches()).isEmpty();
    assertThat(compare(base, withCheck(base, "48 hours")).mismatches())
        .extracting(WordingMismatch::suggested)
        .containsExactly("48 hours check");
  }

  @Test
  void aLengthOfTimeThatNeverWasTheSettingIsNotRewritten() {
    String base =
        withCheck(
            put(
                BASE,
                STEPS + "look",
                Map.of("duty", "Look", "who", "business-manager", "rule", "NA-C-10")),
            "10 weeks");
    for (String rule : List.of("check", "check.limits[0]")) {
      base = put(base, STEPS + rule + ".cites", "Suggested practice");
    }
    String draft = put(base, STEPS + "check.limits[0].within", "20 working days");

    assertThat(compare(base, draft).mismatches())
        .extracting(WordingMismatch::suggested)
        .containsExactly("72-hour check");
  }

  private static String withCheck(String base, String within) {
    return put(
        base,
        STEPS + "check",
        Map.of(
            "duty",
            "72-hour check",
            "who",
            "business-manager",
            "after",
            "look",
            "rule",
            "LO-A-01",
            "says",
            "72-hour check",
            "cites",
            "Panel",
            "level",
            "warn",
            "limits",
            List.of(
                Map.of(
                    "within",
                    within,
                    "of",
                    "look",
                    "rule",
                    "LO-A-02",
                    "says",
                    "72-hour check",
                    "cites",
                    "Panel",
                    "level",
                    "warn"))));
  }

  @Test
  void aSharedRuleChangesOnlyHereUntilTheAuthorSaysEverywhere() {
    String old = rules(BASE).get("NA-C-05").text();
    for (String at : List.of("reviews.death-notice", "case duties.care-death-notice")) {
      SharedRule.Confined edit =
          SharedRule.confine(editable(BASE), editable(BASE.replace(old, "Our own sentence.")), at);

      assertThat(rules(edit.text()).get("NA-C-05").text()).isEqualTo(old);
      assertThat(editable(edit.text()).at(at).asMap()).containsEntry("says", "Our own sentence.");
      DraftQuestions questions =
          DraftQuestions.none().withSharedRules(editable(edit.text()), edit.detached());
      assertThat(questions.all())
          .singleElement()
          .extracting(DraftQuestion::prompt)
          .asString()
          .matches(".*only here, or in all \\d+ places\\?");
      Map<String, Rule> everywhere = rules(answer(questions, edit.text(), "everywhere"));
      assertThat(everywhere.get("NA-C-05").text()).isEqualTo("Our own sentence.");
      assertThat(everywhere.keySet()).isEqualTo(rules(BASE).keySet());
    }
  }

  @Test
  void aCopySharesNoRuleWithItsOriginal() {
    ReviewCopy.Added copy = ReviewCopy.of(editable(BASE), "rapid-review", "Second look");
    String source = editable(copy.text()).layout().text("reviews." + copy.id()).orElseThrow();

    assertThat(rules(BASE).keySet()).noneMatch(source::contains);
    assertThat(DraftQuestions.about(compare(BASE, copy.text())).all()).isEmpty();
    assertThat(lines(compare(BASE, copy.text())))
        .allMatch(line -> line.contains("Second look"))
        .anyMatch(line -> line.startsWith("New type of review “Second look”"));
  }

  @Test
  void aBlankReviewIsValidAndLocal() {
    String text =
        ReviewCopy.blank(editable(BASE), "Near miss", "learning review", LocalDate.of(2026, 6, 1))
            .text();

    assertThat(parsed(text).framework().orElseThrow().reviews().get("near-miss").rule().national())
        .isFalse();
  }

  @Test
  void oneReasonCoversEveryRuleThatAnEditWeakens() {
    String draft =
        put(
            put(BASE, STEPS + "panel-notified.when", Map.of("fact", "died")),
            STEPS + "outcome-sent.when",
            Map.of("fact", "died"));
    DraftQuestions questions = DraftQuestions.about(compare(BASE, draft)).withOneReason();

    assertThat(questions.all()).hasSize(1);
    PolicyText explained =
        questions.apply(
            new PolicyText(draft, ""),
            Map.of(questions.all().get(0).id(), new DraftQuestion.Answer("", "Agreed in June.")));
    assertThat(compare(BASE, explained.text()).departures())
        .hasSizeGreaterThan(1)
        .noneMatch(Departure::needsReason);
  }

  @Test
  void onlyAnEditOfASectionWithARuleIsSearchedForQuestions() {
    String renamed = put(BASE, "agencies.council.name", "Northshire Council");

    assertThat(DraftQuestions.concernsRule(BASE, renamed)).isFalse();
    for (String draft :
        List.of(
            put(BASE, STEPS + "panel-notified.limits[0].within", "9 working days"),
            put(renamed, STEPS + "decision.who", "business-manager"),
            put(BASE, "national rules", List.of("NA-C-02")),
            Drafts.remove(BASE, "reviews.led-elsewhere"))) {
      assertThat(DraftQuestions.concernsRule(BASE, draft)).isTrue();
    }
  }

  @Test
  void anAnswerMustFitItsQuestion() {
    DraftQuestions questions =
        DraftQuestions.about(
            compare(BASE, put(BASE, STEPS + "panel-notified.limits[0].within", "9 working days")));
    String wording = questions.all().get(1).id();

    assertThat(
            questions.validate(
                Map.of(
                    "national:NA-C-02",
                    new DraftQuestion.Answer("", "x".repeat(3000)),
                    wording,
                    new DraftQuestion.Answer("perhaps", ""),
                    "other",
                    new DraftQuestion.Answer("yes", ""))))
        .hasSize(3);
    assertThat(questions.unanswered(Map.of()))
        .extracting(DraftQuestion::id)
        .containsExactly("national:NA-C-02");
  }

  @Test
  void skippingANationalStepAfterANewOutcomeNeedsAReason() {
    String draft =
        put(
            BASE,
            STEPS + "decision.options.single",
            Map.of("name", "Single agency", "closes", "yes"));
    DraftQuestions questions = DraftQuestions.about(compare(BASE, draft));

    assertThat(lines(compare(BASE, draft)))
        .singleElement()
        .asString()
        .endsWith("which ends the review");
    assertThat(compare(BASE, answer(questions, draft, "keep")).departures()).isEmpty();
    assertThat(compare(BASE, answer(questions, draft, "skip")).departures())
        .flatExtracting(Departure::changes)
        .anyMatch(change -> change.endsWith("does not follow “Single agency”"));
  }
}
