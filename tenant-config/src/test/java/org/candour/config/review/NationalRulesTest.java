package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.review.Drafts.compare;
import static org.candour.config.review.Drafts.parsed;
import static org.candour.config.review.Drafts.put;
import static org.candour.config.review.Drafts.remove;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.BundledFrameworks;
import org.candour.config.PolicyFixtures;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.ParsedDraft;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Test;

class NationalRulesTest {
  private static final String BASE = PolicyFixtures.small().text();
  private static final ParsedDraft PARSED = parsed(BASE);
  private static final String NOTICE = "reviews.rapid-review.steps.panel-notified";
  private static final String LIMIT = NOTICE + ".limits[0]";

  private static List<Departure> departures(String draft) {
    return DraftComparison.of(PARSED, parsed(draft)).orElseThrow().departures();
  }

  private static void assertWeakened(String draft, String how) {
    assertThat(departures(draft))
        .singleElement()
        .satisfies(found -> assertThat(found.changes()).singleElement().asString().endsWith(how));
  }

  @Test
  void everyWayOfRelaxingALimitIsFound() {
    assertWeakened(put(BASE, LIMIT + ".within", "50 working days"), "5 → 50 working days");
    assertWeakened(
        put(BASE, LIMIT + ".closed office days count", "no"),
        "office closures now move the deadline");
    assertWeakened(put(BASE, LIMIT + ".of", "referral"), "counted from a different event");
    assertWeakened(put(BASE, LIMIT + ".level", "inform"), "Reminders only → For information");
    assertWeakened(remove(BASE, NOTICE + ".limits"), "the time limit has been removed");
  }

  @Test
  void aDutyThatIsOwedInMoreCasesIsNotWeakened() {
    String when = "case duties.care-death-notice.when";
    assertThat(departures(put(BASE, when, Map.of("fact", "died")))).isEmpty();
    assertWeakened(put(BASE, when, Map.of("fact", "care-leaver")), "applies to different cases");
  }

  @Test
  void soIsEveryWayOfRelaxingAStep() {
    assertWeakened(put(BASE, NOTICE + ".when", Map.of("fact", "died")), "applies in fewer cases");
    assertWeakened(put(BASE, NOTICE + ".tells", List.of("safeguarding-partners")), "changed");
    assertWeakened(
        remove(BASE, "reviews.rapid-review.steps.decision.after"),
        "no longer waits for “National Panel notified”");
    assertWeakened(remove(BASE, "reviews.rapid-review.steps.decision.asks.panel-view"), "removed");
    assertThat(departures(remove(remove(BASE, "reviews.led-elsewhere"), "reviews.death-notice")))
        .extracting(Departure::at)
        .containsExactlyInAnyOrder(
            "reviews.death-notice", "reviews.led-elsewhere", "case duties.care-leaver-notice");
  }

  @Test
  void aNoticeMayMergeOnlyIntoACaseDutyThatGivesIt() {
    PartnershipId partnership = new PartnershipId("mk-together");
    ParsedDraft twice =
        parsed(new String(BundledFrameworks.text(partnership, 5), StandardCharsets.UTF_8));
    String merged = new String(BundledFrameworks.text(partnership), StandardCharsets.UTF_8);
    String dropped =
        merged.replace("same as: serious-incident-notification", "same as: care-death-notice");

    assertThat(DraftComparison.of(twice, parsed(merged)).orElseThrow().departures())
        .extracting(Departure::rule)
        .doesNotContain("MK-F-01", "MK-K-04", "MK-H-02");
    assertThat(DraftComparison.of(twice, parsed(dropped)).orElseThrow().departures())
        .extracting(Departure::rule)
        .contains("MK-K-04");
  }

  @Test
  void aQuestionMayMoveToTheReportButNotBecomeGuidance() {
    ParsedDraft asked = parsed(BASE.replace(", replaced by: the report", ""));
    ParsedDraft dropped =
        parsed(BASE.replace(", replaced by: the report", ", replaced by: guidance"));

    assertThat(DraftComparison.of(asked, PARSED).orElseThrow().departures()).isEmpty();
    assertThat(DraftComparison.of(PARSED, asked).orElseThrow().departures()).isEmpty();
    assertThat(DraftComparison.of(asked, dropped).orElseThrow().departures())
        .flatExtracting(Departure::changes)
        .isNotEmpty()
        .allMatch(change -> change.endsWith("no one is asked for it any more"));
  }

  @Test
  void aQuestionThatNobodyIsAskedMayBeRemovedButOneInTheReportMayNot() {
    String question = "reviews.rapid-review.steps.decision.asks.panel-view";
    String retired = put(BASE, question + ".replaced by", "guidance");

    assertThat(DraftComparison.of(retired, remove(retired, question)).orElseThrow().departures())
        .isEmpty();
    assertThat(
            departures(
                remove(BASE, "reviews.rapid-review.steps.decision.asks.learnt")
                    .replaceAll("\\[learnt, |\\[learnt(?=])", "[")
                    .replace(", learnt", "")))
        .extracting(Departure::rule)
        .containsExactly("NA-C-14");
  }

  @Test
  void stricterSettingsAndWordingNeedNoReason() {
    String draft = put(BASE, LIMIT + ".within", "3 working days");
    draft = put(draft, NOTICE + ".duty", "Panel told");
    draft =
        put(draft, NOTICE + ".tells", List.of("national-panel", "safeguarding-partners", "ofsted"));
    draft = put(draft, "agencies.council.name", "Northshire Council");
    draft = put(draft, "facts.council-aware.event", "the council knew");

    assertThat(departures(draft)).isEmpty();
  }

  @Test
  void aStepThatPastEntriesCouldSkipMayStopAllowingThat() {
    String lenient = put(BASE, NOTICE + ".newly required", "yes");

    assertThat(compare(lenient, BASE).departures()).isEmpty();
  }

  @Test
  void aReasonCountsOnlyInTheDraftThatGivesIt() {
    String relaxed = put(BASE, LIMIT + ".within", "6 working days");
    assertThat(new YamlPolicyTexts().unexplainedDepartures(BASE, relaxed)).hasSize(1);

    String explained =
        DraftQuestions.about(compare(BASE, relaxed))
            .apply(
                new PolicyText(relaxed, ""),
                Map.of(
                    "national:NA-C-02",
                    new DraftQuestion.Answer("", "The guidance changed: see June.")))
            .text();

    assertThat(departures(explained))
        .extracting(Departure::reason)
        .containsExactly(Optional.of("The guidance changed: see June."));
    assertThat(
            new YamlPolicyTexts()
                .unexplainedDepartures(
                    explained, put(explained, LIMIT + ".within", "9 working days")))
        .hasSize(1);
  }

  @Test
  void aReasonIsAskedForAgainWhenTheWeakeningGrows() {
    String first = explain(put(BASE, NOTICE + ".when", Map.of("fact", "died")), "Only deaths.");
    String longer = put(first, LIMIT + ".within", "9 working days");
    String waiting = put(first, NOTICE + ".after", "agency-facts");

    assertThat(unexplained(put(first, NOTICE + ".duty", "Panel told"))).isZero();
    assertThat(unexplained(put(first, NOTICE + ".when.is", "no"))).isOne();
    assertThat(unexplained(put(explain(longer, "Slower."), LIMIT + ".within", "10 working days")))
        .isOne();
    assertThat(unexplained(waiting)).isOne();

    assertThat(unexplained(remove(waiting, "departures cover"))).as("a stored draft").isZero();
    assertThat(unexplained(waiting.replace("Only deaths.", "Both.")))
        .as("rewritten in the text")
        .isZero();
    assertThat(departures(explain(waiting, "We log it first.")))
        .extracting(Departure::reason)
        .containsExactly(Optional.of("Only deaths. We log it first."));
  }

  private static int unexplained(String draft) {
    return new YamlPolicyTexts().unexplainedDepartures(BASE, draft).size();
  }

  private static String explain(String draft, String reason) {
    DraftQuestions questions = DraftQuestions.about(compare(BASE, draft));
    return questions
        .apply(
            new PolicyText(draft, ""),
            Map.of(questions.all().get(0).id(), new DraftQuestion.Answer("", reason)))
        .text();
  }

  @Test
  void aVersionWithNoMarksIsProtectedByItsFixedLimits() {
    String old =
        new String(BundledFrameworks.text(new PartnershipId("kent"), 3), StandardCharsets.UTF_8);

    assertThat(
            compare(old, old.replace("within: 5 working days", "within: 50 working days"))
                .departures())
        .extracting(Departure::rule)
        .contains("KE-H-01");
  }

  @Test
  void everyBundledPolicyMarksRulesThatExist() {
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      Map<String, Rule> rules = BundledFrameworks.framework(partnership).rules();
      String text = PolicyFixtures.bundled(partnership.value()).text();
      // Parsing this one key is much cheaper than parsing the whole policy.
      Matcher marked = Pattern.compile("(?m)^national rules:.*(\\n .*)*").matcher(text);
      assertThat(marked.find()).isTrue();
      assertThat(YamlLayout.rootOf(marked.group()).texts("national rules"))
          .isNotEmpty()
          .allMatch(id -> rules.containsKey(id) && rules.get(id).national());
    }
  }

  @Test
  void anOutcomeThatAvoidsARequiredReviewIsADeparture() {
    String base = PolicyFixtures.template("children-and-adults").text();
    String options = "reviews.adult-review.steps.decision.options.";

    assertThat(compare(base, put(base, options + "other", Map.of("name", "Other"))).departures())
        .flatExtracting(Departure::changes)
        .singleElement()
        .asString()
        .endsWith("“Other” can be chosen even when a review is required");
    assertThat(compare(base, remove(base, options + "none.when")).departures())
        .extracting(Departure::rule)
        .containsExactly("NA-A-01");
    Map<String, String> joint = Map.of("name", "Joint review", "counts as", "statutory-review");
    assertThat(compare(base, put(base, options + "joint", joint)).departures()).isEmpty();
  }
}
