package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.PolicyFixtures;
import org.candour.config.edit.ThreeWayMerge;
import org.candour.config.edit.YamlEdit;
import org.candour.config.error.FrameworkError;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A new rule has a number of its own")
class RuleNumberCollisionResolverTest {
  private static final EditablePolicy TEXT = EditablePolicyFixtures.of("stockport");
  private static final String PANEL = "bodies.learning-and-improvement-panel.quorum";
  private static final String BOARD = "bodies.safeguarding-board.quorum";

  /**
   * Adds a quorum as a form does, taking the next rule number from the text that the form was
   * opened on.
   */
  private static String quorum(EditablePolicy policy, String at, String message) {
    return new YamlEdit.Put(
            at,
            Map.of(
                "rule", PolicyIdGenerator.rule("ST-A-01", policy.rules()),
                "says", message,
                "cites", "Policy",
                "level", "inform",
                "at least", "3",
                "online", "counts"))
        .applyTo(policy.yaml());
  }

  private static String merged(String newest, String myText, List<String> published) {
    RuleNumberCollisionResolver numbers =
        RuleNumberCollisionResolver.of(TEXT.yaml(), newest, myText, published);
    ThreeWayMerge merge = ThreeWayMerge.of(TEXT.yaml(), newest, numbers.applyToPolicy(myText));
    assertEquals(List.of(), merge.conflicts());
    assertEquals(
        List.of(),
        PolicyFixtures.read(merge.text()).frameworkErrors().stream()
            .map(FrameworkError::describe)
            .toList());
    return merge.text();
  }

  private static Optional<Object> number(String yaml, String at) {
    return EditablePolicy.of(yaml).orElseThrow().layout().value(at + ".rule");
  }

  @Test
  void where_two_forms_were_open_at_once() {
    String hers = quorum(TEXT, PANEL, "Three must be there.");
    String his = quorum(TEXT, BOARD, "Three must be there.");
    String both = merged(hers, his, List.of());
    assertEquals(Optional.of("ST-A-12"), number(both, PANEL));
    assertEquals(Optional.of("ST-A-13"), number(both, BOARD));
    assertEquals(both, merged(both, his, List.of()), "sent again it is still the same rule");
  }

  @Test
  void also_where_only_a_version_that_was_published_meanwhile_has_it() {
    String published = quorum(TEXT, PANEL, "Three must be there.");
    String his = quorum(TEXT, BOARD, "Ten must be there.");
    assertEquals(
        Optional.of("ST-A-13"), number(merged(TEXT.yaml(), his, List.of(published)), BOARD));
  }

  @Test
  void and_the_examples_use_that_number() {
    RuleNumberCollisionResolver numbers =
        RuleNumberCollisionResolver.of(
            TEXT.yaml(), quorum(TEXT, PANEL, "Three."), quorum(TEXT, BOARD, "Ten."), List.of());
    assertEquals(
        "rules: [ST-A-13, ST-A-120]\ndue: { ST-A-13: 2026-01-05 }",
        numbers.applyToExamples("rules: [ST-A-12, ST-A-120]\ndue: { ST-A-12: 2026-01-05 }"));
  }
}
