package org.candour.document.read.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.document.read.visible.Appearance;

/** Resolves a Word file's defaults, styles and theme into how each run looks. */
final class DocxStyles {
  private static final int MAX_INHERITANCE = 50;

  /** Text that is raised or lowered by this share of its size reads as an index. */
  private static final double INDEX_SHIFT = 0.25;

  final DocxColours colours;
  private final DocxNode fonts;
  private final List<DocxNode> defaults;
  private final Map<String, DocxNode> byId = new HashMap<>();
  private final Map<String, DocxNode> defaultByType = new HashMap<>();

  DocxStyles(DocxNode styles, DocxNode theme, DocxNode settings) {
    colours = new DocxColours(theme, settings);
    fonts = theme.first("fontScheme");
    defaults = styles.child("docDefaults").children();
    styles
        .children("style")
        .forEach(
            style -> {
              byId.put(style.get("styleId"), style);
              if (style.isOn("default")) {
                defaultByType.put(style.get("type"), style);
              }
            });
    byId.remove(""); // a style with no id would apply wherever none is named
  }

  /** Returns a style after those on which it is based. */
  List<DocxNode> chain(String type, DocxNode reference) {
    List<DocxNode> chain = new ArrayList<>();
    DocxNode style = byId.getOrDefault(reference.value(), defaultByType.get(type));
    while (style != null && !chain.contains(style) && chain.size() < MAX_INHERITANCE) {
      chain.add(0, style);
      style = byId.get(style.child("basedOn").value());
    }
    return chain;
  }

  private List<DocxNode> stylesOf(DocxNode paragraph) {
    return chain("paragraph", paragraph.child("pPr").child("pStyle"));
  }

  boolean isTitle(DocxNode paragraph) {
    return stylesOf(paragraph).stream()
        .anyMatch(style -> style.child("name").value().equalsIgnoreCase("Title"));
  }

  DocxFormat paragraph(List<DocxNode> tableStyles, DocxNode paragraph) {
    return DocxFormat.of(
        "pPr", List.of(defaults, tableStyles, stylesOf(paragraph), List.of(paragraph)));
  }

  DocxFormat run(List<DocxNode> tableStyles, DocxNode paragraph, DocxNode run) {
    return DocxFormat.of(
        "rPr",
        List.of(
            defaults,
            tableStyles,
            stylesOf(paragraph),
            chain("character", run.child("rPr").child("rStyle")),
            List.of(run)));
  }

  /** Returns the font for one range of characters, such as {@code ascii}. */
  String font(DocxFormat run, String range) {
    String themed = range + "Theme";
    DocxNode names =
        run.get("rFonts", set -> !set.get(range).isEmpty() || !set.get(themed).isEmpty());
    return names.get(themed).isEmpty()
        ? names.get(range)
        : fonts
            .child(names.get(themed).startsWith("major") ? "majorFont" : "minorFont")
            .child("latin")
            .get("typeface");
  }

  /** Automatic text turns white on dark shading, but not under a dark highlight. */
  Appearance look(DocxFormat run, DocxPlace place, String font) {
    int shading = colours.shading(run.get("shd")).orElse(place.paper());
    int paper = DocxColours.highlight(run.highlight()).orElse(shading);
    DocxNode effect = run.get("textFill");
    int ink =
        colours
            .drawn(effect)
            .or(() -> colours.ink(run.get("color")))
            .orElse(Appearance.automaticInk(shading));
    double transparency = effect.has("noFill") ? 1 : effect.first("alpha").number(0) / 1e5;
    double size = run.fontSize();
    int scale = run.get("w").number(0);
    // A letter is about half as wide as it is high, so condensing counts twice.
    double width =
        size * (scale > 0 ? scale / 100.0 : 1) + 2 * Math.min(0, run.get("spacing").points("val"));
    return new Appearance(
        run.isHidden(),
        DocxColours.mix(paper, ink, transparency),
        paper,
        Math.min(place.room(), Math.min(size, width)),
        isStruck(run),
        position(run),
        font);
  }

  static boolean isStruck(DocxFormat run) {
    return run.toggle("strike") || run.get("dstrike").isOn();
  }

  private static Appearance.Position position(DocxFormat run) {
    String alignment = run.get("vertAlign").value();
    double shift = DocxNode.measure(run.get("position").value(), 2, 0) / run.fontSize();
    if (alignment.equals("superscript") || shift >= INDEX_SHIFT) {
      return Appearance.Position.SUPERSCRIPT;
    }
    return alignment.equals("subscript") || shift <= -INDEX_SHIFT
        ? Appearance.Position.SUBSCRIPT
        : Appearance.Position.BASELINE;
  }
}
