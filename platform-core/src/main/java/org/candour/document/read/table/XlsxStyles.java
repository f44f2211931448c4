package org.candour.document.read.table;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.poi.hssf.record.PaletteRecord;
import org.apache.poi.ss.usermodel.IndexedColors;
import org.apache.poi.util.XMLHelper;
import org.apache.poi.xssf.usermodel.XSSFBuiltinTableStyle;
import org.candour.document.read.table.CellFormat.Trait;
import org.candour.document.read.visible.Appearance;
import org.candour.document.read.visible.Appearance.Position;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.XMLReader;

/** Resolves the fonts, fills, colours and number formats of an .xlsx workbook. */
final class XlsxStyles {
  private static final String FONT_UNDERSTOOD = "color|sz|strike|vertAlign|name|rFont";
  private static final String FONT_HARMLESS =
      "b|i|u|family|charset|scheme|outline|shadow|condense|extend";
  private static final Pattern FONT = Pattern.compile(FONT_UNDERSTOOD + "|" + FONT_HARMLESS);
  private static final Pattern STYLE =
      Pattern.compile("font|fill|numFmt|alignment|border|protection");
  private static final List<String> THEME =
      List.of(
          "lt1 dk1 lt2 dk2 accent1 accent2 accent3 accent4 accent5 accent6 hlink folHlink"
              .split(" "));
  private static final int[] OFFICE_THEME = {
    0xFFFFFF, 0x000000, 0xE7E6E6, 0x44546A, 0x4472C4, 0xED7D31, 0xA5A5A5, 0xFFC000, 0x5B9BD5,
    0x70AD47, 0x0563C1, 0x954F72
  };
  private static final CellFormat PLAIN_FONT =
      new CellFormat(Appearance.BLACK, null, null, false, Position.BASELINE, null, null, Set.of());
  private static final CellFormat UNKNOWN = CellFormat.NONE.with(Trait.NOT_UNDERSTOOD, true);

  final PaletteRecord palette = new PaletteRecord();
  private final XmlElement styles;
  private final XmlElement scheme;
  private final List<CellFormat> cells = new ArrayList<>();
  private final List<CellFormat> differences;
  private final Map<String, Map<String, CellFormat>> tableStyles = new HashMap<>();

  XlsxStyles(XmlElement styles, XmlElement theme) {
    this.styles = styles;
    scheme = theme.child("themeElements").child("clrScheme");
    short index = 0;
    for (XmlElement entry : styles.child("colors").child("indexedColors").children()) {
      int rgb = hex(entry.get("rgb"), Appearance.BLACK);
      palette.setColor(index++, (byte) (rgb >> 16), (byte) (rgb >> 8), (byte) rgb);
    }
    Map<Integer, String> codes = new HashMap<>();
    styles
        .child("numFmts")
        .children()
        .forEach(code -> codes.put(code.integer("numFmtId", 0), code.get("formatCode")));
    List<CellFormat> fonts = entries("fonts").map(this::font).toList();
    List<CellFormat> fills = entries("fills").map(fill -> fill(fill, false)).toList();
    for (XmlElement style : entries("cellXfs").toList()) {
      XmlElement alignment = style.child("alignment");
      cells.add(
          at(fonts, style.integer("fontId", 0))
              .over(at(fills, style.integer("fillId", 0)))
              .withCode(NumberFormatter.code(style.integer("numFmtId", 0), codes))
              .with(Trait.SHRUNK_TO_FIT, alignment.flag("shrinkToFit", false))
              .with(Trait.WRAPPED, alignment.flag("wrapText", false))
              .with(Trait.NOT_UNDERSTOOD, hasOther(style, STYLE)));
    }
    differences = entries("dxfs").map(this::difference).toList();
  }

  private Stream<XmlElement> entries(String list) {
    return styles.child(list).children().stream()
        .map(
            entry ->
                entry.name().equals("AlternateContent")
                    ? entry.child("Fallback").firstChild()
                    : entry);
  }

  private static CellFormat at(List<CellFormat> formats, int index) {
    if (index >= 0 && index < formats.size()) {
      return formats.get(index);
    }
    return index == 0 ? CellFormat.NONE : UNKNOWN;
  }

  private static boolean hasOther(XmlElement parent, Pattern known) {
    return !parent.children().stream().map(XmlElement::name).allMatch(known.asMatchPredicate());
  }

  CellFormat cell(int index) {
    return at(cells, index);
  }

  CellFormat ofRule(XmlElement rule) {
    return rule.has("dxfId")
        ? at(differences, rule.integer("dxfId", 0))
        : difference(rule.child("dxf"));
  }

  private CellFormat difference(XmlElement dxf) {
    return fontChanges(dxf.child("font"))
        .over(fill(dxf.child("fill"), true))
        .withCode(dxf.child("numFmt").exists() ? dxf.child("numFmt").get("formatCode") : null)
        .with(Trait.NOT_UNDERSTOOD, hasOther(dxf, STYLE));
  }

  /** Reads the font of a style, or of a run, where it replaces the cell's. */
  CellFormat font(XmlElement font) {
    return font.exists() ? fontChanges(font).over(PLAIN_FONT) : CellFormat.NONE;
  }

  private CellFormat fontChanges(XmlElement font) {
    String name = font.child("name").get("val") + font.child("rFont").get("val");
    Position position =
        switch (font.child("vertAlign").get("val")) {
          case "superscript" -> Position.SUPERSCRIPT;
          case "subscript" -> Position.SUBSCRIPT;
          default -> null;
        };
    return new CellFormat(
            font.child("color").exists() ? colour(font.child("color"), Appearance.BLACK) : null,
            null,
            font.child("sz").has("val") ? font.child("sz").decimal("val", 0) : null,
            font.child("strike").exists() ? font.child("strike").flag("val", true) : null,
            position,
            name.isEmpty() ? null : name,
            null,
            Set.of())
        .with(Trait.NOT_UNDERSTOOD, hasOther(font, FONT));
  }

  /** A solid fill has its foreground colour in a cell's style, and its background in a rule. */
  private CellFormat fill(XmlElement fill, boolean inRule) {
    List<XmlElement> stops = fill.child("gradientFill").descendants("color").toList();
    if (!stops.isEmpty()) {
      return CellFormat.colours(
          null,
          ExcelColours.mix(
              colour(stops.get(0), Appearance.WHITE),
              colour(stops.get(stops.size() / 2), Appearance.WHITE),
              0.5));
    }
    XmlElement pattern = fill.child("patternFill");
    String type = pattern.get("patternType");
    int back = colour(pattern.child("bgColor"), Appearance.WHITE);
    if (inRule
        && (type.equals("none") || (type.matches("solid|") && pattern.child("bgColor").exists()))) {
      return CellFormat.colours(null, type.equals("none") ? Appearance.WHITE : back);
    }
    return CellFormat.colours(
        null,
        ExcelColours.pattern(
            ExcelColours.PATTERNS.indexOf(type),
            colour(pattern.child("fgColor"), Appearance.BLACK),
            back));
  }

  int colour(XmlElement colour, int automatic) {
    int themed = colour.integer("theme", -1);
    int base;
    if (themed >= 0 && themed < THEME.size()) {
      XmlElement entry = scheme.child(THEME.get(themed)).firstChild();
      base = hex(entry.get(entry.has("lastClr") ? "lastClr" : "val"), OFFICE_THEME[themed]);
    } else if (colour.has("rgb")) {
      base = hex(colour.get("rgb"), automatic);
    } else if (colour.has("indexed")
        && colour.integer("indexed", 0) != IndexedColors.AUTOMATIC.getIndex()) {
      base = ExcelColours.indexed(colour.integer("indexed", 0), palette);
    } else {
      return automatic;
    }
    return ExcelColours.tinted(base, colour.decimal("tint", 0));
  }

  private static int hex(String text, int otherwise) {
    return text.matches("\\p{XDigit}{6,8}")
        ? HexFormat.fromHexDigits(text) & Appearance.WHITE
        : otherwise;
  }

  Map<String, CellFormat> tableStyle(String name) {
    return name.isEmpty() ? Map.of() : tableStyles.computeIfAbsent(name, this::findTableStyle);
  }

  private Map<String, CellFormat> findTableStyle(String name) {
    for (XmlElement own : styles.child("tableStyles").children()) {
      if (own.get("name").equals(name)) {
        return parts(own, differences, 0);
      }
    }
    // POI's own model of these styles would build all 144, and knows no theme
    XmlElement.Builder presets =
        new XmlElement.Builder(style -> style.child("dxfs").exists() && !style.name().equals(name));
    try (InputStream xml =
        XSSFBuiltinTableStyle.class.getResourceAsStream("presetTableStyles.xml")) {
      XMLReader reader = XMLHelper.newXMLReader();
      reader.setContentHandler(presets);
      reader.parse(new InputSource(xml));
    } catch (IOException | SAXException | ParserConfigurationException e) {
      throw new IllegalStateException("The built-in table styles cannot be read", e);
    }
    XmlElement preset = presets.root().child(name);
    return parts(
        preset, preset.child("dxfs").children().stream().map(this::difference).toList(), 1);
  }

  private static Map<String, CellFormat> parts(
      XmlElement style, List<CellFormat> formats, int firstId) {
    return style
        .descendants("tableStyleElement")
        .filter(part -> part.has("dxfId"))
        .collect(
            Collectors.toMap(
                part -> part.get("type"),
                part ->
                    at(formats, part.integer("dxfId", 0) - firstId)
                        .with(Trait.NOT_UNDERSTOOD, part.integer("size", 1) != 1),
                CellFormat::over));
  }
}
