package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.edit.YamlEdit;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * The form for a single named text, such as a document, a shared name or the partnership's term for
 * something.
 *
 * @param at its path, or that of the collection it is being added to
 */
public record NamedTextForm(EditablePolicy policy, PolicyPath at, boolean adding)
    implements PolicyEditForm {
  /** The field for the text. */
  public static final String WORD = "word";

  /** The field for the key, where the user chooses it. */
  public static final String KEY = "key";

  private static final Set<String> USER_KEYED = Set.of("documents", "words");

  /** Returns whether the user supplies the key of a new entry. */
  public boolean asksForKey() {
    return adding && USER_KEYED.contains(at.text());
  }

  /** Returns the field label, derived from the document key. */
  public String label() {
    return adding ? "Name" : SectionNames.humanise(at.key());
  }

  @Override
  public Map<String, List<String>> currentValues() {
    PolicyNode current = policy.at(at);
    return current.isText() && !adding ? Map.of(WORD, List.of(current.text())) : Map.of();
  }

  @Override
  public List<PolicyFieldError> validate(PolicyFormSubmission submission) {
    List<PolicyFieldError> errors = new ArrayList<>();
    if (submission.text(WORD).isEmpty()) {
      errors.add(new PolicyFieldError(WORD, "Enter some text"));
    } else if (!List.of(submission.text(WORD)).equals(currentValues().get(WORD))) {
      problem(submission.text(WORD))
          .ifPresent(message -> errors.add(new PolicyFieldError(WORD, message)));
    }
    if (asksForKey() && submission.text(KEY).isEmpty()) {
      errors.add(new PolicyFieldError(KEY, "Enter what it means"));
    } else if (asksForKey() && policy.at(at).has(submission.text(KEY))) {
      errors.add(new PolicyFieldError(KEY, "This already exists"));
    }
    return errors;
  }

  @Override
  public List<YamlEdit> edits(PolicyFormSubmission submission) {
    String word = submission.text(WORD);
    if (!adding) {
      return policy.at(at).is(word) ? List.of() : List.of(policy.layout().editToSet(at, word));
    }
    String key =
        asksForKey()
            ? submission.text(KEY)
            : PolicyIdGenerator.of(word, IdNamespaces.taken(policy, at));
    return List.of(
        policy.has(at)
            ? new YamlEdit.Add(at.text(), Optional.of(key), word)
            : new YamlEdit.Add("", Optional.of(at.text()), Map.of(key, word)));
  }

  @Override
  public List<FormField> controls() {
    FormField word = FormField.text(WORD, label());
    return asksForKey() ? List.of(FormField.text(KEY, "What does it mean?"), word) : List.of(word);
  }

  private Optional<String> problem(String word) {
    PolicyPath collection = adding ? at : at.parent();
    if (Set.of("tags", "outside").contains(collection.text())) {
      return NameValidator.problem(
          word,
          policy.at(collection).children().stream()
              .filter(sibling -> !sibling.path().equals(at))
              .map(SectionNames::label)
              .toList());
    }
    return SectionFormValidator.isInvalidName(word)
        ? Optional.of(SectionFormValidator.NO_NAME)
        : NameValidator.sentenceProblem(word);
  }
}
