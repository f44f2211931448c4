package org.candour.config.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.edit.BatchEditor;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.example.ExampleResult;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.framework.Framework;

/** Writes the actual results of failing examples into their text, as their expectations. */
record ExampleFixer(Framework framework, String yaml) {

  /** The kinds of refusal that do not come from a policy rule. */
  private static final Set<String> IMPOSSIBLE = Set.of("rule", "input", "integrity", "stale");

  private static final String THEN = ".then";
  private static final int MAX_PASSES = 4;

  /** Returns the text with the actual results of these examples, and titles that fit them. */
  String accept(List<ExampleResult> results) {
    String text = yaml;
    Set<String> ids = results.stream().map(ExampleResult::id).collect(Collectors.toSet());
    List<ExampleResult> failing = results;
    // A refusal hides other differences until it is expected, so repeat.
    for (int round = 0; round < MAX_PASSES && !failing.isEmpty(); round++) {
      YamlLayout layout = YamlLayout.of(text).orElseThrow();
      List<YamlEdit> edits = new ArrayList<>();
      failing.forEach(exampleResult -> edits.addAll(acceptOutcomes(layout, exampleResult)));
      if (edits.isEmpty()) {
        return text;
      }
      text = BatchEditor.apply(layout, edits);
      failing = DraftExampleRunner.of(framework, text).failingOf(ids);
    }
    return text;
  }

  private static List<YamlEdit> acceptOutcomes(YamlLayout layout, ExampleResult result) {
    String at = result.location().path();
    if (!layout.has(at) || !canBeAccepted(result)) {
      return List.of();
    }
    boolean own = layout.has(at + THEN);
    String inherited = at.replaceFirst("\\.rows\\[\\d+]$", "") + THEN;
    PolicyNode before = layout.node(own ? at + THEN : inherited);
    PolicyNode then = before.orEmpty().copy();
    result.now().forEach((where, value) -> put(then, where, value));
    List<YamlEdit> edits =
        new ArrayList<>(
            own
                ? YamlEdits.between(before, then)
                : List.of(new YamlEdit.Add(at, Optional.of("then"), then)));
    ExampleTitles.edit(layout, result).ifPresent(edits::add);
    return edits;
  }

  /** An action that is impossible in itself says nothing about the policy. */
  private static boolean canBeAccepted(ExampleResult result) {
    return !result.now().isEmpty()
        && !result.now().containsKey(List.of())
        && PolicyNode.of(result.now().get(List.of("refused"))).texts().stream()
            .noneMatch(IMPOSSIBLE::contains);
  }

  private static void put(PolicyNode then, List<String> where, Object value) {
    if (where.equals(List.of("refused"))) {
      then.remove(then.keys()); // A refused action has no other outcomes.
      then.set("refused", value);
    } else if (where.size() == 1) {
      then.put(where.get(0), value);
    } else {
      then.open(where.get(0)).put(where.get(1), value);
    }
  }
}
