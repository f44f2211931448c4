package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.document.write.pdf.PrintSize;

/** The limits on one pack. They are checked when it is requested, so a refusal is immediate. */
final class PackLimits {
  static final int MAX_PARTS = 1_000;

  private PackLimits() {}

  /** The limit that these parts exceed, as a sentence for the user; empty if there is none. */
  static Optional<String> excess(List<PackedPart> parts) {
    if (parts.size() > MAX_PARTS) {
      return Optional.of(
          String.format(
              Locale.UK,
              "It has %,d papers and files, and the limit is %,d.",
              parts.size(),
              MAX_PARTS));
    }
    return PrintSize.of(parts.stream().flatMap(part -> part.passages().stream()).toList()).excess();
  }
}
