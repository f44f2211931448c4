package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdit;
import org.candour.config.error.FrameworkError;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Validation messages for a user who never sees the YAML")
class FormErrorFormatterTest {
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
    EditablePolicyFixtures.frameworks()
        .forEach(
            text -> {
              ParsedDraft before = ParsedDraft.of(text.yaml(), UploadContext.unknown());
              List<String> paths = text.layout().paths();
              for (int i = 1; i < paths.size(); i += every) {
                for (String broken : broken(text, paths.get(i))) {
                  ParsedDraft draft = ParsedDraft.of(broken, UploadContext.unknown());
                  FormErrorFormatter plain = FormErrorFormatter.of(draft, before);
                  List<FrameworkError> all = new ArrayList<>(draft.defects());
                  all.addAll(draft.warnings());
                  seen[0]++;
                  for (FrameworkError frameworkError : all) {
                    seen[1]++;
                    String line = plain.line(frameworkError);
                    if (containsId(text, line)) {
                      coded.putIfAbsent(frameworkError.kind() + " " + paths.get(i), line);
                    }
                  }
                }
              }
            });
    assertTrue(seen[1] > 30, "messages: " + seen[1] + " of " + seen[0] + " texts");
    assertEquals("", String.join("\n", coded.entrySet().stream().map(Object::toString).toList()));
  }

  private static List<String> broken(EditablePolicy text, String at) {
    List<String> all = new ArrayList<>();
    try {
      if (text.isCollectionMember(at)) {
        all.add(PolicySectionRemoval.of(text, at).text());
      } else {
        all.add(new YamlEdit.Remove(at).applyTo(text.yaml()));
      }
      if (text.layout().value(at).orElse("") instanceof String) {
        all.add(new YamlEdit.Put(at, "nobody-known").applyTo(text.yaml()));
      }
    } catch (RuntimeException cannotBeBrokenSo) {
      return all;
    }
    return all;
  }

  /** Checks whether an id is also an ordinary word in the policy, such as “looked-after”. */
  private static boolean isWord(EditablePolicy text, String word) {
    return text.layout().paths().stream()
        .filter(path -> path.endsWith(".says") || path.endsWith(".name"))
        .flatMap(path -> text.layout().value(path).stream())
        .anyMatch(value -> value.toString().contains(word));
  }

  private static boolean containsId(EditablePolicy text, String line) {
    return CODE.matcher(line)
        .results()
        .map(found -> found.group())
        .filter(word -> !isWord(text, word))
        .anyMatch(
            word ->
                word.equals("nobody-known")
                    || text.layout().paths().stream().anyMatch(path -> path.endsWith("." + word))
                    || text.rules().contains(word));
  }

  @Test
  void names_what_is_gone_by_the_name_that_it_had() {
    EditablePolicy text = EditablePolicyFixtures.of("fenmoor");
    String without = new YamlEdit.Remove("agencies.health").applyTo(text.yaml());
    ParsedDraft draft = ParsedDraft.of(without, UploadContext.unknown());
    FormErrorFormatter plain =
        FormErrorFormatter.of(draft, ParsedDraft.of(text.yaml(), UploadContext.unknown()));
    assertEquals(
        "This refers to “Fenmoor Integrated Care Board”, which is not in your policy."
            + " Select another, or add it.",
        plain.line(draft.defects().get(0)));
    assertEquals(
        "Seats of Practice Panel: expected Fenmoor Police, but it is none.",
        plain.withDisplayNames("Seats of practice-panel: expected [police], but it is none."));
    assertEquals(
        "Due by the rule “Both members of a panel must be there.”: expected “13 March 2026”.",
        plain.withDisplayNames("Due by FM-C-06: expected “2026-03-13”."));
    assertEquals(
        "No such day: “2026-02-30”.", plain.withDisplayNames("No such day: “2026-02-30”."));
  }
}
