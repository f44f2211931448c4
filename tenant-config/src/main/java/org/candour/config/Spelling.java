package org.candour.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.defect.Place;
import org.candour.config.tree.Lines;
import org.candour.config.tree.Node;
import org.candour.config.tree.Tree;

/**
 * Normalises keys, ids, dates and enumerated values to the schema's spelling where only case,
 * spaces or dashes differ. This undoes Word's autocorrect, which capitalises each line and puts
 * long dashes between digits.
 */
final class Spelling {
  /**
   * The names in a document.
   *
   * @param given the declared names, in normalised spelling
   * @param said all scalar values in the document
   */
  private record Names(Set<String> given, Set<String> said) {
    /** Returns whether a key should lose the capital letter it has at the start of its line. */
    boolean means(String key, String small) {
      return said.contains(small) || !said.contains(key);
    }
  }

  private record Change(Place place, String was, String is) {}

  /** A lazy holder, initialised when the first document is read. */
  private static final class Published {
    private static final Spelling SCHEMA = new Spelling(WordForms.of(PublishedSchema.read()));
  }

  private final WordForms forms;

  private Spelling(WordForms forms) {
    this.forms = forms;
  }

  static Spelling published() {
    return Published.SCHEMA;
  }

  /** Returns the normalised text, or empty if nothing changes. */
  Optional<String> spelled(String text, Tree tree) {
    List<Change> changes = new ArrayList<>();
    Set<String> names = new HashSet<>();
    Set<String> said = new HashSet<>();
    gather(tree.root(), forms.root(), names, said);
    look(tree.root(), forms.root(), new Names(names, said), changes);
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    Lines lines = new Lines(text);
    StringBuilder all = new StringBuilder(text);
    changes.sort(
        Comparator.comparingInt((Change c) -> c.place().line())
            .thenComparingInt(c -> c.place().column())
            .reversed());
    boolean changed = false;
    for (Change change : changes) {
      int at = lines.offset(change.place());
      int from = text.startsWith(change.was(), at) ? at : at + 1; // skip an opening quotation mark
      if (text.startsWith(change.was(), from)) {
        all.replace(from, from + change.was().length(), change.is());
        changed = true;
      }
    }
    return changed ? Optional.of(all.toString()) : Optional.empty();
  }

  /** Collects the names declared in the document, in normalised spelling. */
  private void gather(Node node, WordForms.Form form, Set<String> names, Set<String> said) {
    if (node instanceof Node.Keys keys) {
      keys.entries()
          .forEach(
              (key, entry) -> {
                String spelled = form.key(key).orElse(key);
                if (form.ids()) {
                  names.add(spelled);
                }
                forms
                    .below(form, spelled)
                    .ifPresent(its -> gather(entry.value(), its, names, said));
              });
    } else if (node instanceof Node.Items items) {
      forms.item(form).ifPresent(its -> items.items().forEach(i -> gather(i, its, names, said)));
    } else if (node instanceof Node.Text text) {
      int comma = text.text().indexOf(',');
      said.add(comma < 0 ? text.text() : text.text().substring(0, comma));
    }
  }

  private void look(Node node, WordForms.Form form, Names names, List<Change> changes) {
    if (node instanceof Node.Keys keys) {
      keys.entries()
          .forEach(
              (key, entry) -> {
                String spelled = key(keys, key, form, names);
                if (!spelled.equals(key)) {
                  changes.add(new Change(entry.key(), key, spelled));
                }
                forms
                    .below(form, spelled)
                    .map(its -> form.keys().containsKey(spelled) ? its : its.within(form))
                    .ifPresent(its -> look(entry.value(), its, names, changes));
              });
    } else if (node instanceof Node.Items items) {
      forms
          .item(form)
          .map(its -> its.within(form))
          .ifPresent(its -> items.items().forEach(item -> look(item, its, names, changes)));
    } else if (node instanceof Node.Text text) {
      form.word(text.text())
          .or(
              () ->
                  form.refers()
                      ? WordForms.reference(text.text(), names.given())
                      : WordForms.dashed(text.text()))
          .ifPresent(is -> changes.add(new Change(text.place(), text.text(), is)));
    }
  }

  private static String key(Node.Keys keys, String key, WordForms.Form form, Names names) {
    boolean free = !form.keys().containsKey(key);
    return form.key(key)
        .or(
            () ->
                free && form.refers()
                    ? WordForms.reference(key, names.given())
                    : Optional.<String>empty())
        .or(() -> free ? WordForms.dashed(key) : Optional.empty())
        .or(
            () ->
                free && form.others().isPresent()
                    ? WordForms.withoutCapital(key).filter(is -> names.means(key, is))
                    : Optional.<String>empty())
        .filter(is -> keys.at(is).isEmpty())
        .orElse(key);
  }
}
