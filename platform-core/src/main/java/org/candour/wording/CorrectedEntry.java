package org.candour.wording;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.criteria.Value;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Corrected;
import org.candour.time.When;

/**
 * An entry with later corrections applied.
 *
 * @param history the journal that contains it
 */
public record CorrectedEntry(Entry entry, List<Entry> history) {

  private List<Entry> corrections() {
    return history.stream()
        .filter(Entry::effective)
        .filter(e -> e.what() instanceof Corrected c && c.place() == entry.place())
        .toList();
  }

  private static Corrected in(Entry correction) {
    return (Corrected) correction.what();
  }

  /** Returns whether it has been withdrawn. */
  public boolean withdrawn() {
    return corrections().stream().anyMatch(e -> in(e).field().equals(Corrected.WITHDRAWN));
  }

  /** Returns its answers after corrections. */
  public Map<String, Value> answers() {
    Map<String, Value> answers = new HashMap<>(entry.what().answers());
    for (Entry correction : corrections()) {
      Corrected it = in(correction);
      if (answers.containsKey(it.field()) && it.answers().containsKey(it.field())) {
        answers.put(it.field(), it.answers().get(it.field()));
      }
    }
    return answers;
  }

  /** Returns its event time after corrections. */
  public When happened() {
    return corrections().stream()
        .map(e -> in(e).answers().get(Corrected.HAPPENED))
        .filter(v -> v != null && v.moment().isPresent())
        .map(v -> v.moment().orElseThrow())
        .reduce((first, second) -> second)
        .orElse(entry.stamp().happened());
  }

  /** Describes each correction. */
  List<String> words(Framework framework) {
    return corrections().stream().map(correction -> words(correction, framework)).toList();
  }

  private String words(Entry correction, Framework framework) {
    Corrected it = in(correction);
    String by = "by entry " + correction.place();
    return switch (it.field()) {
      case Corrected.WITHDRAWN -> "Withdrawn " + by + ".";
      case Corrected.HAPPENED ->
          "When it happened was corrected " + by + ": " + happened().words() + ".";
      default -> "“" + FrameworkNames.field(framework, it.field()) + "” was corrected " + by + ".";
    };
  }
}
