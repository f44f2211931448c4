package org.candour.document.write.pdf;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSInteger;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.candour.document.write.pdf.PdfObjectWriter.Reference;

/**
 * Joins separately rendered segments into one tagged PDF. Each segment is written out when it is
 * added; only references to its pages and top-level tags stay in memory. Page numbers are stamped
 * at the end, when the total is known.
 */
final class PdfAssembler {
  private static final float FOOTER_SIZE = 9;
  private static final float RIGHT_MARGIN = 51;
  private static final float FOOTER_BASELINE = 25.24f;

  private final PdfObjectWriter writer;
  private final Typeface.Fonts fonts;
  private final Reference pageTree;
  private final Reference documentTag;

  private final List<Page> pages = new ArrayList<>();
  private final List<Reference> tags = new ArrayList<>();
  private final COSArray parentTreeLeaves = new COSArray();
  private int nextParentKey;

  private final COSDictionary catalog = typed(COSName.CATALOG);
  private final COSDictionary tagTree = typed(COSName.STRUCT_TREE_ROOT);
  private final COSDictionary info = new COSDictionary();

  private record Page(Reference page, Reference footer, float width) {}

  /** An entry in the reader's outline. */
  record Bookmark(String title, COSArray destination) {}

  PdfAssembler(OutputStream out, Typeface.Fonts fonts) throws IOException {
    this.writer = new PdfObjectWriter(out);
    this.fonts = fonts;
    this.pageTree = writer.reserve();
    this.documentTag = writer.reserve();
  }

  int pageCount() {
    return pages.size();
  }

  /** A link target for the page that now has this zero-based index. */
  COSArray destination(int index) {
    return new COSArray(List.of(pages.get(index).page(), COSName.getPDFName("Fit")));
  }

  void append(PDDocument segment) throws IOException {
    insert(segment, pages.size(), tags.size());
  }

  /** A place between segments, at which another can be inserted later. */
  record Position(int page, int tag) {}

  Position end() {
    return new Position(pages.size(), tags.size());
  }

  /** Adds a segment at a position, which moves every later one. */
  void insert(PDDocument segment, Position at) throws IOException {
    insert(segment, at.page(), at.tag());
  }

  /** Adds a segment before all others. The contents are rendered last but come first. */
  void prepend(PDDocument segment) throws IOException {
    insert(segment, 0, 0);
  }

  /** Takes the title, language and XMP metadata of the whole file from this segment. */
  void describeAs(PDDocument segment) throws IOException {
    COSDictionary source = segment.getDocumentCatalog().getCOSObject();
    for (COSName key :
        List.of(COSName.LANG, COSName.MARK_INFO, COSName.VIEWER_PREFERENCES, COSName.METADATA)) {
      COSBase value = source.getDictionaryObject(key);
      catalog.setItem(key, value instanceof COSDictionary ? writer.add(value) : value);
    }
    tagTree.setItem(
        COSName.ROLE_MAP,
        source.getCOSDictionary(COSName.STRUCT_TREE_ROOT).getDictionaryObject(COSName.ROLE_MAP));
    info.addAll(segment.getDocumentInformation().getCOSObject());
    writer.flush();
  }

  private void insert(PDDocument segment, int pageIndex, int tagIndex) throws IOException {
    fonts.all().forEach(font -> writer.defer(font.getCOSObject()));
    List<Page> added = new ArrayList<>();
    for (PDPage page : segment.getPages()) {
      added.add(adopt(page));
    }
    pages.addAll(pageIndex, added);

    COSDictionary root = segment.getDocumentCatalog().getStructureTreeRoot().getCOSObject();
    List<Reference> topLevel = new ArrayList<>();
    for (COSBase child : asList(root.getCOSDictionary(COSName.K).getDictionaryObject(COSName.K))) {
      ((COSDictionary) child).setItem(COSName.P, documentTag);
      topLevel.add(writer.add(child));
    }
    tags.addAll(tagIndex, topLevel);
    addParentTreeLeaf(root.getCOSDictionary(COSName.PARENT_TREE).getCOSArray(COSName.NUMS));
    writer.flush();
  }

  private Page adopt(PDPage page) throws IOException {
    COSDictionary dictionary = page.getCOSObject();
    shiftParentKey(dictionary, COSName.STRUCT_PARENTS);
    for (PDAnnotation link : page.getAnnotations()) {
      shiftParentKey(link.getCOSObject(), COSName.STRUCT_PARENT);
    }
    Reference footer = writer.reserve();
    COSArray contents = new COSArray(asList(dictionary.getDictionaryObject(COSName.CONTENTS)));
    contents.add(footer);
    dictionary.setItem(COSName.CONTENTS, contents);
    page.getResources().put(COSName.getPDFName("Footer"), fonts.normal());
    float width = page.getMediaBox().getWidth();
    dictionary.setItem(COSName.PARENT, pageTree);
    return new Page(writer.add(dictionary), footer, width);
  }

  /** Each segment numbers its keys into the parent tree from zero. */
  private void shiftParentKey(COSDictionary owner, COSName key) {
    if (owner.containsKey(key)) {
      owner.setInt(key, owner.getInt(key) + nextParentKey);
    }
  }

  private void addParentTreeLeaf(COSArray entries) {
    for (int i = 0; i < entries.size(); i += 2) {
      entries.set(i, COSInteger.get((long) entries.getInt(i) + nextParentKey));
    }
    int lastKey = entries.getInt(entries.size() - 2);
    COSDictionary leaf = new COSDictionary();
    leaf.setItem(COSName.NUMS, entries);
    leaf.setItem(COSName.LIMITS, COSArray.ofCOSIntegers(List.of(entries.getInt(0), lastKey)));
    parentTreeLeaves.add(writer.add(leaf));
    nextParentKey = lastKey + 1;
  }

  /**
   * Numbers the pages and ends the file.
   *
   * @param pageLabel the text before each page number, such as "Page"; empty if the pages have
   *     their own numbers
   */
  void finish(String pageLabel, List<Bookmark> bookmarks) throws IOException {
    for (int i = 0; i < pages.size(); i++) {
      writeFooter(
          pages.get(i),
          pageLabel.isEmpty() ? "" : pageLabel + " " + (i + 1) + " of " + pages.size());
    }
    for (PDFont font : fonts.all()) {
      font.subset();
      writer.put(writer.defer(font.getCOSObject()), font.getCOSObject());
    }
    COSDictionary tree = typed(COSName.PAGES);
    tree.setItem(COSName.KIDS, new COSArray(pages.stream().map(Page::page).toList()));
    tree.setInt(COSName.COUNT, pages.size());
    writer.put(pageTree, tree);
    catalog.setItem(COSName.PAGES, pageTree);
    catalog.setItem(COSName.STRUCT_TREE_ROOT, completeTagTree());
    if (!bookmarks.isEmpty()) {
      catalog.setItem(COSName.OUTLINES, outline(bookmarks));
    }
    writer.finish(catalog, info);
  }

  private void writeFooter(Page page, String text) throws IOException {
    PDFont font = fonts.normal();
    text.codePoints().forEach(font::addToSubset);
    float left = page.width() - RIGHT_MARGIN - font.getStringWidth(text) * FOOTER_SIZE / 1000;
    String operators =
        String.format(
            Locale.ROOT,
            " /Artifact <</Type /Pagination>> BDC BT 0.31 0.35 0.37 rg /Footer %.0f Tf %.2f %.2f Td <%s> Tj ET EMC",
            FOOTER_SIZE,
            left,
            FOOTER_BASELINE,
            HexFormat.of().formatHex(font.encode(text)));
    try (COSStream stream = new COSStream()) {
      try (OutputStream data = stream.createRawOutputStream()) {
        data.write(operators.getBytes(StandardCharsets.US_ASCII));
      }
      writer.put(page.footer(), stream);
      writer.flush();
    }
  }

  private COSDictionary completeTagTree() {
    COSDictionary document = typed(COSName.STRUCT_ELEM);
    document.setName(COSName.S, "Document");
    document.setItem(COSName.LANG, catalog.getItem(COSName.LANG));
    document.setItem(COSName.P, tagTree);
    document.setItem(COSName.K, new COSArray(tags));
    writer.put(documentTag, document);
    COSDictionary parentTree = new COSDictionary();
    parentTree.setItem(COSName.KIDS, parentTreeLeaves);
    tagTree.setItem(COSName.K, documentTag);
    tagTree.setItem(COSName.PARENT_TREE, parentTree);
    tagTree.setInt(COSName.PARENT_TREE_NEXT_KEY, nextParentKey);
    return tagTree;
  }

  private static COSDictionary outline(List<Bookmark> bookmarks) {
    COSDictionary outline = typed(COSName.OUTLINES);
    outline.setInt(COSName.COUNT, bookmarks.size());
    for (Bookmark bookmark : bookmarks) {
      COSDictionary item = new COSDictionary();
      item.setString(COSName.TITLE, bookmark.title());
      item.setItem(COSName.DEST, bookmark.destination());
      item.setItem(COSName.PARENT, outline);
      COSDictionary previous = outline.getCOSDictionary(COSName.LAST);
      if (previous == null) {
        outline.setItem(COSName.FIRST, item);
      } else {
        previous.setItem(COSName.NEXT, item);
        item.setItem(COSName.PREV, previous);
      }
      outline.setItem(COSName.LAST, item);
    }
    return outline;
  }

  private static List<? extends COSBase> asList(COSBase oneOrMany) {
    return oneOrMany instanceof COSArray many ? many.toList() : List.of(oneOrMany);
  }

  private static COSDictionary typed(COSName type) {
    COSDictionary dictionary = new COSDictionary();
    dictionary.setItem(COSName.TYPE, type);
    return dictionary;
  }
}
