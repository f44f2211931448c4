package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.UploadContext;
import org.candour.config.edit.ThreeWayMerge;
import org.candour.config.edit.YamlEdit;
import org.candour.config.error.FrameworkError;
import org.candour.config.tree.PolicyPath;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Two new things of one name have two ids")
class IdCollisionResolverTest {
  private static final EditablePolicy TEXT = EditablePolicyFixtures.of("fenmoor");
  private static final String STEPS = "reviews.joint-review.steps";
  private static final String ASKS = "reviews.partner-audit.steps.questions.asks";

  /** Adds the item as a form does, deriving its id from its name. */
  private static String added(String at, Object what) {
    String id = PolicyIdGenerator.of("Harbour watch", IdNamespaces.taken(TEXT, PolicyPath.of(at)));
    return new YamlEdit.Add(at, Optional.of(id), what).applyTo(TEXT.yaml());
  }

  private static String merged(String newest, String myText) {
    ThreeWayMerge merge =
        ThreeWayMerge.of(
            TEXT.yaml(), newest, IdCollisionResolver.of(TEXT.yaml(), newest, myText).policy());
    assertEquals(List.of(), merge.conflicts());
    assertEquals(
        List.of(),
        ParsedDraft.of(merge.text(), UploadContext.unknown()).frameworkErrors().stream()
            .map(FrameworkError::describe)
            .toList());
    return merge.text();
  }

  private static boolean has(String yaml, String path) {
    return EditablePolicy.of(yaml).orElseThrow().layout().has(path);
  }

  @Test
  void even_if_they_are_different_kinds_of_owner() {
    String agency = added("agencies", Map.of("name", "Harbour watch"));
    String tag = added("tags", "Harbour watch");

    String both = merged(agency, tag);

    assertTrue(has(both, "agencies.harbour-watch"), both);
    assertTrue(has(both, "tags.harbour-watch-2"), both);
    assertEquals(both, merged(both, tag), "sent again");
  }

  @Test
  void and_references_to_the_second_are_updated() {
    String hers = added("outside", "The harbour watch");
    String his = added("agencies", Map.of("name", "Harbour watch"));
    String person = STEPS + ".acknowledged.who";
    String both = merged(hers, new YamlEdit.Put(person, "harbour-watch").applyTo(his));
    assertEquals(
        Optional.of("harbour-watch-2"),
        EditablePolicy.of(both).orElseThrow().layout().value(person));
  }

  @Test
  void a_fact_and_a_question_too() {
    String fact = added("facts", Map.of("name", "Harbour watch", "takes", "yes or no"));
    String question = added(ASKS, Map.of("name", "Harbour watch", "takes", "yes or no"));
    String both = merged(fact, question);
    assertTrue(has(both, ASKS + ".harbour-watch-2"), both);
  }
}
