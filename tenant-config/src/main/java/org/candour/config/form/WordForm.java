package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.edit.Edit;

/**
 * The form for a single named text, such as a document, a shared name or the partnership's term for
 * something.
 *
 * @param at its path, or that of the collection it is being added to
 */
public record WordForm(Manuscript text, String at, boolean adding) implements Sheet {
  /** The field for the text. */
  public static final String WORD = "word";

  /** The field for the key, where the user chooses it. */
  public static final String KEY = "key";

  private static final Set<String> CALLED = Set.of("documents", "words");

  /** Returns whether the user supplies the key of a new entry. */
  public boolean called() {
    return adding && CALLED.contains(at);
  }

  /** Returns the field label, derived from the document key. */
  public String label() {
    return adding ? "Name" : Lexicon.start(Manuscript.last(at));
  }

  @Override
  public Map<String, List<String>> shown() {
    return text.layout().value(at).orElse("") instanceof String said && !adding
        ? Map.of(WORD, List.of(said))
        : Map.of();
  }

  @Override
  public List<Wrong> wrong(Sent sent) {
    List<Wrong> wrong = new ArrayList<>();
    if (sent.text(WORD).isEmpty()) {
      wrong.add(new Wrong(WORD, "Enter some words"));
    } else if (PartAnswers.isNoName(sent.text(WORD))) {
      wrong.add(new Wrong(WORD, PartAnswers.NO_NAME));
    }
    if (called() && sent.text(KEY).isEmpty()) {
      wrong.add(new Wrong(KEY, "Enter what it stands for"));
    } else if (called() && text.keys(at).containsKey(sent.text(KEY))) {
      wrong.add(new Wrong(KEY, "This is there already"));
    }
    return wrong;
  }

  @Override
  public List<Edit> edits(Sent sent) {
    String word = sent.text(WORD);
    if (!adding) {
      return text.layout().value(at).equals(Optional.of(word))
          ? List.of()
          : List.of(
              text.layout().has(at)
                  ? new Edit.Put(at, word)
                  : new Edit.Add(Manuscript.above(at), Optional.of(Manuscript.last(at)), word));
    }
    String key = called() ? sent.text(KEY) : NewIds.of(word, SharedIds.taken(text, at));
    return List.of(
        text.layout().has(at)
            ? new Edit.Add(at, Optional.of(key), word)
            : new Edit.Add("", Optional.of(at), Map.of(key, word)));
  }
}
