package org.candour.document.read.text;

import java.awt.Color;
import java.util.Objects;
import org.apache.poi.sl.draw.DrawPaint;
import org.apache.poi.sl.usermodel.HighlightColorSupport;
import org.apache.poi.sl.usermodel.PaintStyle;
import org.apache.poi.sl.usermodel.Shape;
import org.apache.poi.sl.usermodel.Sheet;
import org.apache.poi.sl.usermodel.TextRun;
import org.apache.poi.sl.usermodel.TextShape;
import org.apache.poi.xslf.usermodel.XSLFTableCell;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.Appearance.Position;
import org.jspecify.annotations.Nullable;

/** Gives the text and fills of a slide their colours, with POI resolving themes and masters. */
final class SlideColours {
  private SlideColours() {}

  static int background(Sheet<?, ?> slide) {
    for (Sheet<?, ?> at = slide; at != null; at = at.getMasterSheet()) {
      int colour =
          at.getBackground() == null
              ? TextFormat.NONE
              : paint(at.getBackground().getFillStyle().getPaint(), TextFormat.NONE);
      if (colour != TextFormat.NONE) {
        return colour;
      }
    }
    return Appearance.WHITE;
  }

  /** Returns the colour of a filled shape or picture that lies on another colour. */
  static int fill(Shape<?, ?> shape, int behind) {
    if (shape instanceof XSLFTableCell cell) {
      return paint(cell.getFillPaint(), behind);
    }
    return shape instanceof TextShape<?, ?> box
        ? paint(box.getFillStyle().getPaint(), behind)
        : TextFormat.VARIED;
  }

  static Appearance appearance(TextRun run, int paper) {
    TextFormat format = new TextFormat();
    format.ink =
        run.getFontColor() instanceof PaintStyle.SolidPaint solid
            ? paint(solid, paper)
            : TextFormat.NONE;
    if (run instanceof HighlightColorSupport marked) {
      format.highlight = paint(marked.getHighlightColor(), TextFormat.NONE);
    }
    format.points = Objects.requireNonNullElse(run.getFontSize(), format.points);
    format.font = Objects.requireNonNullElse(run.getFontFamily(), "");
    format.struck = run.isStrikethrough();
    if (run.isSuperscript() || run.isSubscript()) {
      format.position = run.isSuperscript() ? Position.SUPERSCRIPT : Position.SUBSCRIPT;
    }
    return format.on(paper);
  }

  private static int paint(@Nullable PaintStyle paint, int behind) {
    if (!(paint instanceof PaintStyle.SolidPaint solid)) {
      return paint == null ? behind : TextFormat.VARIED;
    }
    Color colour = DrawPaint.applyColorTransform(solid.getSolidColor());
    return TextFormat.blend(colour.getRGB() & Appearance.WHITE, behind, colour.getAlpha() / 255.0);
  }
}
