package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.edit.YamlEdit;

/**
 * The form for a single named text, such as a document, a shared name or the partnership's term for
 * something.
 *
 * @param at its path, or that of the collection it is being added to
 */
public record NamedTextForm(EditablePolicy text, String at, boolean adding)
    implements PolicyEditForm {
  /** The field for the text. */
  public static final String WORD = "word";

  /** The field for the key, where the user chooses it. */
  public static final String KEY = "key";

  private static final Set<String> USER_KEYED = Set.of("documents", "words");

  /** Returns whether the user supplies the key of a new entry. */
  public boolean asksForKey() {
    return adding && USER_KEYED.contains(at);
  }

  /** Returns the field label, derived from the document key. */
  public String label() {
    return adding ? "Name" : ReferenceOptions.humanise(EditablePolicy.lastSegment(at));
  }

  @Override
  public Map<String, List<String>> currentValues() {
    return text.layout().value(at).orElse("") instanceof String current && !adding
        ? Map.of(WORD, List.of(current))
        : Map.of();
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
    } else if (asksForKey() && text.keys(at).containsKey(submission.text(KEY))) {
      errors.add(new PolicyFieldError(KEY, "This already exists"));
    }
    return errors;
  }

  @Override
  public List<YamlEdit> edits(PolicyFormSubmission submission) {
    String word = submission.text(WORD);
    if (!adding) {
      return text.layout().value(at).equals(Optional.of(word))
          ? List.of()
          : List.of(
              text.layout().has(at)
                  ? new YamlEdit.Put(at, word)
                  : new YamlEdit.Add(
                      EditablePolicy.parentPath(at),
                      Optional.of(EditablePolicy.lastSegment(at)),
                      word));
    }
    String key =
        asksForKey()
            ? submission.text(KEY)
            : PolicyIdGenerator.of(word, IdNamespaces.taken(text, at));
    return List.of(
        text.layout().has(at)
            ? new YamlEdit.Add(at, Optional.of(key), word)
            : new YamlEdit.Add("", Optional.of(at), Map.of(key, word)));
  }

  private Optional<String> problem(String word) {
    String collection = adding ? at : EditablePolicy.parentPath(at);
    if (Set.of("tags", "outside").contains(collection)) {
      return NameValidator.problem(
          word,
          text.keys(collection).entrySet().stream()
              .filter(entry -> !at.equals(collection + "." + entry.getKey()))
              .map(ReferenceOptions::name)
              .toList());
    }
    return SectionFormValidator.isInvalidName(word)
        ? Optional.of(SectionFormValidator.NO_NAME)
        : NameValidator.sentenceProblem(word);
  }
}
