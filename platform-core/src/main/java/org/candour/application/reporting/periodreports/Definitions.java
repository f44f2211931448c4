package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.pdf.Passage;

/** Keeps a paper from explaining a measure more than once. */
final class Definitions {
  private final Set<Measure> explained = EnumSet.noneOf(Measure.class);

  /** Returns the passages without the definitions that it has already seen. */
  List<Passage> withoutRepeats(List<Passage> passages) {
    List<Passage> kept = new ArrayList<>();
    for (Passage passage : passages) {
      kept.add(passage instanceof Passage.Note note ? shorten(note) : passage);
    }
    kept.removeIf(new Passage.Note("")::equals);
    return kept;
  }

  private Passage shorten(Passage.Note note) {
    String text = note.text();
    for (Measure measure : Measure.values()) {
      if (text.contains(measure.definition()) && !explained.add(measure)) {
        text = text.replace(measure.definition(), "").replace("  ", " ");
      }
    }
    return new Passage.Note(text.strip());
  }
}
