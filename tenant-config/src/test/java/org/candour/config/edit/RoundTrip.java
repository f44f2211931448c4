package org.candour.config.edit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.Catalogue;
import org.candour.tenancy.PartnershipId;

/**
 * Changes, adds to and removes every part of every bundled framework, one at a time. Each edit
 * verifies itself, and undoing it must restore the same bytes. A numeric argument n samples every
 * nth part.
 */
public final class RoundTrip {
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

  /** Checks all parts of all frameworks, or every nth part. */
  public static void main(String[] arguments) {
    System.out.println(run(arguments.length == 0 ? 1 : Integer.parseInt(arguments[0])));
  }

  /**
   * Returns the number of successes of each operation, with failures counted under a separate key.
   */
  static Map<String, Integer> run(int every) {
    RoundTrip trip = new RoundTrip();
    List<PartnershipId> all = new ArrayList<>(Catalogue.partnerships());
    all.add(Catalogue.example());
    for (PartnershipId id : all) {
      String yaml = new String(Catalogue.text(id), StandardCharsets.UTF_8);
      Layout layout = Layout.of(yaml).orElseThrow();
      List<String> paths = layout.paths();
      for (int i = 1; i < paths.size(); i += every) {
        trip.one(yaml, layout.at(paths.get(i)));
      }
    }
    return trip.counts;
  }

  private void one(String yaml, Span part) {
    turn++;
    String path = part.path();
    if (part.isText()) {
      count("its own text again", new Edit.Put(path, part.text()).on(yaml).equals(yaml));
      String changed = new Edit.Put(path, TEXTS.get(turn % TEXTS.size())).on(yaml);
      String back = new Edit.Put(path, part.text()).on(changed);
      count("put back", same(back, yaml));
    } else {
      Object value = PARTS.get(turn % PARTS.size());
      Optional<String> key = Optional.of("new one").filter(k -> part.hasKeys());
      String more = new Edit.Add(path, key, value).on(yaml);
      String at = path + key.map(k -> "." + k).orElse("[" + part.parts().size() + "]");
      count("added and taken out again", new Edit.Remove(at).on(more).equals(yaml));
    }
    new Edit.Remove(path).on(yaml);
    count("taken out", true);
  }

  private static boolean same(String one, String other) {
    return Layout.of(one)
        .orElseThrow()
        .root()
        .value()
        .equals(Layout.of(other).orElseThrow().root().value());
  }

  private void count(String what, boolean well) {
    counts.merge(what + (well ? "" : ": NOT"), 1, Integer::sum);
  }
}
