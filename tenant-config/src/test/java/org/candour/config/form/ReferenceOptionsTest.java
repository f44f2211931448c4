package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.config.form.FormField.Kind;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies the published schema's {@code x-names} against the contents of the frameworks. */
@Tag("sampled")
class ReferenceOptionsTest {

  @Test
  void everyReferenceInAFrameworkIsOfferedAsAnOption() {
    Set<String> missing = new TreeSet<>();
    EditablePolicyFixtures.frameworks()
        .forEach(
            policy -> {
              for (String at : policy.layout().paths()) {
                Optional.of(PolicyPath.of(at))
                    .filter(
                        path ->
                            PolicySetting.containing(path).isPresent() && policy.at(path).hasKeys())
                    .map(KeySchema::at)
                    .filter(schema -> schema.kind() == Kind.PART)
                    .flatMap(KeySchema::part)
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
}
