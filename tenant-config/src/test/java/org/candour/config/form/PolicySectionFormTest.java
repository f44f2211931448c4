package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.config.FrameworkReader;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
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
    int[] parts = {0};
    EditablePolicyFixtures.frameworks()
        .forEach(
            policy -> {
              for (String at : policy.layout().paths()) {
                Optional<String> part = part(at);
                if (part.isPresent() && policy.layout().value(at).orElse("") instanceof Map<?, ?>) {
                  parts[0]++;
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
    System.out.println("parts with a form: " + parts[0]);
    assertEquals("", String.join("\n", changed.subList(0, Math.min(20, changed.size()))));
  }

  private static Optional<String> part(String at) {
    return Optional.of(KeySchema.at(PolicyPath.of(at)))
        .filter(keySchema -> keySchema.kind() == FormField.Kind.PART)
        .flatMap(KeySchema::part)
        .filter(part -> !part.equals("example"));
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
  void aTimeLimitIsANumberAndAUnit() {
    PolicySectionForm form =
        PolicySectionForm.of(
            FENMOOR, "reviews.joint-review.steps.findings", FormFieldFactory.LIMIT);
    String field =
        form.currentValues().entrySet().stream()
            .filter(e -> e.getValue().equals(List.of("30")))
            .findFirst()
            .orElseThrow()
            .getKey();
    assertEquals(
        FENMOOR.yaml().replace("within: 30 days", "within: 1 month"),
        saved(form, Map.of(field, List.of("1"), field + ".unit", List.of("months"))));
  }

  @Test
  void aNewQuestionHasAnIdAndARuleOfItsOwn() {
    PolicySectionForm form =
        PolicySectionForm.adding(
            FENMOOR, "reviews.joint-review.steps.family-told.asks", "question");
    Map<String, List<String>> answers = new HashMap<>();
    answers.put("name", List.of("How was the family told?"));
    answers.put("which-one-of", List.of("takes"));
    answers.put("else.takes", List.of("text"));
    answers.put("rule-says", List.of("Say how the family was told."));
    answers.put("rule-document", List.of("Compact"));
    answers.put("rule-level", List.of("refuse"));
    String changed = saved(form, answers);
    YamlLayout layout = YamlLayout.of(changed).orElseThrow();
    assertEquals(
        Optional.of("FM-H-08"),
        layout.value("reviews.joint-review.steps.family-told.asks.how-was-the-family-told.rule"));
    assertEquals(
        Optional.of("reviews.joint-review.steps.family-told.asks.how-was-the-family-told"),
        EditablePolicy.of(changed).orElseThrow().lastAddedPath(form.at().text(), FENMOOR),
        "to change it again");
  }

  /** The fields behind "More" are optional for every kind of new item. */
  @Test
  void aNewItemNeedsOnlyTheInitiallyVisibleFields() {
    Set<String> added = new TreeSet<>();
    Set<String> needed = new TreeSet<>();
    for (String at : FENMOOR.layout().paths()) {
      for (PolicySectionActions.Add add : PolicySectionActions.of(FENMOOR, at).adds()) {
        PolicySectionForm form =
            PolicySectionForm.adding(
                FENMOOR, add.at(), PolicySectionActions.definitionName(add.at()).orElseThrow());
        // a review type starts as a copy of another
        if (!form.part().equals("review") && added.add(form.part())) {
          Set<String> errors =
              form.validate(name -> List.of()).stream()
                  .map(PolicyFieldError::name)
                  .collect(Collectors.toSet());
          form.fields().stream()
              .filter(field -> !field.primary() && errors.contains(field.name()))
              .forEach(field -> needed.add(form.part() + ": " + field.label()));
        }
      }
    }
    assertTrue(added.contains("limit"), added::toString);
    assertEquals(Set.of(), needed);
  }

  @Test
  void policyMetadataHasItsOwnForm() {
    EditTarget target = EditTarget.of(FENMOOR, "to be reviewed by", "");
    PolicySectionForm form = PolicySectionForm.of(FENMOOR, target.at(), target.part());
    String changed = saved(form, Map.of("to-be-reviewed-by", List.of("2027-04-01")));
    assertTrue(changed.startsWith(FENMOOR.yaml()));
    assertTrue(changed.endsWith("\nto be reviewed by: 2027-04-01\n"), changed);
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
    List<FrameworkError> errors =
        new FrameworkReader().read(changed.getBytes(StandardCharsets.UTF_8)).frameworkErrors();
    assertTrue(
        errors.isEmpty(), () -> errors.stream().map(FrameworkError::describe).toList().toString());
    return changed;
  }
}
