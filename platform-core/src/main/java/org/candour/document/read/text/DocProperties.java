package org.candour.document.read.text;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.model.StyleDescription;
import org.apache.poi.hwpf.model.StyleSheet;
import org.candour.document.read.visible.Appearance.Position;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the styles and properties ("sprms", in [MS-DOC] 2.6) of a Word 97 to 2003 document. POI
 * drops those that it does not know, including the shading of cells.
 */
final class DocProperties {
  private static final int MAX_INHERITANCE = 20;
  private static final int LAST_HEADING_STYLE = 9;
  private static final int CHARACTER_STYLE = 0x4A30;
  private static final int TABLE_DEFINITION = 0xD608;
  private static final int[] PALETTE = {
    TextFormat.NONE,
    0x000000,
    0x0000FF,
    0x00FFFF,
    0x00FF00,
    0xFF00FF,
    0xFF0000,
    0xFFFF00,
    0xFFFFFF,
    0x000080,
    0x008080,
    0x008000,
    0x800080,
    0x800000,
    0x808000,
    0x808080,
    0xC0C0C0
  };

  /** The percentage of its background that each shading pattern covers. */
  private static final int[] PATTERNS = {
    0, 100, 5, 10, 20, 25, 30, 40, 50, 60, 70, 75, 80, 90, 33, 33, 33, 33, 33, 33, 33, 33, 33, 33,
    33, 33, 50, 50, 50, 50, 50, 50, 50, 50, 50, 2, 7, 12, 15, 17, 22, 27, 32, 35, 37, 42, 45, 47,
    52, 55, 57, 62, 65, 67, 72, 77, 82, 85, 87, 92, 95, 97, 97
  };

  private static final Set<Integer> HARMLESS =
      Stream.of(
              // characters: weight, case, underlines, relief, borders and kerning
              "0835 0836 0838 0839 083A 083B 2A3E 6877 0854 0858 2A34 6865 CA72 484B 2859",
              // languages, proofing and the fonts of other scripts
              "486D 486E 4873 4874 485F 4A41 0875 286F 4A50 4A51 4A5E 4A60 4A61 085A 085C 085D 0882 484E 0868",
              // who changed it and when, and the marks of fields, breaks and bullets
              "4804 6805 4807 4863 6864 4867 6815 6816 6817 CA57 CA89 CA62 2A83",
              "0802 0806 080A 0855 0856 0811 0818 2879 6887 4888 2A90 C81A 2A86",
              // paragraphs: alignment, indents, spacing, tabs and page breaks
              "4600 2403 2461 2405 2406 2407 240C C60D C615 840E 845D 4610 465F",
              "4455 4456 4457 4458 4459 245B 245C 246D 2470 2471 242A 2431 2640 2441",
              "2433 2434 2435 2436 2437 2438 4439 443A 2447 2448",
              // borders, frames that text flows around, and records of editing
              "6424 6425 6426 6427 6428 6629 C64E C64F C650 C651 C652 C653",
              "8418 8419 261B 2423 442C 842E 842F 2430 2462",
              "6467 6465 2443 C645 C63F C66F 2664 245A 646B 6646 C669 C66C",
              // tables: position, widths, margins and borders
              "5400 548A 9601 9602 3403 3404 3466 3644 3465 360D 940E 940F 9410 9411 941E 941F",
              "F614 3615 F617 F618 3619 F661 7621 7623 7629 D632 D633 D634 D635 F636 D639 D642",
              "D605 D613 D61A D61B D61C D61D D620 D62F D662 7469 7479 D667 3668",
              // table styles, whose effect Word also stores in each row
              "563A 740A 3488 3489 D670 D671 D672")
          .flatMap(codes -> Stream.of(codes.split(" ")))
          .map(code -> Integer.parseInt(code, 16))
          .collect(Collectors.toUnmodifiableSet());

  private record Sprm(int code, ByteBuffer operand) {
    int value() {
      return switch (operand.limit()) {
        case 0 -> 0;
        case 1 -> operand.get(0) & 0xFF;
        case 2, 3 -> operand.getShort(0);
        default -> operand.getInt(0);
      };
    }

    /** 0x80 means the same as the style, and 0x81 the opposite. */
    boolean toggle(boolean inherited) {
      return ((value() & 1) == 1) != (value() >= 0x80 && inherited);
    }
  }

  /** The properties of a paragraph, and of the row if it ends one. */
  static final class OfParagraph {
    final List<Story.CellFormat> cells = new ArrayList<>();
    int style;
    int depth;
    int list;
    int level;
    int shading = TextFormat.NONE;
    double rowHeight;
    final ParagraphLayout layout = new ParagraphLayout();
    boolean endsCell;
    boolean endsRow;
    boolean unknown;

    boolean isHeading() {
      return style > 0 && style <= LAST_HEADING_STYLE;
    }
  }

  /** The properties of a run of characters. */
  static final class OfRun {
    final TextFormat format = new TextFormat();
    boolean inserted;
    int dataOffset = -1;
    char symbol;
    String symbolFont = "";
  }

  private final HWPFDocument document;

  DocProperties(HWPFDocument document) {
    this.document = document;
  }

  OfParagraph paragraph(int style, byte[] own) {
    OfParagraph paragraph = new OfParagraph();
    paragraph.style = style;
    for (StyleDescription each : lineage(style)) {
      parse(each.getPAPX(), 2).forEach(sprm -> apply(sprm, paragraph));
    }
    parse(own, 2).forEach(sprm -> apply(sprm, paragraph));
    return paragraph;
  }

  OfRun run(int paragraphStyle, byte[] own) {
    List<Sprm> direct = parse(own, 0);
    List<StyleDescription> styles = lineage(paragraphStyle);
    direct.stream()
        .filter(sprm -> sprm.code() == CHARACTER_STYLE)
        .forEach(sprm -> styles.addAll(lineage(sprm.value())));
    OfRun run = new OfRun();
    styles.forEach(style -> apply(parse(style.getCHPX(), 0), run));
    apply(direct, run);
    return run;
  }

  private List<StyleDescription> lineage(int style) {
    StyleSheet sheet = document.getStyleSheet();
    List<StyleDescription> lineage = new ArrayList<>();
    for (int at = style;
        at >= 0
            && at < sheet.numStyles()
            && sheet.getStyleDescription(at) != null
            && lineage.size() < MAX_INHERITANCE;
        at = lineage.get(0).getBaseStyle()) {
      lineage.add(0, sheet.getStyleDescription(at));
    }
    return lineage;
  }

  private void apply(List<Sprm> sprms, OfRun run) {
    TextFormat format = run.format;
    TextFormat style = format.copy();
    for (Sprm sprm : sprms) {
      int value = sprm.value();
      switch (sprm.code()) {
        case CHARACTER_STYLE -> {}
        case 0x0800 -> format.deleted = sprm.toggle(false);
        case 0x0801 -> run.inserted = sprm.toggle(false);
        case 0x083C -> format.hidden = sprm.toggle(style.hidden);
        case 0x0837 -> format.struck = sprm.toggle(style.struck);
        case 0x2A53 -> format.doubleStruck = sprm.toggle(style.doubleStruck);
        case 0x2A42 -> format.ink = indexed(value);
        case 0x6870 -> format.ink = TextFormat.windowsColour(value);
        case 0x2A0C -> format.highlight = indexed(value);
        case 0x4866 -> format.shading = indexedShading(value);
        case 0xCA71 -> format.shading = shading(sprm.operand(), 0);
        case 0x4A43 -> format.points = value / 2.0;
        case 0x4852 -> format.widthPercent = value == 0 ? 100 : value;
        case 0x4845 -> format.rise = value / 2.0;
        case 0x2A48 ->
            format.position =
                switch (value) {
                  case 1 -> Position.SUPERSCRIPT;
                  case 2 -> Position.SUBSCRIPT;
                  default -> Position.BASELINE;
                };
        case 0x8840 -> format.unknown |= value / 20.0 <= TextFormat.CRAMPED;
        case 0x4A4F -> format.font = font(value);
        case 0x6A03 -> run.dataOffset = value;
        case 0x6A09 -> {
          run.symbolFont = font(value);
          run.symbol = (char) (value >>> 16);
        }
        default -> format.unknown |= !HARMLESS.contains(sprm.code());
      }
    }
  }

  private static void apply(Sprm sprm, OfParagraph paragraph) {
    int value = sprm.value();
    ByteBuffer operand = sprm.operand();
    List<Story.CellFormat> cells = paragraph.cells;
    switch (sprm.code()) {
      case 0x2416 -> paragraph.depth = Math.max(paragraph.depth, value);
      case 0x6649 -> paragraph.depth = value;
      case 0x664A -> paragraph.depth += value;
      case 0x244B -> paragraph.endsCell = value != 0;
      case 0x2417, 0x244C -> paragraph.endsRow = value != 0;
      case 0x460B -> paragraph.list = value;
      case 0x260A -> paragraph.level = value;
      case 0x442D -> paragraph.shading = indexedShading(value);
      case 0xC64D -> paragraph.shading = shading(operand, 0);
      // an exact line height, in twentieths of a point, that cuts the letters off
      case 0x6412 -> paragraph.unknown |= (short) value < 0 && (short) value > -80;
      case 0x560B, 0x5664 -> paragraph.unknown |= value != 0; // right to left
      case 0x9407 -> paragraph.rowHeight = value / 20.0;
      case 0x840F, 0x845E -> paragraph.layout.indent = value / 20.0;
      case 0x8411, 0x8460 -> paragraph.layout.firstLine = value / 20.0;
      case 0xA413 -> paragraph.layout.before = value / 20.0;
      case 0xA414 -> paragraph.layout.after = value / 20.0;
      case 0x841A -> paragraph.layout.frameWidth = value / 20.0;
      // the top bit makes it a least height
      case 0x442B -> paragraph.layout.frameHeight = Math.max(0, value / 20.0);
      case 0xD62C ->
          cells.stream()
              .limit((value >> 8) & 0xFF)
              .skip(value & 0xFF)
              .forEach(cell -> cell.lowered = operand.get(2) != 0);
      case TABLE_DEFINITION -> define(operand, cells);
      case 0xD609 -> {
        for (int i = 0; i < Math.min(cells.size(), operand.limit() / 2); i++) {
          cells.get(i).fill = indexedShading(operand.getShort(2 * i));
        }
      }
      case 0xD612 -> shade(operand, cells, 0);
      case 0xD616 -> shade(operand, cells, 22);
      case 0xD60C -> shade(operand, cells, 44);
      case 0xD660 ->
          cells.forEach(cell -> cell.fill = TextFormat.over(cell.fill, shading(operand, 0)));
      case 0xD62B -> {
        if ((value & 0xFF) < cells.size()) {
          cells.get(value & 0xFF).continued = value >> 8 == 1;
        }
      }
      default -> paragraph.unknown |= !HARMLESS.contains(sprm.code());
    }
  }

  /** Reads a count of cells, their edges, and twenty bytes about each. */
  private static void define(ByteBuffer row, List<Story.CellFormat> cells) {
    cells.clear();
    int count = row.get(0);
    for (int i = 0; i < count; i++) {
      Story.CellFormat cell = new Story.CellFormat();
      cell.left = row.getShort(1 + 2 * i);
      int flags = 3 + 2 * count + 20 * i;
      cell.continued = flags < row.limit() && (row.get(flags) & 0x60) == 0x20;
      cell.width = (row.getShort(3 + 2 * i) - cell.left) / 20.0;
      cell.lowered = flags + 1 < row.limit() && (row.getShort(flags) & 0x180) != 0;
      cells.add(cell);
    }
  }

  private static void shade(ByteBuffer shadings, List<Story.CellFormat> cells, int first) {
    for (int i = 0; first + i < cells.size() && i < shadings.limit() / 10; i++) {
      cells.get(first + i).fill = shading(shadings, 10 * i);
    }
  }

  private static int shading(ByteBuffer bytes, int at) {
    return patterned(
        TextFormat.windowsColour(bytes.getInt(at)),
        TextFormat.windowsColour(bytes.getInt(at + 4)),
        bytes.getChar(at + 8));
  }

  private static int indexedShading(int bits) {
    return patterned(indexed(bits & 31), indexed((bits >> 5) & 31), (bits >> 10) & 63);
  }

  private static int patterned(int front, int back, int pattern) {
    return pattern < PATTERNS.length
        ? TextFormat.blend(front, back, PATTERNS[pattern] / 100.0)
        : TextFormat.NONE;
  }

  private static int indexed(int colour) {
    return colour < PALETTE.length ? PALETTE[colour] : TextFormat.NONE;
  }

  private String font(int index) {
    return Objects.requireNonNullElse(document.getFontTable().getMainFont(index & 0xFFFF), "");
  }

  private static List<Sprm> parse(byte @Nullable [] stored, int start) {
    List<Sprm> sprms = new ArrayList<>();
    if (stored == null || stored.length < start) {
      return sprms;
    }
    ByteBuffer bytes = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).position(start);
    while (bytes.remaining() > 2) {
      int code = bytes.getChar();
      int size =
          switch (code >> 13) {
            case 0, 1 -> 1;
            case 3 -> 4;
            case 7 -> 3;
            case 6 -> code == TABLE_DEFINITION ? bytes.getChar() - 1 : bytes.get() & 0xFF;
            default -> 2;
          };
      int length = Math.min(size, bytes.remaining());
      if (code != 0) { // zeros are padding
        sprms.add(
            new Sprm(code, bytes.slice(bytes.position(), length).order(ByteOrder.LITTLE_ENDIAN)));
      }
      bytes.position(bytes.position() + length);
    }
    return sprms;
  }
}
