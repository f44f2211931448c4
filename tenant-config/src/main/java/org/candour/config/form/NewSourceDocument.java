package org.candour.config.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.YamlEdit;
import org.candour.config.tree.PolicyNode;

/**
 * A source document that the policy does not list yet, entered on the form of a rule that cites it.
 * For a new partnership this is the only option.
 */
public record NewSourceDocument(EditablePolicy policy, PolicyFormSubmission sent) {
  /** The option value for entering a new document. */
  public static final String OWN = "our own document";

  public static final String NAME = "rule-own-name";
  public static final String LINK = "rule-own-link";

  private static final int MAX_KEY_LENGTH = 60;

  private boolean isSelected() {
    return sent.text(RuleForm.DOCUMENT).equals(OWN);
  }

  public List<PolicyFieldError> validate() {
    if (!isSelected()) {
      return List.of();
    }
    String name = sent.text(NAME);
    if (name.isEmpty() || SectionFormValidator.isInvalidName(name)) {
      return List.of(new PolicyFieldError(NAME, "Enter the name of your document"));
    }
    return sent.text(LINK).isEmpty() || sent.text(LINK).matches("https?://\\S+\\.\\S+")
        ? List.of()
        : List.of(
            new PolicyFieldError(LINK, "Enter a link such as https://www.example.org/policy.pdf"));
  }

  private String description() {
    return sent.text(NAME) + (sent.text(LINK).isEmpty() ? "" : ", " + sent.text(LINK));
  }

  /**
   * Returns the unique key that rules cite. It has no commas, because in a citation a comma
   * introduces a location in the document.
   */
  private String key() {
    String plain = sent.text(NAME).replaceAll("[^\\p{L}\\p{N}’'()-]+", " ").strip();
    String key = plain.substring(0, Math.min(MAX_KEY_LENGTH, plain.length())).strip();
    PolicyNode all = policy.at("documents");
    for (int i = 2; all.has(key) && !all.get(key).is(description()); i++) {
      key = key.replaceFirst("( \\d+)?$", " " + i);
    }
    return key;
  }

  /** Returns the submission with the new document's key as the selected document. */
  public PolicyFormSubmission withDocumentKey() {
    if (!isSelected()) {
      return sent;
    }
    String key = key();
    return name -> name.equals(RuleForm.DOCUMENT) ? List.of(key) : sent.all(name);
  }

  /** Returns the edits that add the document to the policy. */
  public List<YamlEdit> edits() {
    if (!isSelected() || policy.at("documents").has(key())) {
      return List.of();
    }
    return List.of(
        policy.layout().has("documents")
            ? new YamlEdit.Add("documents", Optional.of(key()), description())
            : new YamlEdit.Add("", Optional.of("documents"), Map.of(key(), description())));
  }
}
