package org.candour.document.read.inspect;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a PDF: the text of its pages, even under a black box, every string in its objects, and the
 * earlier versions that an editor leaves in the file when it appends changes.
 */
final class PdfTextReader {
  private static final int MAX_EARLIER_VERSIONS = 5;
  private static final String END_OF_VERSION = "%%EOF";
  private static final Pattern HYPHENATION = Pattern.compile("(?<=\\p{L})-\\R(?=\\p{Ll})");

  /** A glyph within a word that the font gives no real letter for. */
  private static final Pattern MISMAPPED =
      Pattern.compile("[\\p{L}\\p{Co}\\ufffd][\\p{Co}\\ufffd\\x00-\\x08]");

  /** The keys whose strings are font names, drawing instructions or binary data. */
  private static final Set<String> NOT_WORDS =
      Set.of("FontFamily", "CharSet", "CIDSystemInfo", "Panose", "DA", "DS", "ID", "Encrypt");

  private final TextInspector text;
  private final Set<COSStream> drawnForms = new HashSet<>();
  private final Set<String> seen = new HashSet<>();

  /** An object that is still to be read. */
  private record Pending(@Nullable COSBase object, TextLocation location) {}

  PdfTextReader(TextInspector text) {
    this.text = text;
  }

  void read(byte[] content) throws IOException {
    readVersion(content, true);
    String raw = new String(content, StandardCharsets.ISO_8859_1);
    int earlier = 0;
    int end = raw.lastIndexOf(END_OF_VERSION);
    while ((end = raw.lastIndexOf(END_OF_VERSION, end - 1)) > 0) {
      if (isLinearisationTrailer(raw, end)) {
        continue;
      }
      if (++earlier > MAX_EARLIER_VERSIONS
          || !readEarlier(Arrays.copyOf(content, end + END_OF_VERSION.length()))) {
        text.addUnchecked(UncheckedKind.EARLIER_VERSIONS);
      }
    }
  }

  /** A file optimised for the web has an extra end marker near its start. */
  private static boolean isLinearisationTrailer(String raw, int end) {
    return raw.substring(Math.max(0, end - 30), end).matches("(?s).*startxref\\s+0\\s*");
  }

  private boolean readEarlier(byte[] version) {
    try {
      readVersion(version, false);
      return true;
    } catch (IOException damaged) {
      return false;
    }
  }

  private void readVersion(byte[] content, boolean latest) throws IOException {
    try (PDDocument document = Loader.loadPDF(content)) {
      int number = 0;
      for (PDPage page : document.getPages()) {
        readPage(page, ++number, latest);
      }
      readObjects(document, latest);
    }
  }

  /** An earlier version adds only what the latest one does not have. */
  private void add(TextLocation location, String wording, Optional<Integer> page, boolean latest) {
    if (seen.add(location + wording) || (latest && page.isPresent())) {
      text.add(TextBlock.of(latest ? location : TextLocation.EARLIER_VERSION, wording, page));
    }
  }

  private void readObjects(PDDocument document, boolean latest) throws IOException {
    Deque<Pending> pending = new ArrayDeque<>();
    COSDictionary trailer = document.getDocument().getTrailer();
    pending.add(new Pending(trailer.getDictionaryObject(COSName.INFO), TextLocation.PROPERTIES));
    pending.add(new Pending(trailer, TextLocation.HIDDEN_DATA));
    Set<COSBase> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    readAll(pending, visited, latest);
    // Objects that nothing refers to any longer are still in the file.
    for (COSObjectKey key : List.copyOf(document.getDocument().getXrefTable().keySet())) {
      pending.add(
          new Pending(document.getDocument().getObjectFromPool(key), TextLocation.HIDDEN_DATA));
    }
    readAll(pending, visited, latest);
  }

  private void readAll(Deque<Pending> pending, Set<COSBase> visited, boolean latest)
      throws IOException {
    while (!pending.isEmpty()) {
      Pending next = pending.remove();
      COSBase object =
          next.object() instanceof COSObject reference ? reference.getObject() : next.object();
      if (object == null || !visited.add(object)) {
        continue;
      }
      if (object instanceof COSString string) {
        String text = string.getString();
        add(
            next.location(),
            next.location() == TextLocation.LINK ? OfficeXmlReader.decodeUrl(text) : text,
            Optional.empty(),
            latest);
      } else if (object instanceof COSArray array) {
        array.forEach(item -> pending.add(new Pending(item, next.location())));
      } else if (object instanceof COSDictionary dictionary) {
        if (latest) {
          readContent(dictionary);
        }
        if (dictionary instanceof COSStream form
            && form.containsKey(COSName.BBOX)
            && drawnForms.add(form)) {
          readForm(form, next.location(), latest);
        }
        dictionary.forEach(
            (key, value) -> {
              if (!NOT_WORDS.contains(key.getName())) {
                pending.add(
                    new Pending(value, locationOf(dictionary, key.getName(), next.location())));
              }
            });
      }
    }
  }

  private static TextLocation locationOf(COSDictionary owner, String key, TextLocation inherited) {
    return switch (key) {
      case "URI" -> TextLocation.LINK;
      case "Alt", "ActualText" -> TextLocation.ALT_TEXT;
      case "Outlines", "Dests" -> TextLocation.BOOKMARK;
      case "AcroForm" -> TextLocation.FORM_FIELD;
      default -> {
        if (owner.containsKey(COSName.FT)) {
          yield TextLocation.FORM_FIELD;
        }
        yield owner.containsKey(COSName.RECT) ? TextLocation.ANNOTATION : inherited;
      }
    };
  }

  private void readContent(COSDictionary object) throws IOException {
    if (object.containsKey(COSName.EF) || object.containsKey(COSName.XFA)) {
      text.addUnchecked(UncheckedKind.EMBEDDED_OBJECT);
    }
    if (Set.of("Stamp", "Ink").contains(object.getNameAsString(COSName.SUBTYPE, ""))
        || COSName.IMAGE.equals(object.getCOSName(COSName.SUBTYPE))) {
      text.addUnchecked(UncheckedKind.PICTURE);
    }
    if (object instanceof COSStream stream
        && COSName.METADATA.equals(stream.getCOSName(COSName.TYPE))) {
      try (InputStream xmp = stream.createInputStream()) {
        new OfficeXmlReader(text, TextLocation.PROPERTIES).read(xmp.readAllBytes());
      } catch (XMLStreamException damaged) {
        text.addUnchecked(UncheckedKind.UNREADABLE_PART);
      }
    }
  }

  private void readPage(PDPage page, int number, boolean latest) throws IOException {
    GlyphReader glyphs = new GlyphReader(page, drawnForms);
    String wording = HYPHENATION.matcher(glyphs.text()).replaceAll("\u00ad");
    add(TextLocation.BODY, wording, Optional.of(number), latest);
    if (!latest || !page.hasContents()) {
      return;
    }
    for (int i = 0; i < glyphs.inlinePictures(); i++) {
      text.addUnchecked(UncheckedKind.PICTURE);
    }
    if (wording.isBlank()) {
      text.addUnchecked(UncheckedKind.SCANNED_PAGE);
    } else if (glyphs.hasUnreadableFont() || MISMAPPED.matcher(wording).find()) {
      text.addUnchecked(UncheckedKind.UNREADABLE_FONT);
    }
  }

  /**
   * Reads a drawing that is not part of a page's content, such as a pattern or an annotation's
   * face.
   */
  private void readForm(COSStream form, TextLocation location, boolean latest) throws IOException {
    PDPage holder = new PDPage();
    holder.setContents(new PDStream(form));
    holder.getCOSObject().setItem(COSName.RESOURCES, form.getItem(COSName.RESOURCES));
    GlyphReader glyphs = new GlyphReader(holder, drawnForms);
    add(location, glyphs.text().strip(), Optional.empty(), latest);
    if (latest && glyphs.hasUnreadableFont()) {
      text.addUnchecked(UncheckedKind.UNREADABLE_FONT);
    }
  }
}
