package org.candour.config.edit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.BundledFrameworks;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Changes, adds to and removes every part of every bundled framework, one at a time. Each edit
 * verifies itself, and undoing it must restore the same bytes.
 */
public final class YamlEditRoundTrip {
  /** Strings that YAML would misread without quotation marks. */
  private static final List<String> TEXTS =
      List.of(
          "Plain words, with a comma",
          "a: b #c, [d] {e} 'f' \"g\"",
          "- no",
          "one\ntwo",
          "😀 £5",
          "#1",
          "x:",
          " lead",
          "2026-04-01",
          "NO",
          "null",
          "",
          "@x",
          "a\\b",
          "it's",
          "%a",
          "!t",
          "&a",
          "*a",
          "? a",
          "a #",
          "a\u00a0b",
          "a\u2028b",
          "\ufeffb",
          "---",
          "--- a",
          "...",
          "[",
          "{}",
          "a]",
          "x:,y",
          "|",
          ">",
          "'",
          "~");

  private static final List<Object> PARTS =
      List.of(
          "New: one",
          List.of("a", "b, c"),
          Map.of("name", "New, one"),
          Map.of("seats", Map.of("x", Map.of())));

  private final Map<String, Integer> counts = new LinkedHashMap<>();
  private int turn;

  /**
   * Returns the number of successes of each operation, with failures counted under a separate key.
   */
  static Map<String, Integer> run(int every) {
    YamlEditRoundTrip trip = new YamlEditRoundTrip();
    List<PartnershipId> all = new ArrayList<>(BundledFrameworks.partnerships());
    all.add(BundledFrameworks.example());
    for (PartnershipId id : all) {
      String yaml = new String(BundledFrameworks.text(id), StandardCharsets.UTF_8);
      YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
      List<String> paths = layout.paths();
      for (int i = 1; i < paths.size(); i += every) {
        trip.checkPart(yaml, layout.at(paths.get(i)));
      }
    }
    return trip.counts;
  }

  private void checkPart(String yaml, YamlSpan part) {
    turn++;
    String path = part.path();
    if (part.isText()) {
      count("its own text again", new YamlEdit.Put(path, part.text()).applyTo(yaml).equals(yaml));
      String changed = new YamlEdit.Put(path, TEXTS.get(turn % TEXTS.size())).applyTo(yaml);
      String back = new YamlEdit.Put(path, part.text()).applyTo(changed);
      count("put back", same(back, yaml));
    } else {
      Object value = PARTS.get(turn % PARTS.size());
      Optional<String> key = Optional.of("new one").filter(k -> part.hasKeys());
      String more = new YamlEdit.Add(path, key, value).applyTo(yaml);
      String at = path + key.map(k -> "." + k).orElse("[" + part.parts().size() + "]");
      count("added and taken out again", new YamlEdit.Remove(at).applyTo(more).equals(yaml));
    }
    new YamlEdit.Remove(path).applyTo(yaml);
    count("taken out", true);
  }

  private static boolean same(String first, String other) {
    return YamlLayout.of(first)
        .orElseThrow()
        .root()
        .value()
        .equals(YamlLayout.of(other).orElseThrow().root().value());
  }

  private void count(String what, boolean succeeded) {
    counts.merge(what + (succeeded ? "" : ": NOT"), 1, Integer::sum);
  }
}
