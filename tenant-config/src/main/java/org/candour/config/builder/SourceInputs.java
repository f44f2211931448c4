package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.RuleDefaults;
import org.candour.config.form.RuleForm;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/** The last part of a builder form: the source that new rules cite. Every field has a default. */
record SourceInputs(EditablePolicy policy) {
  private static final List<PolicyFormOption> LEVELS =
      PolicyFormOption.withFirst("", "Use the usual setting", RuleDefaults.LEVELS);

  /**
   * Returns the controls.
   *
   * @param usual what normally happens if a new item's rule is not followed; empty if the form adds
   *     no main rule, and so does not ask for its wording
   */
  InputGroup group(String usual) {
    List<FormField> inputs = new ArrayList<>();
    if (!usual.isEmpty()) {
      inputs.add(
          FormField.text(RuleForm.SAYS, "What does your document say? (optional)")
              .withHint("Leave this empty to use a sentence written from your answers."));
    }
    List<PolicyFormOption> documents = new ArrayList<>(policy.documents());
    documents.addAll(
        PolicyFormOption.listOf(NewSourceDocument.OWN, "A local decision or another document"));
    inputs.add(FormField.select(RuleForm.DOCUMENT, "Which document?", documents));
    inputs.add(FormField.text(NewSourceDocument.NAME, "Name of the decision or document"));
    inputs.add(FormField.text(RuleForm.SECTION, "Which section? (optional)"));
    if (!usual.isEmpty()) {
      inputs.add(
          FormField.select(RuleForm.LEVEL, "What happens if the rule is not followed?", LEVELS)
              .withHint(
                  "The usual setting is: "
                      + Sentence.uncapitalise(BuilderForm.label(LEVELS, usual))
                      + "."));
    }
    return new InputGroup(
        "source",
        "Source",
        usual.isEmpty() ? "Any rule that you add here will cite this document." : "",
        List.of(),
        "",
        inputs);
  }

  /** Defines a new item's main rule, with the user's wording and enforcement if they gave any. */
  void defineMainRule(
      Entries entries, PolicyDocument document, PolicyNode section, String proposed, String usual) {
    String message = entries.sentence(RuleForm.SAYS);
    String level = entries.text(RuleForm.LEVEL);
    defineRule(
        entries,
        document,
        section,
        message.isEmpty() ? proposed : message,
        level.isEmpty() ? usual : level);
  }

  void defineRule(
      Entries entries, PolicyDocument document, PolicyNode section, String message, String level) {
    NewSourceDocument added = new NewSourceDocument(policy, entries.submission());
    added.validate().forEach(error -> entries.reject(error.name(), error.message()));
    entries.required(RuleForm.DOCUMENT, "Select the source document");
    String key = added.withDocumentKey().text(RuleForm.DOCUMENT);
    PolicyNode documents = document.root().open("documents");
    if (!documents.has(key)) {
      documents.set(key, entries.text(NewSourceDocument.NAME));
    }
    String part = entries.sentence(RuleForm.SECTION);
    document.defineRule(section, message, part.isEmpty() ? key : key + ", " + part, level);
  }
}
