package org.candour.document.read.text;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.document.read.visible.SymbolFonts;

/**
 * Works out the numbers and bullets that Word shows before paragraphs, which the file does not
 * store.
 */
final class DocxNumbering {
  static final String BULLET = "•";

  /** Bullets that say something. Any other is only a bullet. */
  private static final Pattern TICK = Pattern.compile("[☐☑☒✓✔✗✘]");

  private static final Pattern PLACEHOLDER = Pattern.compile("%([1-9])");
  private static final Pattern FORMATS =
      Pattern.compile("|none|decimal(Zero)?|(lower|upper)(Letter|Roman)");

  private final Map<String, DocxNode> lists = new HashMap<>();
  private final Map<String, DocxNode> definitions = new HashMap<>();
  private final Map<String, DocxNode> byStyle = new HashMap<>();
  private final Map<DocxNode, Map<Integer, Integer>> counters = new HashMap<>();
  private final Set<DocxNode> restarted = new HashSet<>();

  DocxNumbering(DocxNode numbering) {
    numbering.children("num").forEach(list -> lists.put(list.get("numId"), list));
    numbering
        .children("abstractNum")
        .forEach(
            definition -> {
              definitions.put(definition.get("abstractNumId"), definition);
              definition
                  .children("styleLink")
                  .forEach(link -> byStyle.put(link.value(), definition));
            });
  }

  /**
   * Counts a paragraph and returns its label, which may be blank. Empty if it cannot be worked out.
   */
  Optional<String> next(DocxFormat paragraph) {
    String id = paragraph.get("numPr", set -> set.has("numId")).child("numId").value();
    if (id.isEmpty() || id.equals("0")) {
      return Optional.of("");
    }
    DocxNode list = lists.getOrDefault(id, DocxNode.NONE);
    int depth = paragraph.get("numPr", set -> set.has("ilvl")).child("ilvl").number(0);
    DocxNode level = level(list, depth);
    if (!level.exists()) {
      return Optional.empty();
    }
    Map<Integer, Integer> counts = count(list, depth);
    String pattern = level.first("vanish").isOn() ? "" : level.child("lvlText").value();
    if (level.child("numFmt").value().equals("bullet")) {
      String sign = SymbolFonts.convert(pattern, level.first("rFonts").get("ascii"));
      return Optional.of(TICK.matcher(sign).matches() ? sign : BULLET);
    }
    StringBuilder label = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(pattern);
    while (placeholder.find()) {
      int shown = Integer.parseInt(placeholder.group(1)) - 1;
      String format =
          level.child("isLgl").isOn() ? "decimal" : level(list, shown).child("numFmt").value();
      if (!FORMATS.matcher(format).matches()) {
        return Optional.empty();
      }
      placeholder.appendReplacement(
          label,
          format.equals("none")
              ? ""
              : ListNumbers.format(counts.getOrDefault(shown, start(list, shown)), format));
    }
    return Optional.of(placeholder.appendTail(label).toString());
  }

  /** Lists with the same definition share their count, unless one restarts it. */
  private Map<Integer, Integer> count(DocxNode list, int depth) {
    Map<Integer, Integer> counts =
        counters.computeIfAbsent(definition(list), key -> new HashMap<>());
    counts
        .keySet()
        .removeIf(
            lower -> lower > depth && depth < level(list, lower).child("lvlRestart").number(lower));
    DocxNode restart = at(list, "lvlOverride", depth).child("startOverride");
    if (restart.exists() && restarted.add(restart)) {
      counts.put(depth, restart.number(0));
    } else {
      counts.merge(depth, start(list, depth), (last, start) -> last + 1);
    }
    return counts;
  }

  private int start(DocxNode list, int depth) {
    return level(list, depth).child("start").number(0);
  }

  private DocxNode definition(DocxNode list) {
    DocxNode own = definitions.getOrDefault(list.child("abstractNumId").value(), DocxNode.NONE);
    return byStyle.getOrDefault(own.child("numStyleLink").value(), own);
  }

  private DocxNode level(DocxNode list, int depth) {
    DocxNode own = at(list, "lvlOverride", depth).child("lvl");
    return own.exists() ? own : at(definition(list), "lvl", depth);
  }

  private static DocxNode at(DocxNode owner, String name, int depth) {
    return owner
        .children(name)
        .filter(level -> level.get("ilvl").equals(Integer.toString(depth)))
        .findFirst()
        .orElse(DocxNode.NONE);
  }
}
