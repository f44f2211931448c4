package org.candour.document.read.table;

import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Set;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.Appearance.Position;
import org.jspecify.annotations.Nullable;

/**
 * One layer of a cell's formatting. What is null comes from the layer beneath.
 *
 * @param code an Excel number format
 */
record CellFormat(
    @Nullable Integer ink,
    @Nullable Integer paper,
    @Nullable Double points,
    @Nullable Boolean struck,
    @Nullable Position position,
    @Nullable String font,
    @Nullable String code,
    Set<Trait> traits) {
  /** Black or white, whichever shows. Excel has no such colour: its automatic text is black. */
  static final int CONTRASTING = -1;

  static final CellFormat NONE = colours(null, null);

  /** What no higher layer can undo. */
  enum Trait {
    HIDDEN,
    SHRUNK_TO_FIT,
    WRAPPED,
    NOT_UNDERSTOOD
  }

  static CellFormat colours(@Nullable Integer ink, @Nullable Integer paper) {
    return new CellFormat(ink, paper, null, null, null, null, null, Set.of());
  }

  CellFormat withCode(@Nullable String other) {
    return new CellFormat(ink, paper, points, struck, position, font, other, traits);
  }

  CellFormat with(Trait trait, boolean present) {
    return present
        ? over(new CellFormat(null, null, null, null, null, null, null, Set.of(trait)))
        : this;
  }

  CellFormat over(CellFormat under) {
    if (equals(NONE)) {
      return under;
    }
    Set<Trait> both = EnumSet.noneOf(Trait.class);
    both.addAll(traits);
    both.addAll(under.traits);
    return new CellFormat(
        ink == null ? under.ink : ink,
        paper == null ? under.paper : paper,
        points == null ? under.points : points,
        struck == null ? under.struck : struck,
        position == null ? under.position : position,
        font == null ? under.font : font,
        code == null ? under.code : code,
        both);
  }

  /** Resolves the format, for a line that has this many points of width for each character. */
  Appearance appearance(double room) {
    int behind = paper == null ? Appearance.WHITE : paper;
    int colour = ink == null ? Appearance.BLACK : ink;
    double size = points == null ? Appearance.PLAIN.points() : points;
    return new Appearance(
        traits.contains(Trait.HIDDEN),
        colour == CONTRASTING ? Appearance.automaticInk(behind) : colour,
        behind,
        traits.contains(Trait.SHRUNK_TO_FIT) && !traits.contains(Trait.WRAPPED)
            ? Math.min(size, 2 * room)
            : size,
        struck != null && struck,
        position == null ? Position.BASELINE : position,
        font == null ? "" : font);
  }

  String fill() {
    return paper == null ? "" : "#" + HexFormat.of().withUpperCase().toHexDigits(paper, 6);
  }
}
