package org.candour.document.inspect;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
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
import org.apache.pdfbox.contentstream.operator.Operator;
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
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;
import org.jspecify.annotations.Nullable;

/**
 * Reads a PDF: the text of its pages, even under a black box, every string in its objects, and the
 * earlier versions that an editor leaves in the file when it appends changes.
 */
final class PdfTextReader {
  private static final int MAX_EARLIER_VERSIONS = 5;
  private static final String END_OF_VERSION = "%%EOF";
  private static final Pattern HYPHENATION = Pattern.compile("(?<=\\p{L})-\\R(?=\\p{Ll})");

  /** The keys whose strings are font names, drawing instructions or binary data. */
  private static final Set<String> NOT_WORDS =
      Set.of("FontFamily", "CharSet", "CIDSystemInfo", "Panose", "DA", "DS", "ID", "Encrypt");

  private final TextInspector text;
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
      new PageReader(latest).writeText(document, new StringWriter());
      readObjects(document, latest);
    }
  }

  /** An earlier version adds only what the latest one does not have. */
  private void add(TextLocation location, String words, Optional<Integer> page, boolean latest) {
    if (seen.add(location + words) || (latest && page.isPresent())) {
      text.add(TextBlock.of(latest ? location : TextLocation.EARLIER_VERSION, words, page));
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
        String words = string.getString();
        add(
            next.location(),
            next.location() == TextLocation.LINK ? OfficeXmlReader.decodeUrl(words) : words,
            Optional.empty(),
            latest);
      } else if (object instanceof COSArray array) {
        array.forEach(item -> pending.add(new Pending(item, next.location())));
      } else if (object instanceof COSDictionary dictionary) {
        if (latest) {
          readContent(dictionary);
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
      default ->
          owner.containsKey(COSName.FT)
              ? TextLocation.FORM_FIELD
              : owner.containsKey(COSName.RECT) ? TextLocation.ANNOTATION : inherited;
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

  /** Reads page after page, and notes those whose words cannot be extracted. */
  private final class PageReader extends PDFTextStripper {
    private final boolean latest;
    private boolean unreadableFont;

    PageReader(boolean latest) {
      this.latest = latest;
      setShouldSeparateByBeads(false);
    }

    @Override
    protected void startPage(PDPage page) {
      output = new StringWriter();
      unreadableFont = false;
    }

    @Override
    protected void showGlyph(Matrix matrix, PDFont font, int code, Vector displacement)
        throws IOException {
      unreadableFont |= font.toUnicode(code) == null;
      super.showGlyph(matrix, font, code, displacement);
    }

    @Override
    protected void processOperator(Operator operator, List<COSBase> operands) throws IOException {
      if (latest && operator.getName().equals("BI")) {
        text.addUnchecked(UncheckedKind.PICTURE);
      }
      super.processOperator(operator, operands);
    }

    @Override
    protected void endPage(PDPage page) {
      String words = HYPHENATION.matcher(output.toString()).replaceAll("\u00ad");
      add(TextLocation.BODY, words, Optional.of(getCurrentPageNo()), latest);
      if (latest && words.isBlank()) {
        text.addUnchecked(UncheckedKind.SCANNED_PAGE);
      } else if (latest && unreadableFont) {
        text.addUnchecked(UncheckedKind.UNREADABLE_FONT);
      }
    }
  }
}
