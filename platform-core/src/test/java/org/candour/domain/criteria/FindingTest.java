package org.candour.domain.criteria;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The explanation of a criteria test result")
class FindingTest {
  private static Criterion yes(String fact) {
    return new Criterion.FactIs(fact, Set.of("yes"), "the person " + fact);
  }

  private static final Facts FACTS =
      new Facts(Map.of("died", new Value.YesNo(true), "moved", new Value.YesNo(false)));

  @Test
  void names_the_unmet_conditions() {
    assertEquals(
        "the following does not apply: the person moved",
        new Criterion.All(List.of(yes("died"), yes("moved"))).evaluate(FACTS).why());
  }

  @Test
  void names_a_condition_that_is_true_but_must_be_false() {
    Criterion none =
        new Criterion.None(List.of(new Criterion.All(List.of(yes("died"), yes("died")))));
    assertEquals("the following applies: the person died", none.evaluate(FACTS).why());
    assertEquals(List.of("the person died"), none.evaluate(FACTS).because(Answer.NO));
  }

  @Test
  void omits_a_sub_condition_with_a_different_result() {
    Criterion any = new Criterion.Any(List.of(yes("moved"), yes("died")));
    assertEquals(
        "the following does not apply: the person moved",
        new Criterion.All(List.of(any, yes("moved"))).evaluate(FACTS).why());
  }

  @Test
  void names_the_facts_that_are_still_unknown() {
    Criterion none = new Criterion.None(List.of(yes("slept rough"), yes("moved")));
    assertEquals("this is not known: the person slept rough", none.evaluate(FACTS).why());
  }

  @Test
  void counts_as_presumed_only_while_it_is_not_known() {
    Criterion slept = new Criterion.Presumed(yes("slept rough"), Answer.YES);
    assertEquals(Answer.YES, slept.evaluate(FACTS).answer());
    assertEquals(
        Answer.NO, new Criterion.Presumed(yes("slept rough"), Answer.NO).evaluate(FACTS).answer());
    assertEquals(
        Answer.NO, new Criterion.Presumed(yes("moved"), Answer.YES).evaluate(FACTS).answer());
  }
}
