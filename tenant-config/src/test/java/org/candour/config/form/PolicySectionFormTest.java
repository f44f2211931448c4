package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.PolicyFixtures;
import org.candour.config.edit.YamlEdits;
import org.candour.config.error.FrameworkError;
import org.candour.config.tree.PolicyPath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sampled")
class PolicySectionFormTest {
  private static final EditablePolicy FENMOOR = EditablePolicyFixtures.of("fenmoor");

  /** Opening the form of any section and pressing Save changes nothing. */
  @Test
  void savingAnUntouchedFormChangesNothing() {
    List<String> changed = new ArrayList<>();

    EditablePolicyFixtures.frameworks()
        .forEach(
            policy -> {
              for (String at : policy.layout().paths()) {
                Optional<String> part = part(at);
                if (part.isPresent() && policy.layout().value(at).orElse("") instanceof Map<?, ?>) {

                  PolicySectionForm form = PolicySectionForm.of(policy, at, part.get());
                  Map<String, List<String>> shown = form.currentValues();
                  PolicyFormSubmission submission = name -> shown.getOrDefault(name, List.of());
                  if (!form.edits(submission).isEmpty() || !form.validate(submission).isEmpty()) {
                    changed.add(
                        at + ": " + form.edits(submission) + " " + form.validate(submission));
                  }
                }
              }
            });

    assertEquals("", String.join("\n", changed.subList(0, Math.min(20, changed.size()))));
  }

  private static Optional<String> part(String at) {
    return Optional.of(KeySchema.at(PolicyPath.of(at)))
        .filter(keySchema -> keySchema.kind() == FormField.Kind.PART)
        .flatMap(KeySchema::part)
        .filter(part -> PolicySetting.containing(PolicyPath.of(at)).isPresent());
  }

  @Test
  void aQuorumTakesOneMoreOrganisation() {
    PolicySectionForm form =
        PolicySectionForm.of(FENMOOR, "bodies.case-committee.business.ending.quorum", "quorum");
    String changed =
        saved(form, Map.of("each-of", List.of("county", "police", "health", "schools")));
    assertEquals(
        FENMOOR
            .yaml()
            .replace(
                "each of: [county, police, health], online",
                "each of: [county, police, health, schools], online"),
        changed);
  }

  @Test
  void aRuleIsChangedWhereItIsStated() {
    PolicySectionForm form =
        PolicySectionForm.of(FENMOOR, "bodies.practice-panel.quorum", "quorum");
    assertEquals(1, form.rule().orElseThrow().others());
    assertEquals(
        FENMOOR.yaml().replace("Both members of a panel must be there.", "Both must be there."),
        saved(form, Map.of("rule-says", List.of("Both must be there."))));
  }

  private static String saved(PolicySectionForm form, Map<String, List<String>> answers) {
    Map<String, List<String>> all = new HashMap<>(form.currentValues());
    all.putAll(answers);
    PolicyFormSubmission submission = name -> all.getOrDefault(name, List.of());
    assertEquals(List.of(), form.validate(submission));
    String changed = YamlEdits.apply(form.policy().yaml(), form.edits(submission));
    List<FrameworkError> errors = PolicyFixtures.read(changed).frameworkErrors();
    assertTrue(
        errors.isEmpty(), () -> errors.stream().map(FrameworkError::describe).toList().toString());
    return changed;
  }
}
