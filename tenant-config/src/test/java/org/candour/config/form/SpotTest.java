package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.plain.Chapter;
import org.candour.config.plain.Clause;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.Statement;
import org.candour.framework.Framework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SpotTest {
  private static final int SAMPLE = 12;
  private static final long SEED = 20260318L;

  /** Every sentence links to a form, so that no user has to edit YAML. */
  @Test
  void everySentenceOfEveryFrameworkCanBeChanged() {
    Map<String, Integer> looks = new TreeMap<>();
    List<String> without = new ArrayList<>();
    EveryPart.frameworks()
        .forEach(
            text -> {
              for (Clause clause : policy(text).clauses().toList()) {
                for (Statement one : clause.statements()) {
                  Spot spot = Spot.of(text, one.at(), clause.rule().id().value());
                  looks.merge(spot.look().name(), 1, Integer::sum);
                  if (!spot.asked() || !stands(text, spot)) {
                    without.add(one.at() + ": " + one.says());
                  }
                }
              }
            });
    System.out.println("sentences and where they are changed: " + looks);
    assertEquals(List.of(), without);
  }

  /** Checks that the section exists or can be added to one that does. */
  private static boolean stands(Manuscript text, Spot spot) {
    return text.layout().has(spot.at()) || text.layout().has(Manuscript.above(spot.at()));
  }

  @Test
  void aRuleLeadsToTheOnePartThatCarriesIt() {
    Manuscript text = EveryPart.of("fenmoor");
    assertEquals(
        new Spot(Spot.Look.FORM, "reviews.joint-review.steps.published.limits[1]", "limit", ""),
        Spot.of(text, "reviews.joint-review.steps.published.limits", "FM-H-06"));
    assertEquals(
        new Spot(Spot.Look.FORM, "reviews.joint-review.steps.acknowledged", "limit keys", ""),
        Spot.of(text, "reviews.joint-review.steps.acknowledged.limits", "FM-F-02"));
    assertEquals(
        new Spot(Spot.Look.FORM, "bodies.case-committee.quorum", "quorum", ""),
        Spot.of(text, "bodies.case-committee.quorum", "FM-C-03"));
  }

  /** A setting next to a step's time limit has the same rule but is a separate edit target. */
  @Test
  void aTimeLimitLeadsToNothingBesideIt() {
    Manuscript text = EveryPart.of("stockport");
    List<String> steps =
        text.layout().paths().stream()
            .filter(path -> path.matches(".*\\.steps\\.[^.]+\\.set by case"))
            .map(Manuscript::above)
            .toList();
    assertTrue(steps.size() > 1, steps::toString);
    for (String step : steps) {
      String rule = (String) text.keys(step).get("rule");
      assertEquals(
          new Spot(Spot.Look.FORM, step, "limit keys", ""), Spot.of(text, step + ".limits", rule));
    }
  }

  /** A sentence and the section that its remove action deletes. */
  private record Out(Manuscript text, Chapter section, Clause of, Statement one, String at) {
    /** Returns every removal offered in a chapter and its subchapters. */
    static Stream<Out> in(Manuscript text, Chapter section) {
      Stream<Out> own =
          section.clauses().stream()
              .flatMap(
                  clause ->
                      clause.statements().stream()
                          .flatMap(
                              one ->
                                  Spot.said(text, clause, one).stream()
                                      .map(at -> new Out(text, section, clause, one, at))));
      return Stream.concat(own, section.chapters().stream().flatMap(below -> in(text, below)));
    }

    /**
     * Reports a problem if the sentence survives the removal or unrelated sentences of its section
     * disappear.
     */
    List<String> amiss() {
      PlainPolicy after =
          ReadDraft.policy(TakenOut.of(text, at).text(), Posted.unknown()).orElseThrow();
      Set<List<Object>> left = said(after.clauses(), true);
      Set<List<Object>> about = said(after.clauses(), false);
      return section.clauses().stream()
          .flatMap(
              clause ->
                  clause.statements().stream()
                      .filter(
                          its ->
                              (its.equals(one) && clause.equals(of))
                                  ? left.contains(said(clause, its, true))
                                  : (isOther(its) && !about.contains(said(clause, its, false)))))
          .map(its -> at + " beside “" + one.says() + "”: " + its.says())
          .toList();
    }

    private boolean isOther(Statement its) {
      return !its.at().equals(one.at()) && !its.at().startsWith(at);
    }

    private static Set<List<Object>> said(Stream<Clause> clauses, boolean whole) {
      return clauses
          .flatMap(clause -> clause.statements().stream().map(its -> said(clause, its, whole)))
          .collect(Collectors.toSet());
    }

    /** Returns a comparison key: the sentence with its rule, or only its topic. */
    private static List<Object> said(Clause clause, Statement its, boolean whole) {
      return List.of(clause.rule().id(), its.at(), its.topic(), whole ? its : "");
    }
  }

  private static List<Out> out() {
    return EveryPart.frameworks()
        .flatMap(text -> policy(text).chapters().stream().flatMap(its -> Out.in(text, its)))
        .toList();
  }

  @Test
  void whatIsTakenOutBesideASentenceIsWhatItSays() {
    List<Out> all = new ArrayList<>(out());
    Collections.shuffle(all, new Random(SEED));
    assertTrue(all.size() > SAMPLE, () -> "only " + all.size());
    assertEquals(
        List.of(), all.stream().limit(SAMPLE).flatMap(its -> its.amiss().stream()).toList());
  }

  @Test
  @Tag("long")
  void soItIsBesideEverySentence() {
    assertEquals(List.of(), out().stream().flatMap(its -> its.amiss().stream()).toList());
  }

  private static PlainPolicy policy(Manuscript text) {
    Framework framework =
        new FrameworkReader()
            .read(text.yaml().getBytes(StandardCharsets.UTF_8))
            .framework()
            .orElseThrow();
    assertTrue(framework.version() > 0);
    return PlainPolicy.of(framework);
  }
}
