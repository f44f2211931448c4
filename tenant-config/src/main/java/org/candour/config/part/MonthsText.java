package org.candour.config.part;

import java.time.Month;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;

/** Parses a list of month names. */
public final class MonthsText {
  private MonthsText() {}

  /** Parses the months under an existing key. At least one is required. */
  public static Set<Month> of(Section section, String key, PartContext known) {
    Set<Month> months = EnumSet.noneOf(Month.class);
    for (Node.Text text : section.texts(key)) {
      months.add(WordSet.MONTHS.of(Optional.of(text), known.defects()));
    }
    if (section.items(key).isEmpty()) {
      section.missing(Kind.NO_PARTS, key);
    }
    return months.isEmpty() ? EnumSet.of(Month.JANUARY) : months;
  }
}
