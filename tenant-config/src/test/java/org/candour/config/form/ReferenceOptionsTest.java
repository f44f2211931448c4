package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.candour.config.form.FormField.Kind;
import org.candour.config.tree.PolicyNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies the published schema's {@code x-names} and {@code title} against the contents of the
 * frameworks.
 */
@Tag("sampled")
class ReferenceOptionsTest {
  /** Keys without a form field: the service sets them, or they belong to examples. */
  private static final Set<String> TEXT_ONLY =
      Set.of(
          "partnership", "version", "in force from", "changes", "examples", "weights", "same as");

  @Test
  void everyReferenceInAFrameworkIsOfferedAsAnOption() {
    Set<String> missing = new TreeSet<>();
    EditablePolicyFixtures.frameworks()
        .forEach(
            policy -> {
              for (String at : policy.layout().paths()) {
                PolicySectionActions.definitionName(at)
                    .filter(part -> policy.layout().value(at).orElse("") instanceof Map<?, ?>)
                    .filter(part -> !part.equals("example") && policy.at(at).hasKeys())
                    .filter(part -> !PolicySectionActions.of(policy, at).itemName().isEmpty())
                    .ifPresent(part -> missing(policy, at, part, missing));
              }
            });
    assertEquals(Set.of(), missing);
  }

  private static void missing(EditablePolicy policy, String at, String part, Set<String> missing) {
    PolicySectionForm form = PolicySectionForm.of(policy, at, part);
    List<FormField> asked = new ArrayList<>();
    now(form.fields(), form.value(), asked);
    for (FormField field : asked) {
      boolean chooses = field.kind() == Kind.NAME || field.kind() == Kind.NAMES;
      if (chooses && form.value().has(field.key()) && !field.key().equals("tells")) {
        List<String> offered =
            new FieldOptions(form).of(field).stream().map(PolicyFormOption::value).toList();
        FieldValueMapper.toFormValues(field, form.value().get(field.key())).stream()
            .filter(
                reference -> !reference.equals(FormField.AS_IT_IS) && !offered.contains(reference))
            .filter(
                reference -> !reference.startsWith("next meeting of ")) // offered without "after"
            .forEach(
                reference ->
                    missing.add(part + ": " + field.key() + " " + reference + " at " + at));
      }
    }
  }

  private static void now(List<FormField> fields, PolicyNode value, List<FormField> asked) {
    for (FormField field : fields) {
      if (field.kind() == Kind.WHICH) {
        PolicySectionForm.currentBranch(field, value)
            .ifPresent(branch -> now(branch.fields(), value, asked));
      } else {
        asked.add(field);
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

  private static void textOnly(List<FormField> fields, Set<String> found) {
    for (FormField field : fields) {
      if (field.kind() == Kind.TEXT_ONLY) {
        found.add(field.key());
      }
      field.branches().forEach(branch -> textOnly(branch.fields(), found));
    }
  }
}
