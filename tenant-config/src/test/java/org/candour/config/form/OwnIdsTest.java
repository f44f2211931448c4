package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.Posted;
import org.candour.config.defect.Defect;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Merge;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Two new things of one name have two ids")
class OwnIdsTest {
  private static final Manuscript TEXT = EveryPart.of("fenmoor");
  private static final String STEPS = "reviews.joint-review.steps";
  private static final String ASKS = "reviews.partner-audit.steps.questions.asks";

  /** Adds the item as a form does, deriving its id from its name. */
  private static String added(String at, Object what) {
    String id = NewIds.of("Harbour watch", SharedIds.taken(TEXT, at));
    return new Edit.Add(at, Optional.of(id), what).on(TEXT.yaml());
  }

  private static String merged(String newest, String mine) {
    Merge merge = Merge.of(TEXT.yaml(), newest, OwnIds.of(TEXT.yaml(), newest, mine).policy());
    assertEquals(List.of(), merge.clashes());
    assertEquals(
        List.of(),
        ReadDraft.of(merge.text(), Posted.unknown()).defects().stream()
            .map(Defect::words)
            .toList());
    return merge.text();
  }

  private static boolean has(String yaml, String path) {
    return Manuscript.of(yaml).orElseThrow().layout().has(path);
  }

  @Test
  void whatever_kinds_of_owner_they_are() {
    Map<String, Object> kinds =
        Map.of(
            "agencies", Map.of("name", "Harbour watch"),
            "tags", "Harbour watch",
            "outside", "The harbour watch");
    kinds.forEach(
        (hers, one) ->
            kinds.forEach(
                (his, other) -> {
                  if (!hers.equals(his)) {
                    String both = merged(added(hers, one), added(his, other));
                    assertTrue(has(both, hers + ".harbour-watch"), both);
                    assertTrue(has(both, his + ".harbour-watch-2"), both);
                    assertEquals(both, merged(both, added(his, other)), "sent again");
                  }
                }));
  }

  @Test
  void and_what_names_the_second_still_does() {
    String hers = added("outside", "The harbour watch");
    String his = added("agencies", Map.of("name", "Harbour watch"));
    String who = STEPS + ".acknowledged.who";
    String both = merged(hers, new Edit.Put(who, "harbour-watch").on(his));
    assertEquals(
        Optional.of("harbour-watch-2"), Manuscript.of(both).orElseThrow().layout().value(who));
  }

  @Test
  void a_fact_and_a_question_too() {
    String fact = added("facts", Map.of("name", "Harbour watch", "takes", "yes or no"));
    String question = added(ASKS, Map.of("name", "Harbour watch", "takes", "yes or no"));
    String both = merged(fact, question);
    assertTrue(has(both, ASKS + ".harbour-watch-2"), both);
  }
}
