package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.RuleDefaults;
import org.candour.config.form.RuleForm;
import org.candour.config.form.SharedRule;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Rule;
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
    List<FormField> inputs = new ArrayList<>(citationInputs());
    if (!usual.isEmpty()) {
      inputs.addAll(ruleInputs(usual));
    }
    return new InputGroup(
        "source",
        "Source",
        usual.isEmpty()
            ? "Any rule that you add here will cite this source. So will a deadline or meeting rule that you change."
            : "",
        List.of(),
        "",
        inputs);
  }

  List<FormField> citationInputs() {
    List<PolicyFormOption> documents = new ArrayList<>(policy.documents());
    documents.addAll(
        PolicyFormOption.listOf(NewSourceDocument.OWN, "A local decision or another document"));
    return List.of(
        FormField.select(RuleForm.DOCUMENT, "Where does this rule come from?", documents),
        FormField.text(RuleForm.SECTION, "Section (optional)"),
        FormField.text(NewSourceDocument.NAME, "Name of the decision or document"));
  }

  static FormField wordingInput() {
    return FormField.text(RuleForm.SAYS, "What does your document say? (optional)")
        .withHint("Leave this empty to use a sentence written from your answers.");
  }

  static List<FormField> ruleInputs(String usual) {
    return List.of(
        wordingInput(),
        FormField.select(RuleForm.LEVEL, "What happens if the rule is not followed?", LEVELS)
            .withHint(
                "The usual setting is: "
                    + Sentence.uncapitalise(BuilderForm.label(LEVELS, usual))
                    + "."));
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
    document.defineRule(section, message, citation(entries, document), level);
  }

  /** Returns whether the form has a source that a section's rule does not already cite. */
  boolean isAnother(Entries entries, PolicyNode section) {
    String cited = definition(section).text("cites");
    String key =
        new NewSourceDocument(policy, entries.submission())
            .withDocumentKey()
            .text(RuleForm.DOCUMENT);
    String part = entries.text(RuleForm.SECTION);
    return part.isEmpty() ? !cited.split(",", -1)[0].equals(key) : !cited.equals(key + ", " + part);
  }

  /**
   * Makes a changed setting cite the source on the form. A rule that is national or governs
   * anything else is left as it is, and the setting gets one of its own with the same standing.
   */
  void cite(Entries entries, PolicyDocument document, PolicyNode section, String message) {
    if (!isAnother(entries, section)) {
      return;
    }
    String id = section.text("rule");
    boolean national =
        policy
            .framework()
            .map(framework -> framework.rules().get(id))
            .filter(Rule::national)
            .isPresent();
    if (section.has("says") && !national && new SharedRule(policy, id).places().size() == 1) {
      section.remove("assumed").set("cites", citation(entries, document));
      return;
    }
    PolicyNode old = definition(section);
    defineRule(entries, document, section.remove("assumed"), message, old.text("level"));
    section.putAll(old.only(List.of("set aside by")));
    if (national) {
      List<String> marked = new ArrayList<>(document.root().texts(NationalRuleParser.RULES));
      marked.add(section.text("rule"));
      document.root().set(NationalRuleParser.RULES, marked);
    }
  }

  PolicyNode definition(PolicyNode section) {
    return policy
        .ruleDefinitionPath(section.text("rule"))
        .map(policy::at)
        .orElse(PolicyNode.MISSING);
  }

  /** Returns the citation on the form, adding its document to the policy if necessary. */
  private String citation(Entries entries, PolicyDocument document) {
    NewSourceDocument added = new NewSourceDocument(policy, entries.submission());
    added.validate().forEach(error -> entries.reject(error.name(), error.message()));
    entries.required(RuleForm.DOCUMENT, "Select the source document");
    String key = added.withDocumentKey().text(RuleForm.DOCUMENT);
    PolicyNode documents = document.root().open("documents");
    if (!documents.has(key)) {
      documents.set(key, entries.text(NewSourceDocument.NAME));
    }
    String part = entries.sentence(RuleForm.SECTION);
    return part.isEmpty() ? key : key + ", " + part;
  }
}
