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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sampled")
@DisplayName("Validation messages for a user who never sees the YAML")
class FormErrorFormatterTest {
  private static final Pattern CODE =
      Pattern.compile(
          "\\b[A-Z]{2,}[A-Z0-9]*(-[A-Z0-9]+)+\\b|(?<![\\w-])[a-z0-9]+(-[a-z0-9]+)+(?![\\w-])");

  /**
   * Breaks one thing at a time in the ways that the forms allow: by removing it or by a wrong
   * reference. {@code -Dcandour.every=1} tries every position instead of a sample.
   */
  @Test
  @Tag("long")
  void names_no_id_whatever_is_broken() {
    int every = Integer.getInteger("candour.every", 200);
    Map<String, String> coded = new TreeMap<>();
    int[] seen = {0, 0};
    EditablePolicyFixtures.frameworks()
        .forEach(
            policy -> {
              ParsedDraft before = ParsedDraft.of(policy.yaml(), UploadContext.unknown());
              List<String> paths = policy.layout().paths();
              for (int i = 1; i < paths.size(); i += every) {
                for (String broken : broken(policy, paths.get(i))) {
                  ParsedDraft draft = ParsedDraft.of(broken, UploadContext.unknown());
                  FormErrorFormatter formatter = FormErrorFormatter.of(draft, before);
                  List<FrameworkError> all = new ArrayList<>(draft.frameworkErrors());
                  all.addAll(draft.warnings());
                  seen[0]++;
                  for (FrameworkError frameworkError : all) {
                    seen[1]++;
                    String line = formatter.line(frameworkError);
                    if (containsId(policy, line)) {
                      coded.putIfAbsent(frameworkError.kind() + " " + paths.get(i), line);
                    }
                  }
                }
              }
            });
    assertTrue(seen[1] > 30, "messages: " + seen[1] + " of " + seen[0] + " texts");
    assertEquals("", String.join("\n", coded.entrySet().stream().map(Object::toString).toList()));
  }

  private static List<String> broken(EditablePolicy policy, String at) {
    List<String> all = new ArrayList<>();
    try {
      if (policy.isCollectionMember(at)) {
        all.add(PolicySectionRemoval.of(policy, at).text());
      } else {
        all.add(new YamlEdit.Remove(at).applyTo(policy.yaml()));
      }
      if (policy.layout().value(at).orElse("") instanceof String) {
        all.add(new YamlEdit.Put(at, "nobody-known").applyTo(policy.yaml()));
      }
    } catch (RuntimeException cannotBeBrokenSo) {
      return all;
    }
    return all;
  }

  /** Checks whether an id is also an ordinary word in the policy, such as “looked-after”. */
  private static boolean isWord(EditablePolicy policy, String word) {
    return policy.layout().paths().stream()
        .filter(path -> path.endsWith(".says") || path.endsWith(".name"))
        .flatMap(path -> policy.layout().value(path).stream())
        .anyMatch(value -> value.toString().contains(word));
  }

  private static boolean containsId(EditablePolicy policy, String line) {
    return CODE.matcher(line)
        .results()
        .map(found -> found.group())
        .filter(word -> !isWord(policy, word))
        .anyMatch(
            word ->
                word.equals("nobody-known")
                    || policy.layout().paths().stream().anyMatch(path -> path.endsWith("." + word))
                    || policy.rules().contains(word));
  }

  @Test
  void names_what_is_gone_by_the_name_that_it_had() {
    EditablePolicy policy = EditablePolicyFixtures.of("fenmoor");
    String without = new YamlEdit.Remove("agencies.health").applyTo(policy.yaml());
    ParsedDraft draft = ParsedDraft.of(without, UploadContext.unknown());
    FormErrorFormatter formatter =
        FormErrorFormatter.of(draft, ParsedDraft.of(policy.yaml(), UploadContext.unknown()));
    assertEquals(
        "This refers to “Fenmoor Integrated Care Board”, which is not in your policy."
            + " Select another, or add it.",
        formatter.line(draft.frameworkErrors().get(0)));
    assertEquals(
        "Seats of Practice Panel: expected Fenmoor Police, but it is none.",
        formatter.withDisplayNames("Seats of practice-panel: expected [police], but it is none."));
    assertEquals(
        "Due by the rule “Both members of a panel must be there.”: expected “13 March 2026”.",
        formatter.withDisplayNames("Due by FM-C-06: expected “2026-03-13”."));
    assertEquals(
        "No such day: “2026-02-30”.", formatter.withDisplayNames("No such day: “2026-02-30”."));
  }
}
