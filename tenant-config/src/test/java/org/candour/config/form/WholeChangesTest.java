package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.request.FirstVersion;
import org.candour.config.Posted;
import org.candour.config.TemplateCatalogue;
import org.candour.config.defect.Defect;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;
import org.candour.config.plain.PolicyChanges;
import org.candour.config.plain.PolicyChanges.Changed;
import org.candour.tenancy.PartnershipId;
import org.junit.jupiter.api.Test;

class WholeChangesTest {
  private static final Manuscript FENMOOR = EveryPart.of("fenmoor");

  /** A copy of any review type is valid immediately. */
  @Test
  void typesOfReviewCanBeCopied() {
    List<String> wrong = new ArrayList<>();
    EveryPart.frameworks()
        .forEach(
            text ->
                text.keys("reviews").keySet().stream()
                    .limit(2)
                    .forEach(
                        review -> {
                          String copy =
                              ReviewCopy.of(text, review, "Learning circle").on(text.yaml());
                          ReadDraft.of(copy, Posted.unknown())
                              .defects()
                              .forEach(defect -> wrong.add(review + ": " + defect.words()));
                        }));
    assertEquals(List.of(), wrong);
  }

  @Test
  void aRuleThatOthersCarryStaysWhenItsPartGoes() {
    TakenOut out = TakenOut.of(FENMOOR, "reviews.joint-review.steps.harm-findings");
    assertEquals(
        List.of(
            "Each panel reports within six weeks of the decision to review. Weeks in August are"
                + " left out."),
        out.kept());
    assertTrue(out.text().contains("  - rule: FM-G-01\n    says: Each panel reports"), out.text());
    List<String> named = out.named().stream().map(Defect::says).toList();
    assertFalse(named.isEmpty());
    assertTrue(named.stream().allMatch(says -> says.contains("harm-findings")), named::toString);
  }

  /** The step remains and shows that no date is set. */
  @Test
  void aTimeLimitWithinAStepGoesAsAWhole() {
    List<String> steps =
        FENMOOR.layout().paths().stream()
            .filter(path -> OwnLimit.in(FENMOOR, path).isPresent())
            .toList();
    assertTrue(steps.size() > 10, steps::toString);
    for (String step : steps) {
      PartForm form = PartForm.of(FENMOOR, step, Blanks.LIMIT);
      String limit = form.removable().orElseThrow();
      assertEquals("this time limit", FENMOOR.called(limit));
      TakenOut out = TakenOut.of(FENMOOR, limit);
      Manuscript without = Manuscript.of(out.text()).orElseThrow();
      assertTrue(without.layout().has(step), step);
      assertEquals(Optional.empty(), OwnLimit.in(without, step));
      boolean ends = FENMOOR.keys(step).containsKey("silence means"); // which then needs a fix
      assertEquals(ends, !out.named().isEmpty(), step);
    }
  }

  /** It also appears in the list of limits, because no sentence shows which of the two is meant. */
  @Test
  void aTimeLimitWithinAStepIsFoundBesideOthers() {
    String step = "reviews.joint-review.steps.acknowledged";
    Manuscript two =
        Manuscript.of(
                new Edit.Add(
                        step,
                        Optional.of("limits"),
                        List.of(Map.of("by", "day 3", "of", "referral")))
                    .on(FENMOOR.yaml()))
            .orElseThrow();
    String rule = (String) two.keys(step).get("rule");
    assertEquals(Spot.Look.LIST, Spot.of(two, step + ".limits", rule).look());
    List<Parts.Line> lines = Parts.of(two, step + ".limits").lines();
    assertEquals(2, lines.size());
    assertEquals(
        new Spot(Spot.Look.FORM, step, Blanks.LIMIT, ""), Spot.of(two, lines.get(0).at(), ""));
  }

  @Test
  void aBodyThatOthersNameIsSaid() {
    TakenOut out = TakenOut.of(FENMOOR, "bodies.case-committee");
    assertFalse(out.named().isEmpty());
  }

  @Test
  void casesAreLinesOfAFactAndAnAnswer() {
    String at = "reviews.joint-review.steps.accepted.options.review.when";
    CasesForm cases = CasesForm.of(FENMOOR, at);
    assertEquals("any of", cases.how());
    Map<String, List<String>> said =
        Map.of(
            "how", List.of("all of"),
            "line-0", List.of("died=yes"),
            "line-1", List.of("place=coast"));
    String changed =
        Edits.on(FENMOOR.yaml(), cases.edits(name -> said.getOrDefault(name, List.of())));
    assertTrue(
        changed.contains("when: { all of: [{ fact: died }, { fact: place, is: coast }] }"),
        changed);
    assertEquals(List.of(), ReadDraft.of(changed, Posted.unknown()).defects());
  }

  /** It replaces the "not set" sentence instead of appearing as an addition and a removal. */
  @Test
  void aFirstQuorumIsOneChangedSentence() {
    String at = "bodies.safeguarding-partners.quorum";
    String before =
        TemplateCatalogue.begun(
            "children",
            new FirstVersion(
                new PartnershipId("northshire"),
                "Northshire",
                "england-and-wales",
                LocalDate.of(2026, 4, 1)));
    String now =
        new Edit.Put(
                at,
                Map.of(
                    "rule", "NA-S-99",
                    "says", "Two must be there.",
                    "cites", "Working Together, chapter 2",
                    "level", "refuse",
                    "at least", "2",
                    "online", "counts"))
            .on(before);
    List<Changed> changes =
        PolicyChanges.between(
                ReadDraft.policy(before, Posted.unknown()).orElseThrow(),
                ReadDraft.policy(now, Posted.unknown()).orElseThrow())
            .all();
    Changed quorum = changes.stream().filter(one -> one.at().equals(at)).findFirst().orElseThrow();
    assertEquals(List.of("Quorum is not set by this framework."), quorum.was());
    assertTrue(quorum.is().get(0).startsWith("At least 2 members."), changes::toString);
  }

  @Test
  void oneChangedLimitIsOneChangedSentence() {
    String changed = FENMOOR.yaml().replace("within: 30 days", "within: 31 days");
    List<Changed> changes =
        PolicyChanges.between(
                ReadDraft.of(FENMOOR.yaml(), Posted.unknown()).policy().orElseThrow(),
                ReadDraft.of(changed, Posted.unknown()).policy().orElseThrow())
            .all();
    assertEquals(1, changes.size(), changes::toString);
    assertTrue(changes.get(0).was().get(0).contains("30 days"), changes::toString);
    assertTrue(changes.get(0).is().get(0).contains("31 days"), changes::toString);
  }

  private static Changed duty(String alternatives) {
    String kent = EveryPart.of("kent").yaml();
    String any = "any of: [{ fact: died }, { fact: seriously-harmed }]";
    assertTrue(kent.contains(any));
    List<Changed> changes =
        PolicyChanges.between(
                ReadDraft.policy(kent, Posted.unknown()).orElseThrow(),
                ReadDraft.policy(kent.replace(any, alternatives), Posted.unknown()).orElseThrow())
            .all();
    assertEquals(1, changes.size(), changes::toString);
    return changes.get(0);
  }

  /**
   * A nested line is reported with its parent; alone it would read as one more required condition.
   */
  @Test
  void whatStandsBelowALineIsToldWithIt() {
    String any = "any of these (The child died; The child was seriously harmed)";
    Changed both = duty("all of: [{ fact: died }, { fact: seriously-harmed }]");
    assertTrue(both.was().contains(any), both::toString);
    assertTrue(both.is().contains(any.replace("any of", "all of")), both::toString);
    Changed one = duty("any of: [{ fact: died }]");
    assertTrue(one.was().contains(any) && one.is().contains("The child died"), one::toString);
    Changed more =
        duty("any of: [{ fact: died }, { fact: seriously-harmed }, { fact: looked-after }]");
    String three = any.replace(")", "; The child was looked after)");
    assertTrue(more.was().contains(any) && more.is().contains(three), more::toString);
  }

  @Test
  void aDraftWithDefectsStillReadsAsSentences() {
    ReadDraft read =
        ReadDraft.of(FENMOOR.yaml().replace("who: registrar", "who: regsitrar"), Posted.unknown());
    assertFalse(read.defects().isEmpty());
    assertTrue(read.policy().isPresent());
  }
}
