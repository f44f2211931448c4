package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.Posted;
import org.candour.config.defect.Defect;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;

/**
 * The effect of removing a section. Rules that it defines and that other sections use move to
 * {@code rules} in the same change.
 *
 * @param kept the text of the rules preserved in this way
 * @param named the new validation errors, which show where the section is still referenced
 * @param notes the comments on its lines, which are removed with it
 */
public record TakenOut(
    String text, List<Edit> edits, List<String> kept, List<Defect> named, List<String> notes) {
  static final Set<String> STATES =
      Set.of("rule", "says", "cites", "level", "assumed", "set aside by");

  public TakenOut {
    edits = List.copyOf(edits);
    kept = List.copyOf(kept);
    named = List.copyOf(named);
    notes = List.copyOf(notes);
  }

  /** Computes the removal of the section at a path. */
  public static TakenOut of(Manuscript text, String at) {
    List<String> gone = OwnLimit.paths(text, at);
    List<Map<String, Object>> orphans = new ArrayList<>();
    for (String path : text.layout().paths()) {
      if (within(path, gone) && text.keys(path).get("rule") instanceof String rule) {
        Map<String, Object> keys = text.keys(path);
        boolean elsewhere = text.carrying(rule, "").stream().anyMatch(p -> !within(p, gone));
        if (keys.containsKey("says") && elsewhere) {
          keys.keySet().retainAll(STATES);
          orphans.add(keys);
        }
      }
    }
    List<Edit> edits = new ArrayList<>();
    gone.forEach(path -> edits.add(new Edit.Remove(path)));
    if (!orphans.isEmpty()) {
      edits.addAll(0, stated(text, orphans));
    }
    String without = Edits.on(text.yaml(), edits);
    List<Defect> before = ReadDraft.of(text.yaml(), Posted.unknown()).defects();
    return new TakenOut(
        without,
        edits,
        orphans.stream().map(one -> String.valueOf(one.get("says"))).toList(),
        ReadDraft.of(without, Posted.unknown()).defects().stream()
            .filter(one -> before.stream().noneMatch(old -> same(old, one)))
            .toList(),
        gone.stream().flatMap(path -> notes(text, path).stream()).toList());
  }

  private static List<Edit> stated(Manuscript text, List<Map<String, Object>> rules) {
    Optional<Object> there = text.layout().value("rules");
    if (there.isEmpty()) {
      return List.of(new Edit.Add("", Optional.of("rules"), rules));
    }
    if (there.get() instanceof Map<?, ?> one) {
      List<Object> all = new ArrayList<>(List.of(one));
      all.addAll(rules);
      return List.of(new Edit.Put("rules", all));
    }
    return rules.stream().<Edit>map(rule -> new Edit.Add("rules", Optional.empty(), rule)).toList();
  }

  private static boolean same(Defect one, Defect other) {
    return one.kind() == other.kind() && one.arguments().equals(other.arguments());
  }

  private static boolean within(String path, List<String> gone) {
    return gone.stream()
        .anyMatch(at -> path.equals(at) || path.startsWith(at + ".") || path.startsWith(at + "["));
  }

  private static List<String> notes(Manuscript text, String at) {
    return text.layout()
        .text(at)
        .map(
            lines ->
                lines
                    .lines()
                    .filter(line -> line.matches(".*(^|\\s)#.*"))
                    .map(line -> line.replaceFirst(".*?(^|\\s)#\\s*", ""))
                    .toList())
        .orElse(List.of());
  }
}
