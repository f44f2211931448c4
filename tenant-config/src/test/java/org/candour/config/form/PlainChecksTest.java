package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.candour.config.Posted;
import org.candour.config.defect.Defect;
import org.candour.config.edit.Edit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Validation messages for a user who never sees the YAML")
class PlainChecksTest {
  private static final Pattern CODE =
      Pattern.compile(
          "\\b[A-Z]{2,}[A-Z0-9]*(-[A-Z0-9]+)+\\b|(?<![\\w-])[a-z0-9]+(-[a-z0-9]+)+(?![\\w-])");

  /**
   * Breaks one thing at a time in the ways that the forms allow: by removing it or by a wrong
   * reference.
   */
  @Test
  void names_no_id_whatever_is_broken() {
    int every = Integer.getInteger("candour.every", 400);
    Map<String, String> coded = new TreeMap<>();
    int[] seen = {0, 0};
    EveryPart.frameworks()
        .forEach(
            text -> {
              ReadDraft before = ReadDraft.of(text.yaml(), Posted.unknown());
              List<String> paths = text.layout().paths();
              for (int i = 1; i < paths.size(); i += every) {
                for (String broken : broken(text, paths.get(i))) {
                  ReadDraft draft = ReadDraft.of(broken, Posted.unknown());
                  PlainChecks plain = PlainChecks.of(draft, before);
                  List<Defect> all = new ArrayList<>(draft.defects());
                  all.addAll(draft.warnings());
                  seen[0]++;
                  for (Defect one : all) {
                    seen[1]++;
                    String line = plain.line(one);
                    if (coded(text, line)) {
                      coded.putIfAbsent(one.kind() + " " + paths.get(i), line);
                    }
                  }
                }
              }
            });
    assertTrue(seen[1] > 30, "messages: " + seen[1] + " of " + seen[0] + " texts");
    assertEquals("", String.join("\n", coded.entrySet().stream().map(Object::toString).toList()));
  }

  private static List<String> broken(Manuscript text, String at) {
    List<String> all = new ArrayList<>();
    try {
      if (text.listed(at)) {
        all.add(TakenOut.of(text, at).text());
      } else {
        all.add(new Edit.Remove(at).on(text.yaml()));
      }
      if (text.layout().value(at).orElse("") instanceof String) {
        all.add(new Edit.Put(at, "nobody-known").on(text.yaml()));
      }
    } catch (RuntimeException cannotBeBrokenSo) {
      return all;
    }
    return all;
  }

  /** Checks whether an id is also an ordinary word in the policy, such as “looked-after”. */
  private static boolean isWord(Manuscript text, String word) {
    return text.layout().paths().stream()
        .filter(path -> path.endsWith(".says") || path.endsWith(".name"))
        .flatMap(path -> text.layout().value(path).stream())
        .anyMatch(said -> said.toString().contains(word));
  }

  private static boolean coded(Manuscript text, String line) {
    return CODE.matcher(line)
        .results()
        .map(found -> found.group())
        .filter(word -> !isWord(text, word))
        .anyMatch(
            word ->
                word.equals("nobody-known")
                    || text.layout().paths().stream().anyMatch(p -> p.endsWith("." + word))
                    || text.rules().contains(word));
  }

  @Test
  void names_what_is_gone_by_the_name_that_it_had() {
    Manuscript text = EveryPart.of("fenmoor");
    String without = new Edit.Remove("agencies.health").on(text.yaml());
    ReadDraft draft = ReadDraft.of(without, Posted.unknown());
    PlainChecks plain = PlainChecks.of(draft, ReadDraft.of(text.yaml(), Posted.unknown()));
    assertEquals(
        "This names “Fenmoor Integrated Care Board”, which your policy does not have. Choose"
            + " another, or add it.",
        plain.line(draft.defects().get(0)));
    assertEquals(
        "Seats of Practice Panel: expected Fenmoor Police, but it is none.",
        plain.words("Seats of practice-panel: expected [police], but it is none."));
    assertEquals(
        "Due by the rule “Both members of a panel must be there.”: expected “13 March 2026”.",
        plain.words("Due by FM-C-06: expected “2026-03-13”."));
    assertEquals("No such day: “2026-02-30”.", plain.words("No such day: “2026-02-30”."));
  }
}
