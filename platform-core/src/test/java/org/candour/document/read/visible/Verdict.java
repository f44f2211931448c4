package org.candour.document.read.visible;

import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.document.read.visible.Reading.Piece;
import org.candour.document.read.visible.Shown.Sight;

/** How the reading of a sample compares with the page. */
enum Verdict {
  READ_AS_SHOWN,
  RIGHTLY_LEFT_OUT,
  /** It is read differently, with a remark. */
  EXPLAINED,
  /** It is read as shown, yet has a remark. */
  REMARKED,
  /** It is plainly visible, but is left out with a remark. */
  WITHHELD,
  REVEALED,
  LOST,
  WRONG_SIGNS,
  WRONG_STRIKE,
  WRONG_LEVEL,
  WRONG_COLUMN;

  boolean isFault() {
    return compareTo(REVEALED) >= 0;
  }

  static Verdict of(Sample sample, Shown shown, Reading reading) {
    Optional<Piece> read = reading.holding(sample);
    if (shown.sight() == Sight.UNSEEN) {
      return read.isPresent() ? REVEALED : RIGHTLY_LEFT_OUT;
    }
    Verdict plain = read.map(piece -> compare(sample, shown, reading, piece)).orElse(LOST);
    if (reading.remarks().isEmpty()) {
      return plain;
    }
    return switch (plain) {
      case READ_AS_SHOWN -> REMARKED;
      case LOST -> shown.struck() || shown.sight() == Sight.DOUBTFUL ? RIGHTLY_LEFT_OUT : WITHHELD;
      default -> EXPLAINED;
    };
  }

  private static Verdict compare(Sample sample, Shown shown, Reading reading, Piece piece) {
    String signs =
        Pattern.quote(Reading.levelled(shown.text()))
            .replace(String.valueOf(Shown.SIGN), "\\E[^\\p{Alpha}\\p{Co}]\\Q");
    if (!Reading.levelled(reading.text())
        .matches(sample.wholeLine() ? signs : ".*" + signs + ".*")) {
      return WRONG_SIGNS;
    }
    if (shown.struck() != piece.struck()) {
      return WRONG_STRIKE;
    }
    if (!hasLevel(shown, piece.text())) {
      return WRONG_LEVEL;
    }
    return reading.pieces().stream()
            .anyMatch(
                name ->
                    !name.text().isEmpty()
                        && name.text().equals(shown.column())
                        && name.column() != piece.column())
        ? WRONG_COLUMN
        : READ_AS_SHOWN;
  }

  private static boolean hasLevel(Shown shown, String text) {
    // Every word has a 7.
    int level = text.matches("(?s).*[\\^⁷].*") ? 1 : text.matches("(?s).*[_₇].*") ? -1 : 0;
    if (Math.abs(shown.rise()) > 0.7) {
      return level == (int) Math.signum(shown.rise());
    }
    // A whole paragraph or cell can be raised, and then the page has no baseline to compare with.
    return level == 0 || shown.rise() != 0 || !text.startsWith(Sample.LEAD) || shown.reduced();
  }
}
