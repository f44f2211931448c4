package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.parser.InformalInputNormaliser;
import org.candour.config.prose.InvalidSectionMask;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.tree.PolicyPath;
import org.junit.jupiter.api.Test;

class FieldValidatorTest {
  private static final EditablePolicy FENMOOR = EditablePolicyFixtures.of("fenmoor");
  private static final String FORUM = "bodies.learning-forum.quorum";

  @Test
  void anInvalidNumberIsRefusedAtItsField() {
    PolicySectionForm quorum = PolicySectionForm.of(FENMOOR, FORUM, "quorum");
    PolicyFormSubmission submission = sent(quorum, Map.of("at-least", List.of("banana")));
    assertEquals(
        List.of(
            new PolicyFieldError(
                "at-least", "Enter a whole number from 1 to 99, or a share such as half or 2/3")),
        quorum.validate(quorum.normalise(submission)));
  }

  /** A user who starts a quorum sees all missing and invalid fields at once. */
  @Test
  void allFieldErrorsAreReportedAtOnce() {
    PolicySectionForm first =
        PolicySectionForm.of(FENMOOR, "bodies.learning-forum.decides by", "way to decide");
    assertFalse(first.validate(sent(first, Map.of())).isEmpty());
    PolicySectionForm quorum = PolicySectionForm.of(FENMOOR, FORUM, "quorum");
    PolicyFormSubmission submission =
        sent(quorum, Map.of("at-least", List.of("banana"), "rule-says", List.of("")));
    assertEquals(
        List.of("rule-says", "at-least"),
        quorum.validate(quorum.normalise(submission)).stream()
            .map(PolicyFieldError::name)
            .toList());
  }

  @Test
  void howManyIsUnderstoodAsPeopleSayIt() {
    Map.of("3 people", "3", "At least four members", "4", "50%", "half", "two thirds", "2/3")
        .forEach(
            (typed, count) -> assertEquals(count, InformalInputNormaliser.normaliseCount(typed)));
  }

  @Test
  void anAmountIsUnderstoodWithItsUnit() {
    PolicySectionForm limit =
        PolicySectionForm.of(FENMOOR, "reviews.joint-review.steps.findings", "limit");
    String field = field(limit, "30");
    for (String typed : List.of("10", "ten", "10 working days", "Ten working days")) {
      assertEquals(
          FENMOOR.yaml().replace("within: 30 days", "within: 10 working days"),
          saved(limit, Map.of(field, List.of(typed), field + ".unit", List.of("working days"))));
    }
    PolicyFormSubmission submission = sent(limit, Map.of(field, List.of("soon")));
    assertEquals(
        List.of(
            new PolicyFieldError(
                field, "Enter a period such as 5 working days, 24 hours or 6 months")),
        limit.validate(limit.normalise(submission)));
  }

  /** For every field, a value that the form does not offer never reaches the policy. */
  @Test
  void everyKindOfFieldRejectsInvalidValues() {
    List<String> taken = new ArrayList<>();
    Set<String> fields = new HashSet<>();
    for (String at : FENMOOR.layout().paths()) {
      Optional<String> part =
          PolicySetting.containing(PolicyPath.of(at))
              .flatMap(setting -> KeySchema.at(PolicyPath.of(at)).part());
      if (part.isPresent() && FENMOOR.layout().value(at).orElse("") instanceof Map<?, ?>) {
        PolicySectionForm form = PolicySectionForm.of(FENMOOR, at, part.get());
        for (FormField field : form.fields()) {
          boolean offers =
              switch (field.kind()) {
                case YES_NO, WORD, WORDS, NAME, NAMES, AMOUNT -> true;
                default -> false;
              };
          if (offers
              && form.value().has(field.key())
              && fields.add(field.kind() + " " + field.binding().references())) {
            PolicyFormSubmission submission =
                sent(form, Map.of(field.name(), List.of("no such thing")));
            if (form.validate(form.normalise(submission)).stream()
                .noneMatch(policyFieldError -> policyFieldError.name().equals(field.name()))) {
              taken.add(at + ": " + field.name() + " " + field.kind());
            }
          }
        }
      }
    }
    assertTrue(fields.size() > 12, "fields: " + fields);
    assertEquals("", String.join("\n", taken));
  }

  /** A new partnership bases its first choices on documents that its policy does not list yet. */
  @Test
  void aRuleCanCiteADocumentAddedInTheSameForm() {
    PolicySectionForm quorum = PolicySectionForm.of(FENMOOR, FORUM, "quorum");
    Map<String, List<String>> own =
        Map.of(
            RuleForm.DOCUMENT, List.of(NewSourceDocument.OWN),
            RuleForm.SECTION, List.of("page 2"),
            NewSourceDocument.NAME, List.of("Terms of reference, 2026"));
    String changed = saved(quorum, own);
    EditablePolicy policy = EditablePolicy.of(changed).orElseThrow();
    assertEquals(
        Optional.of("Terms of reference, 2026"),
        policy.layout().value("documents.Terms of reference 2026"));
    assertEquals(
        Optional.of("Terms of reference 2026, page 2"), policy.layout().value(FORUM + ".cites"));
    assertEquals(List.of(), ParsedDraft.of(changed, UploadContext.unknown()).frameworkErrors());
    assertEquals(
        List.of(new PolicyFieldError(NewSourceDocument.NAME, "Enter the name of your document")),
        quorum.validate(sent(quorum, Map.of(RuleForm.DOCUMENT, List.of(NewSourceDocument.OWN)))));
  }

  /** The fallback that the engine uses for an invalid number must not be shown as a rule. */
  @Test
  void unreadableValuesAreNotDescribed() {
    String bent = new YamlEdit.Put(FORUM + ".at least", "banana").applyTo(FENMOOR.yaml());
    PlainPolicy policy = ParsedDraft.of(bent, UploadContext.unknown()).policy().orElseThrow();
    List<String> quorum = sentences(policy, FORUM);
    assertEquals(List.of(InvalidSectionMask.PLACEHOLDER), quorum);
    PlainPolicy sound =
        ParsedDraft.of(FENMOOR.yaml(), UploadContext.unknown()).policy().orElseThrow();
    assertFalse(sentences(sound, FORUM).contains(InvalidSectionMask.PLACEHOLDER));
    assertEquals(
        sentences(sound, "bodies.practice-panel.quorum"),
        sentences(policy, "bodies.practice-panel.quorum"));
  }

  private static List<String> sentences(PlainPolicy policy, String at) {
    return policy
        .clauses()
        .flatMap(clause -> clause.statements().stream())
        .filter(policyStatement -> policyStatement.at().equals(at))
        .map(PolicyStatement::message)
        .toList();
  }

  private static String field(PolicySectionForm form, String shows) {
    return form.currentValues().entrySet().stream()
        .filter(e -> e.getValue().equals(List.of(shows)))
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  private static PolicyFormSubmission sent(
      PolicySectionForm form, Map<String, List<String>> answers) {
    Map<String, List<String>> all = new HashMap<>(form.currentValues());
    all.putAll(answers);
    return name -> all.getOrDefault(name, List.of());
  }

  private static String saved(PolicySectionForm form, Map<String, List<String>> answers) {
    PolicyFormSubmission submission = form.normalise(sent(form, answers));
    assertEquals(List.of(), form.validate(submission));
    return YamlEdits.apply(form.policy().yaml(), form.edits(submission));
  }
}
