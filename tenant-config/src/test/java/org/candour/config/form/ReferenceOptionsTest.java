package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.candour.config.form.FormField.Kind;
import org.junit.jupiter.api.Test;

/**
 * Verifies the published schema's {@code x-names} and {@code title} against the contents of the
 * frameworks.
 */
class ReferenceOptionsTest {
  /** Keys without a form field: the service sets them, or they belong to examples. */
  private static final Set<String> TEXT_ONLY =
      Set.of("partnership", "version", "in force from", "changes", "examples", "weights");

  @Test
  void everyReferenceInAFrameworkIsOfferedAsAnOption() {
    Set<String> missing = new TreeSet<>();
    EditablePolicyFixtures.frameworks()
        .forEach(
            text -> {
              for (String at : text.layout().paths()) {
                PolicySectionActions.definitionName(at)
                    .filter(part -> text.layout().value(at).orElse("") instanceof Map<?, ?>)
                    .filter(part -> !part.equals("example") && !text.keys(at).isEmpty())
                    .filter(part -> !PolicySectionActions.of(text, at).what().isEmpty())
                    .ifPresent(part -> missing(text, at, part, missing));
              }
            });
    assertEquals(Set.of(), missing);
  }

  private static void missing(EditablePolicy text, String at, String part, Set<String> missing) {
    PolicySectionForm form = PolicySectionForm.of(text, at, part);
    List<FormField> asked = new ArrayList<>();
    now(form.blanks(), form.value(), asked);
    for (FormField blank : asked) {
      boolean chooses = blank.kind() == Kind.NAME || blank.kind() == Kind.NAMES;
      if (chooses && form.value().containsKey(blank.key()) && !blank.key().equals("tells")) {
        List<String> offered =
            text.lexicon().options(blank.names(), at, form.value()).stream()
                .map(PolicyFormOption::value)
                .toList();
        FieldValueMapper.toFormValues(blank, form.value().get(blank.key())).stream()
            .filter(
                reference ->
                    !reference.equals(FieldValueMapper.AS_IT_IS) && !offered.contains(reference))
            .filter(
                reference -> !reference.startsWith("next meeting of ")) // offered without "after"
            .forEach(
                reference ->
                    missing.add(part + ": " + blank.key() + " " + reference + " at " + at));
      }
    }
  }

  private static void now(List<FormField> blanks, Map<?, ?> value, List<FormField> asked) {
    for (FormField blank : blanks) {
      if (blank.kind() == Kind.WHICH) {
        PolicySectionForm.currentBranch(blank, value)
            .ifPresent(branch -> now(branch.blanks(), value, asked));
      } else {
        asked.add(blank);
      }
    }
  }

  @Test
  void everyKeyHasAFieldExceptThoseThatAreNamed() {
    Set<String> without = new TreeSet<>();
    for (String part :
        List.of(
            "framework",
            "body",
            "seat",
            "quorum",
            "way to decide",
            "chair",
            "post",
            "ladder",
            "review",
            "referral",
            "test",
            "step",
            "case duty",
            "option",
            "outcome",
            "limit",
            "question",
            "paper",
            "access",
            "standing duty",
            "meeting programme",
            "fact")) {
      textOnly(FormFieldFactory.of(part).all(), without);
    }
    without.removeAll(TEXT_ONLY);
    assertEquals(Set.of(), without);
  }

  private static void textOnly(List<FormField> blanks, Set<String> found) {
    for (FormField blank : blanks) {
      if (blank.kind() == Kind.TEXT_ONLY) {
        found.add(blank.key());
      }
      blank.branches().forEach(branch -> textOnly(branch.blanks(), found));
    }
  }
}
