package org.candour.document.read.visible;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.DateUtil;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTCellAlignment;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTCol;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTColor;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTFont;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTPatternFill;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTRPrElt;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTRow;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.STConditionalFormattingOperator;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.STSheetState;

/**
 * A workbook that tries the schema's properties of fonts, fills, cells, rows, columns and sheets.
 */
final class SheetSamples {

  /** Where a property is set. */
  private enum Place {
    FONT,
    RUN,
    FILL,
    ALIGNMENT,
    NAMED_STYLE,
    FORMAT,
    NUMBER,
    CONDITION,
    CONDITIONAL_STYLE,
    ROW,
    COLUMN,
    SHEET,
    MERGED
  }

  private static final String MAIN =
      " xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";
  private static final String WHITE = "<color rgb='FFFFFFFF'/>";
  private static final int FIRST_CUSTOM_FORMAT = 164;

  final List<Sample> samples = new ArrayList<>();
  private final SchemaValues schema;
  private final OfficePackage file = new OfficePackage("xl");
  private final Map<String, List<String>> lists = new HashMap<>();
  private final StringBuilder rows = new StringBuilder();
  private final StringBuilder afterRows = new StringBuilder();
  private int row;

  SheetSamples(long seed) {
    schema = new SchemaValues("", new Random(seed));
    index("fills", "<fill><patternFill patternType='none'/></fill>");
    index("fills", "<fill><patternFill patternType='gray125'/></fill>");
    index("borders", "<border/>");
    index("cellStyleXfs", "<xf numFmtId='0' fontId='0' fillId='0' borderId='0'/>");
    index("cellStyles", "<cellStyle name='Normal' xfId='0' builtinId='0'/>");
    add(Map.of());
    fonts();
    fills();
    numberFormats();
    conditions();
    layout();
  }

  private void fonts() {
    Map<String, List<String>> ofFont = schema.children(CTFont.type);
    Map<String, List<String>> ofRun = schema.children(CTRPrElt.type);
    for (List<String> forms : ofFont.values()) {
      forms.forEach(form -> add(Map.of(Place.FONT, form)));
      add(Map.of(Place.FONT, forms.get(0), Place.NAMED_STYLE, "yes"));
    }
    ofRun.values().forEach(forms -> forms.forEach(form -> add(Map.of(Place.RUN, form))));
    for (int i = 0; i < 60; i++) {
      add(
          Map.of(
              Place.FONT,
              schema.one(schema.one(ofFont.values())),
              Place.RUN,
              schema.one(schema.one(ofRun.values()))));
    }
  }

  private void fills() {
    for (String colour : schema.attributes("color", CTColor.type)) {
      String fill = "<patternFill patternType='solid'><fgColor" + colour + "/></patternFill>";
      add(Map.of(Place.FILL, fill));
      add(Map.of(Place.FILL, fill, Place.FONT, WHITE, Place.NAMED_STYLE, "yes"));
      add(
          Map.of(
              Place.FILL,
              fill,
              schema.one(List.of(Place.FONT, Place.RUN)),
              "<color" + colour + "/>"));
    }
    for (String pattern : schema.attributes("patternFill", CTPatternFill.type)) {
      for (String behind : List.of("FF000000", "FFFFFFFF")) {
        add(
            Map.of(
                Place.FONT,
                "<color rgb='FF000000'/>",
                Place.FILL,
                "<patternFill"
                    + pattern
                    + "><fgColor rgb='FF000000'/><bgColor rgb='"
                    + behind
                    + "'/></patternFill>"));
      }
    }
    add(
        Map.of(
            Place.FONT,
            "<color theme='1'/>",
            Place.FILL,
            "<gradientFill><stop position='0'><color theme='1'/></stop><stop position='1'><color theme='1'/></stop></gradientFill>"));
  }

  private void numberFormats() {
    Stream.concat(
            Arrays.stream(BuiltinFormats.getAll()).filter(code -> !code.startsWith("reserved")),
            Stream.of(
                ";;;",
                "0;;",
                "[White]0",
                "0;[White]0",
                "0;0;0;[White]@",
                "[>9]\"high\";0",
                "0\" µg\"",
                "0,",
                "0;0;0;\"withheld\""))
        .forEach(
            code -> {
              add(Map.of(Place.FORMAT, code));
              add(Map.of(Place.FORMAT, code, Place.NUMBER, "46031.25"));
              if (!DateUtil.isADateFormat(-1, code)) {
                add(Map.of(Place.FORMAT, code, Place.NUMBER, "-12.75"));
              }
            });
  }

  private void conditions() {
    for (String style :
        List.of(
            tag("font", WHITE),
            tag("font", "<strike/>"),
            tag("font", "<b/>"),
            "<font><color rgb='FF000000'/></font><fill><patternFill><bgColor rgb='FF000000'/></patternFill></fill>")) {
      for (String formula : List.of("1=1", "1=2")) {
        add(
            Map.of(
                Place.CONDITIONAL_STYLE,
                style,
                Place.CONDITION,
                "type='expression'>" + tag("formula", formula)));
      }
    }
    for (String operator : schema.enumeration(STConditionalFormattingOperator.type)) {
      add(
          Map.of(
              Place.NUMBER,
              "5",
              Place.CONDITIONAL_STYLE,
              tag("font", WHITE),
              Place.CONDITION,
              "type='cellIs' operator='"
                  + operator
                  + "'>"
                  + tag("formula", "5").repeat(operator.endsWith("etween") ? 2 : 1)));
    }
  }

  private void layout() {
    schema
        .elements("alignment", CTCellAlignment.type)
        .forEach(form -> add(Map.of(Place.ALIGNMENT, form)));
    schema
        .attributes("row", CTRow.type, "r", "s", "customHeight")
        .forEach(form -> add(Map.of(Place.ROW, form + " customHeight='1'")));
    schema.attributes("col", CTCol.type, "min", "max", "style").stream()
        .limit(16)
        .forEach(form -> add(Map.of(Place.COLUMN, form)));
    schema.enumeration(STSheetState.type).forEach(state -> add(Map.of(Place.SHEET, state)));
    List.of("A1:B1", "B1:C1").forEach(range -> add(Map.of(Place.MERGED, range)));
  }

  private void add(Map<Place, String> at) {
    Sample sample =
        new Sample(
            samples.size(),
            new TreeMap<>(at).toString(),
            at.containsKey(Place.FORMAT) || at.containsKey(Place.NUMBER));
    samples.add(sample);
    row++;
    rows.append("<row r='" + row + "'>" + text("A", 0, tag("t", sample.label())) + "</row>");
    boolean ownSheet = Stream.of(Place.COLUMN, Place.SHEET, Place.MERGED).anyMatch(at::containsKey);
    if (ownSheet) {
      endSheet(Map.of());
    }
    row++;
    rows.append("<row r='" + row + "'" + at.getOrDefault(Place.ROW, "") + ">" + cell(sample, at));
    if (at.containsKey(Place.CONDITION)) {
      afterRows.append(
          "<conditionalFormatting sqref='B%d'><cfRule priority='%d' dxfId='%d' %s</cfRule></conditionalFormatting>"
              .formatted(
                  row,
                  row,
                  index("dxfs", tag("dxf", at.get(Place.CONDITIONAL_STYLE))),
                  at.get(Place.CONDITION)));
    }
    if (ownSheet) {
      // A neighbour stops the word from spilling out of a narrow column.
      rows.append(text("C", 0, tag("t", "."))).append("</row><row r='2'>");
      row++;
      Sample.COLUMNS.forEach(name -> rows.append(text(name, 0, tag("t", name))));
    }
    rows.append("</row>");
    if (ownSheet) {
      endSheet(at);
    }
  }

  private String cell(Sample sample, Map<Place, String> at) {
    if (at.containsKey(Place.NUMBER)) {
      return "<c r='B%d' s='%d'><v>%s</v></c>".formatted(row, style(at), at.get(Place.NUMBER));
    }
    String word = tag("t", sample.word());
    return text(
        "B",
        style(at),
        at.containsKey(Place.RUN)
            ? "<r><t xml:space='preserve'>"
                + Sample.LEAD
                + " </t></r>"
                + tag("r", tag("rPr", font(at.get(Place.RUN), "rFont")) + word)
            : word);
  }

  private String text(String column, int style, String content) {
    return "<c r='%s%d' s='%d' t='s'><v>%d</v></c>"
        .formatted(column, row, style, index("sst", tag("si", content)));
  }

  private static String font(String property, String nameElement) {
    return property
        + (property.startsWith("<sz") ? "" : "<sz val='10'/>")
        + (property.startsWith("<" + nameElement) ? "" : "<" + nameElement + " val='Arial'/>");
  }

  private int style(Map<Place, String> at) {
    int format = 0;
    if (at.containsKey(Place.FORMAT)) {
      format = FIRST_CUSTOM_FORMAT + index("codes", at.get(Place.FORMAT));
      index(
          "numFmts",
          "<numFmt numFmtId='%d' formatCode='%s'/>".formatted(format, at.get(Place.FORMAT)));
    }
    String start =
        "<xf numFmtId='%d' fontId='%d' fillId='%d' borderId='0'"
            .formatted(
                format,
                index("fonts", tag("font", font(at.getOrDefault(Place.FONT, ""), "name"))),
                at.containsKey(Place.FILL) ? index("fills", tag("fill", at.get(Place.FILL))) : 0);
    if (at.containsKey(Place.NAMED_STYLE)) {
      int named = index("cellStyleXfs", start + "/>");
      index("cellStyles", "<cellStyle name='Named%d' xfId='%d'/>".formatted(named, named));
      return index("cellXfs", start + " xfId='" + named + "'/>");
    }
    return index(
        "cellXfs",
        start
            + " xfId='0' applyNumberFormat='1' applyFont='1' applyFill='1' applyAlignment='1'>"
            + at.getOrDefault(Place.ALIGNMENT, "")
            + "</xf>");
  }

  private void endSheet(Map<Place, String> at) {
    int number = lists.getOrDefault("sheets", List.of()).size() + 1;
    index(
        "sheets",
        "<sheet name='Part %d' sheetId='%d' state='%s' r:id='sheet%d'/>"
            .formatted(number, number, at.getOrDefault(Place.SHEET, "visible"), number));
    String column = at.getOrDefault(Place.COLUMN, "");
    file.part(
        "sheet" + number,
        "spreadsheetml.worksheet",
        "<worksheet"
            + MAIN
            + "><cols><col min='2' max='2'"
            + column
            + (column.contains(" width") ? "" : " width='20'")
            + "/></cols>"
            + tag("sheetData", rows.toString())
            + (at.containsKey(Place.MERGED)
                ? tag("mergeCells", "<mergeCell ref='" + at.get(Place.MERGED) + "'/>")
                : "")
            + afterRows
            + "<pageSetup paperSize='11'/></worksheet>");
    rows.setLength(0);
    afterRows.setLength(0);
    row = 0;
  }

  /** Returns the item's position in one of the workbook's lists, adding it if it is new. */
  private int index(String list, String item) {
    List<String> items = lists.computeIfAbsent(list, name -> new ArrayList<>());
    if (!items.contains(item)) {
      items.add(item);
    }
    return items.indexOf(item);
  }

  private String written(String... names) {
    return Stream.of(names)
        .map(name -> tag(name, String.join("", lists.get(name))))
        .collect(Collectors.joining());
  }

  private static String tag(String name, String content) {
    return "<" + name + ">" + content + "</" + name + ">";
  }

  byte[] bytes() {
    String colours =
        Stream.of("dk1=000000", "lt1=FFFFFF", "dk2=44546A", "lt2=E7E6E6", "accent1=4472C4")
            .map(colour -> colour.replaceAll("(.+)=(.+)", "<$1><srgbClr val='$2'/></$1>"))
            .collect(Collectors.joining());
    return file.part(
            "theme",
            "theme",
            "<theme xmlns='http://schemas.openxmlformats.org/drawingml/2006/main'><themeElements><clrScheme name='Office'>"
                + colours
                + "</clrScheme></themeElements></theme>")
        .part(
            "sharedStrings",
            "spreadsheetml.sharedStrings",
            "<sst" + MAIN + ">" + String.join("", lists.get("sst")) + "</sst>")
        .part(
            "styles",
            "spreadsheetml.styles",
            "<styleSheet"
                + MAIN
                + ">"
                + written(
                    "numFmts",
                    "fonts",
                    "fills",
                    "borders",
                    "cellStyleXfs",
                    "cellXfs",
                    "cellStyles",
                    "dxfs")
                + "</styleSheet>")
        .withMainPart(
            "workbook",
            "spreadsheetml.sheet.main",
            "<workbook"
                + MAIN
                + " xmlns:r='"
                + OfficePackage.RELATIONSHIPS
                + "'>"
                + written("sheets")
                + "</workbook>");
  }
}
