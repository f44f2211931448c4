package org.candour.document.read.visible;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTPPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTR;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTblPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTcPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTrPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STNumberFormat;

/** A Word file that tries the schema's properties of runs, paragraphs, cells, rows and tables. */
final class WordSamples {

  /** Where a property is set. Those from TABLE_STYLE_RUN onwards need a table. */
  private enum Place {
    RUN,
    CHARACTER_STYLE,
    PARAGRAPH_STYLE_RUN,
    PARENT_STYLE_RUN,
    PARAGRAPH_MARK,
    PARAGRAPH,
    PARAGRAPH_STYLE,
    TABLE_STYLE_RUN,
    TABLE_STYLE_CELL,
    TABLE_STYLE_PART,
    CELL,
    CELL_BEFORE,
    ROW,
    TABLE
  }

  private static final String W =
      " xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main'";
  private static final List<Place> OF_RUNS =
      List.of(
          Place.RUN,
          Place.CHARACTER_STYLE,
          Place.PARAGRAPH_STYLE_RUN,
          Place.PARENT_STYLE_RUN,
          Place.TABLE_STYLE_RUN);
  private static final List<Place> OF_SHADING =
      List.of(
          Place.RUN,
          Place.CHARACTER_STYLE,
          Place.PARAGRAPH,
          Place.PARAGRAPH_STYLE,
          Place.CELL,
          Place.TABLE_STYLE_CELL,
          Place.TABLE);

  final List<Sample> samples = new ArrayList<>();
  private final StringBuilder body = new StringBuilder();
  private final StringBuilder styles = new StringBuilder();
  private final StringBuilder lists = new StringBuilder();
  private final SchemaValues schema;
  private final Map<String, List<String>> ofRun;
  private String background = "";
  private String defaults = "";

  WordSamples(long seed) {
    schema = new SchemaValues("w:", new Random(seed));
    ofRun = schema.children(CTRPr.type, "rStyle");
  }

  WordSamples everyProperty() {
    add(Map.of());
    each(Place.RUN, ofRun, 80);
    OF_RUNS.stream().skip(1).forEach(place -> each(place, ofRun, 2));
    each(Place.PARAGRAPH_MARK, ofRun, 1);
    Map<String, List<String>> ofParagraph = schema.children(CTPPr.type, "pStyle", "rPr", "sectPr");
    each(Place.PARAGRAPH, ofParagraph, 12);
    each(Place.PARAGRAPH_STYLE, ofParagraph, 1);
    each(Place.CELL, schema.children(CTTcPr.type), 4);
    each(Place.CELL_BEFORE, schema.children(CTTcPr.type), 2);
    each(Place.ROW, schema.children(CTTrPr.type), 3);
    each(Place.TABLE, schema.children(CTTblPr.type, "tblStyle"), 1);
    pairs();
    content();
    listNumbers();
    return this;
  }

  /** These settings apply to a whole file. */
  WordSamples onPage(String colour, String defaultInk) {
    background = "<w:background w:color='" + colour + "'/>";
    defaults = ink(defaultInk);
    add(Map.of());
    ofRun.get("color").forEach(ink -> add(Map.of(Place.RUN, ink)));
    for (String fill : List.of("000000", "FFFFFF")) {
      add(Map.of(Place.PARAGRAPH, shading(fill)));
    }
    return this;
  }

  /** Tries each property's first form, and a seeded choice of the others. */
  private void each(Place place, Map<String, List<String>> properties, int most) {
    for (List<String> forms : properties.values()) {
      add(Map.of(place, forms.get(0)));
      schema
          .some(forms.subList(1, forms.size()), most - 1)
          .forEach(form -> add(Map.of(place, form)));
    }
  }

  private void pairs() {
    for (List<String> forms : ofRun.values()) {
      for (String nearer : forms.subList(0, Math.min(2, forms.size()))) {
        pair(Place.RUN, nearer, Place.CHARACTER_STYLE, forms.get(0));
        pair(Place.CHARACTER_STYLE, nearer, Place.PARAGRAPH_STYLE_RUN, forms.get(0));
      }
    }
    for (Place behind : OF_SHADING) {
      for (String colour : List.of("000000", "FFFFFF", "auto", "1F3864")) {
        pair(Place.RUN, ink(colour), behind, shading("000000"));
        pair(schema.one(OF_RUNS), ink(colour), behind, shading("1F3864"));
        pair(Place.RUN, ink(colour), behind, schema.one(ofRun.get("shd")));
      }
    }
    for (String highlight : ofRun.get("highlight")) {
      pair(
          Place.RUN,
          schema.one(ofRun.get("color")) + highlight,
          Place.PARAGRAPH,
          shading("000000"));
    }
    for (String part :
        List.of(
            "firstRow",
            "lastRow",
            "firstCol",
            "lastCol",
            "band1Vert",
            "band2Vert",
            "band1Horz",
            "band2Horz",
            "nwCell")) {
      for (String look : List.of("01E0", "0000")) {
        add(
            Map.of(
                Place.RUN,
                ink("FFFFFF"),
                Place.TABLE,
                "<w:tblLook w:val='" + look + "'/>",
                Place.TABLE_STYLE_PART,
                "<w:tblStylePr w:type='"
                    + part
                    + "'>"
                    + tag("tcPr", shading("000000"))
                    + "</w:tblStylePr>"));
      }
    }
    for (String rule : List.of("exact", "atLeast")) {
      add(Map.of(Place.ROW, "<w:trHeight w:hRule='" + rule + "' w:val='20'/>"));
      add(Map.of(Place.PARAGRAPH, "<w:spacing w:line='20' w:lineRule='" + rule + "'/>"));
    }
    for (int i = 0; i < 60; i++) {
      List<List<String>> two = schema.some(ofRun.values(), 2);
      pair(schema.one(OF_RUNS), schema.one(two.get(0)), Place.RUN, schema.one(two.get(1)));
    }
  }

  private void pair(Place first, String one, Place second, String other) {
    add(first == second ? Map.of(first, one + other) : Map.of(first, one, second, other));
  }

  /** Tries what a run can hold, except references to other parts, and what can hold a run. */
  private void content() {
    for (List<String> forms :
        schema
            .children(
                CTR.type,
                "rPr",
                "fldChar",
                "contentPart",
                "footnoteReference",
                "endnoteReference",
                "commentReference",
                "object",
                "pict",
                "drawing",
                "ruby")
            .values()) {
      for (String form : schema.some(forms, 6)) {
        Sample sample = next("CONTENT=" + form, true);
        body.append(tag("p", run("", sample.word()) + tag("r", form) + run("", "g")));
      }
    }
    Map<String, List<String>> holders = schema.children(CTP.type);
    for (String name :
        List.of("customXml", "smartTag", "dir", "bdo", "ins", "moveTo", "fldSimple", "hyperlink")) {
      String form = holders.get(name).get(0);
      Sample sample = next("INSIDE=" + form, false);
      body.append(tag("p", form.replace("/>", ">") + run("", sample.word()) + "</w:" + name + ">"));
    }
  }

  private void listNumbers() {
    StringBuilder uses = new StringBuilder();
    for (String format : schema.enumeration(STNumberFormat.type)) {
      Sample sample = next("LIST=" + format, true);
      String mark = format.equals("bullet") ? "•" : "%1)";
      lists.append(
          "<w:abstractNum w:abstractNumId='%d'><w:lvl w:ilvl='0'><w:start w:val='4'/><w:numFmt w:val='%s'/><w:lvlText w:val='%s'/></w:lvl></w:abstractNum>"
              .formatted(sample.number(), format, mark));
      uses.append(
          "<w:num w:numId='%1$d'><w:abstractNumId w:val='%1$d'/></w:num>"
              .formatted(sample.number()));
      body.append(
          tag(
              "p",
              tag(
                      "pPr",
                      tag("numPr", "<w:ilvl w:val='0'/><w:numId w:val='" + sample.number() + "'/>"))
                  + run("", sample.word())));
    }
    lists.append(uses);
  }

  private Sample next(String formatting, boolean wholeLine) {
    Sample sample =
        new Sample(
            samples.size(), (background + defaults + formatting).replace("w:", ""), wholeLine);
    samples.add(sample);
    body.append(tag("p", run(ink("808080"), sample.label())));
    return sample;
  }

  private void add(Map<Place, String> given) {
    Map<Place, String> at = new TreeMap<>(given);
    Sample sample = next(at.toString(), false);
    Arrays.stream(Place.values()).forEach(place -> at.putIfAbsent(place, ""));
    String parent = style("paragraph", "basedOn", tag("rPr", at.get(Place.PARENT_STYLE_RUN)));
    String paragraphStyle =
        style(
            "paragraph",
            "pStyle",
            parent
                + tag("pPr", at.get(Place.PARAGRAPH_STYLE))
                + tag("rPr", at.get(Place.PARAGRAPH_STYLE_RUN)));
    String characterStyle = style("character", "rStyle", tag("rPr", at.get(Place.CHARACTER_STYLE)));
    String paragraph =
        tag(
            "p",
            tag(
                    "pPr",
                    paragraphStyle
                        + at.get(Place.PARAGRAPH)
                        + tag("rPr", at.get(Place.PARAGRAPH_MARK)))
                + run("", Sample.LEAD + " ")
                + run(characterStyle + at.get(Place.RUN), sample.word()));
    boolean inTable =
        given.keySet().stream().anyMatch(place -> place.compareTo(Place.TABLE_STYLE_RUN) >= 0);
    // A hidden paragraph mark would join the next label to this line.
    body.append(inTable ? table(at, paragraph) : paragraph + "<w:p/>");
  }

  private String table(Map<Place, String> at, String paragraph) {
    String style =
        style(
            "table",
            "tblStyle",
            tag("rPr", at.get(Place.TABLE_STYLE_RUN))
                + tag("tcPr", at.get(Place.TABLE_STYLE_CELL))
                + at.get(Place.TABLE_STYLE_PART));
    return tag(
        "tbl",
        tag("tblPr", style + at.get(Place.TABLE) + "<w:tblLayout w:type='fixed'/>")
            + tag("tblGrid", "<w:gridCol w:w='1500'/>".repeat(3))
            + tag(
                "tr",
                tag("trPr", at.get(Place.ROW))
                    + cell(at.get(Place.CELL_BEFORE), "<w:p/>")
                    + cell(at.get(Place.CELL), paragraph))
            + tag(
                "tr",
                Sample.COLUMNS.stream()
                    .map(name -> cell("", tag("p", run("", name))))
                    .collect(Collectors.joining())));
  }

  private static String cell(String properties, String content) {
    int twips = properties.contains("gridSpan w:val='2'") ? 3000 : 1500;
    String width = properties.contains("tcW") ? "" : "<w:tcW w:type='dxa' w:w='" + twips + "'/>";
    return tag("tc", tag("tcPr", width + properties) + content);
  }

  /** Defines a style, unless it would be empty, and returns the element that refers to it. */
  private String style(String type, String reference, String content) {
    if (content.isEmpty()) {
      return "";
    }
    String id = reference + samples.size();
    styles.append(
        "<w:style w:type='%s' w:customStyle='1' w:styleId='%s'><w:name w:val='%s'/>%s</w:style>"
            .formatted(type, id, id, content));
    return "<w:" + reference + " w:val='" + id + "'/>";
  }

  private static String ink(String colour) {
    return "<w:color w:val='" + colour + "'/>";
  }

  private static String shading(String colour) {
    return "<w:shd w:fill='" + colour + "' w:val='clear'/>";
  }

  private static String run(String properties, String text) {
    return tag("r", tag("rPr", properties) + "<w:t xml:space='preserve'>" + text + "</w:t>");
  }

  private static String tag(String name, String content) {
    return content.isEmpty() ? "" : "<w:" + name + ">" + content + "</w:" + name + ">";
  }

  byte[] bytes() {
    String font =
        "<w:rFonts w:ascii='Arial' w:hAnsi='Arial' w:cs='Arial'/>"
            + defaults
            + "<w:sz w:val='20'/>";
    String page =
        "<w:pgSz w:w='6800' w:h='16000'/><w:pgMar w:top='400' w:right='400' w:bottom='400' w:left='400'/>";
    return new OfficePackage("word")
        .part(
            "styles",
            "wordprocessingml.styles",
            "<w:styles"
                + W
                + ">"
                + tag("docDefaults", tag("rPrDefault", tag("rPr", font)))
                + "<w:style w:type='paragraph' w:default='1' w:styleId='Normal'><w:name w:val='Normal'/></w:style>"
                + styles
                + "</w:styles>")
        .part(
            "settings",
            "wordprocessingml.settings",
            "<w:settings" + W + "><w:displayBackgroundShape/></w:settings>")
        .part(
            "numbering",
            "wordprocessingml.numbering",
            "<w:numbering" + W + ">" + lists + "</w:numbering>")
        .withMainPart(
            "document",
            "wordprocessingml.document.main",
            "<w:document"
                + W
                + ">"
                + background
                + tag("body", body + tag("sectPr", page))
                + "</w:document>");
  }
}
