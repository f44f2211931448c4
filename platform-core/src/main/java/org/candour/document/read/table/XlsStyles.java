package org.candour.document.read.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.poi.hssf.record.CFRuleBase;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FontRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.PaletteRecord;
import org.apache.poi.hssf.record.RecordBase;
import org.apache.poi.hssf.record.UnknownRecord;
import org.apache.poi.hssf.record.common.UnicodeString;
import org.apache.poi.ss.usermodel.IndexedColors;
import org.candour.document.read.table.StoredCell.Run;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.Appearance.Position;

/** Resolves the fonts, fills, colours and number formats of an .xls workbook. */
final class XlsStyles {
  static final double TWIPS_PER_POINT = 20;
  private final List<ExtendedFormatRecord> styles = new ArrayList<>();
  private final List<FontRecord> fonts = new ArrayList<>();
  private final Map<Integer, String> codes = new HashMap<>();
  private final Map<Integer, CellFormat> resolved = new HashMap<>();
  private final Map<Integer, XlsExtendedColours> extended = new HashMap<>();
  private PaletteRecord palette = new PaletteRecord();

  void accept(RecordBase next) {
    if (next instanceof ExtendedFormatRecord found) {
      styles.add(found);
    } else if (next instanceof FontRecord found) {
      fonts.add(found);
    } else if (next instanceof FormatRecord found) {
      codes.put(found.getIndexCode(), found.getFormatString());
    } else if (next instanceof PaletteRecord found) {
      palette = found;
    } else if (next instanceof UnknownRecord found && found.getSid() == XlsExtendedColours.RECORD) {
      XlsExtendedColours colours = new XlsExtendedColours(found.serialize());
      extended.put(colours.style, colours);
    }
  }

  PaletteRecord palette() {
    return palette;
  }

  CellFormat cell(int index) {
    return index < 0 || index >= styles.size()
        ? CellFormat.NONE
        : resolved.computeIfAbsent(index, this::withExactColours);
  }

  /** Some programs draw only the palette's colours, so text must be legible in those too. */
  private CellFormat withExactColours(int index) {
    ExtendedFormatRecord style = styles.get(index);
    CellFormat nearest = resolve(style);
    Appearance look = nearest.appearance(Double.POSITIVE_INFINITY);
    XlsExtendedColours exact = extended.get(index);
    if (exact == null || !look.isLegible()) {
      return nearest;
    }
    return CellFormat.colours(
            exact.colour(XlsExtendedColours.INK, look.ink()),
            ExcelColours.pattern(
                style.getAdtlFillPattern(),
                exact.colour(XlsExtendedColours.FOREGROUND, colour(style.getFillForeground())),
                exact.colour(XlsExtendedColours.BACKGROUND, background(style.getFillBackground()))))
        .over(nearest)
        .with(CellFormat.Trait.NOT_UNDERSTOOD, exact.leavesDoubt(look));
  }

  private CellFormat resolve(ExtendedFormatRecord style) {
    return font(style.getFontIndex())
        .over(
            fill(style.getAdtlFillPattern(), style.getFillForeground(), style.getFillBackground()))
        .withCode(NumberFormatter.code(style.getFormatIndex(), codes))
        .with(CellFormat.Trait.SHRUNK_TO_FIT, style.getShrinkToFit())
        .with(CellFormat.Trait.WRAPPED, style.getWrapText());
  }

  private CellFormat fill(int pattern, int foreground, int background) {
    return CellFormat.colours(
        null, ExcelColours.pattern(pattern, colour(foreground), background(background)));
  }

  private int colour(int index) {
    return ExcelColours.indexed(index, palette);
  }

  private int background(int index) {
    return index == IndexedColors.AUTOMATIC.getIndex() ? Appearance.WHITE : colour(index);
  }

  private CellFormat font(int number) {
    int index = number > 4 ? number - 1 : number; // there is no font 4
    if (index < 0 || index >= fonts.size()) {
      return CellFormat.NONE.with(CellFormat.Trait.NOT_UNDERSTOOD, true);
    }
    FontRecord font = fonts.get(index);
    Position position =
        switch (font.getSuperSubScript()) {
          case FontRecord.SS_SUPER -> Position.SUPERSCRIPT;
          case FontRecord.SS_SUB -> Position.SUBSCRIPT;
          default -> Position.BASELINE;
        };
    return new CellFormat(
        colour(font.getColorPaletteIndex()),
        null,
        font.getFontHeight() / TWIPS_PER_POINT,
        font.isStruckout(),
        position,
        font.getFontName(),
        null,
        Set.of());
  }

  List<Run> runs(UnicodeString string) {
    String text = string.getString();
    List<Run> runs = new ArrayList<>();
    CellFormat format = CellFormat.NONE;
    int start = 0;
    for (int i = 0; i < string.getFormatRunCount(); i++) {
      int end = Math.max(start, Math.min(text.length(), string.getFormatRun(i).getCharacterPos()));
      runs.add(new Run(text.substring(start, end), format));
      format = font(string.getFormatRun(i).getFontIndex());
      start = end;
    }
    runs.add(new Run(text.substring(start), format));
    return List.copyOf(runs);
  }

  CellFormat ofRule(CFRuleBase rule) {
    CellFormat format = CellFormat.NONE;
    var font = rule.getFontFormatting();
    if (font != null) {
      format =
          new CellFormat(
              font.getFontColorIndex() < 0 ? null : colour(font.getFontColorIndex()),
              null,
              font.getFontHeight() > 0 ? font.getFontHeight() / TWIPS_PER_POINT : null,
              font.isFontCancellationModified() ? font.isStruckout() : null,
              null,
              null,
              null,
              Set.of());
    }
    var fill = rule.getPatternFormatting();
    if (fill != null && rule.isPatternStyleModified() && fill.getFillPattern() > 1) {
      return format.over(
          fill(
              fill.getFillPattern(), fill.getFillForegroundColor(), fill.getFillBackgroundColor()));
    }
    return fill != null && rule.isPatternBackgroundColorModified()
        ? format.over(CellFormat.colours(null, background(fill.getFillBackgroundColor())))
        : format;
  }
}
