package org.candour.config;

import java.util.Optional;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;
import org.candour.config.defect.Unreadable;
import org.candour.config.saved.SavedText;
import org.candour.config.tree.Tree;
import org.candour.config.tree.Yaml;

/**
 * An uploaded document normalised to the framework language. This is the form that is stored, so
 * that a later editor sees exactly what was parsed.
 *
 * @param text the normalised text
 * @param tree its parsed tree
 */
public record CleanText(String text, Tree tree) {
  /** Limits on automatic quoting: the lines fixed, and the total characters re-parsed to do so. */
  private static final int MOST_LINES = 100;

  private static final long MOST_READ = 10_000_000;

  /**
   * Normalises a document, or returns empty and records the validation errors. Warnings report any
   * assumptions made.
   */
  public static Optional<CleanText> of(byte[] saved, Defects defects) {
    if (saved.length > Yaml.MOST_BYTES && SavedText.other(saved).isEmpty()) {
      defects.add(
          new Place("", 1, 1),
          Kind.TOO_LARGE,
          Integer.toString(saved.length),
          Integer.toString(Yaml.MOST_BYTES));
      return Optional.empty();
    }
    return SavedText.of(saved, defects).flatMap(text -> read(text, defects));
  }

  private static Optional<CleanText> read(String saved, Defects defects) {
    String text = saved;
    for (int times = 1; ; times++) {
      Defects found = new Defects();
      Optional<Tree> tree = Yaml.tree(text, found);
      String now = text;
      if (!found.none() && SavedText.isFlat(now, defects)) {
        return Optional.empty();
      }
      Optional<String> better =
          times > MOST_LINES || (long) times * text.length() > MOST_READ
              ? Optional.empty()
              : tree.map(t -> Spelling.published().spelled(now, t))
                  .orElseGet(() -> mended(now, found, defects));
      if (better.isEmpty()) {
        defects.addAll(found);
        return tree.map(t -> new CleanText(now, t));
      }
      text = better.get();
    }
  }

  /** Fixes syntax errors where the intention is unambiguous. */
  private static Optional<String> mended(String text, Defects found, Defects defects) {
    Optional<String> whole = SavedText.whole(text, defects);
    return whole.isPresent() ? whole : quoted(text, found, defects);
  }

  /** Adds a missing space after a colon, or quotes around a value containing one. */
  private static Optional<String> quoted(String text, Defects found, Defects defects) {
    if (found.all().stream().anyMatch(defect -> defect.is(Unreadable.NO_BLANK))) {
      return SavedText.spaced(text);
    }
    return found.all().stream()
        .filter(defect -> defect.is(Unreadable.TWO_COLONS))
        .findFirst()
        .map(Defect::place)
        .flatMap(place -> SavedText.quoted(text, place.line(), defects));
  }
}
