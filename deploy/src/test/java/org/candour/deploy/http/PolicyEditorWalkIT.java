package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No action in the policy editor produces a server error, and undo restores the draft after each.
 * The properties {@code candour.editor.steps} and {@code candour.editor.seed} choose a longer or
 * different walk.
 */
@Tag("long")
class PolicyEditorWalkIT extends AbstractHttpTestCase {
  private static final long SEED = Long.getLong("candour.editor.seed", 1);
  private static final Map<String, Integer> USED = new ConcurrentHashMap<>();

  @ParameterizedTest(name = "{0} {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          kent        | colm-rafferty | {}
          kent        | colm-rafferty | {'template': 'children-and-adults'}
          """)
  void a_framework_survives_any_forms(String partnership, String person, String beginning) {
    RawHttpUser user = as(person).waitingForRateLimits();
    try (WalkedDraft draft = new WalkedDraft(user, partnership, beginning)) {
      long seed = SEED + (partnership + beginning).hashCode();
      check(
          new EditorWalk(user, partnership, draft, seed, USED),
          "/p/" + partnership + "/policy/draft/chapters");
    }
  }

  private static void check(EditorWalk walk, String start) {
    int steps = Integer.getInteger("candour.editor.steps", 30);
    List<String> failures = walk.walk(start, steps);
    System.out.printf(
        "%d steps, %d saves; %d kinds of link and button so far%n",
        steps, walk.saves(), USED.size());
    failures.forEach(System.out::println);
    assertThat(failures).as("with seed %d", SEED).isEmpty();
  }
}
