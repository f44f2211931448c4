package org.candour.document.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import javax.swing.text.AttributeSet;
import javax.swing.text.BadLocationException;
import javax.swing.text.DefaultStyledDocument;
import javax.swing.text.Element;
import javax.swing.text.rtf.RTFEditorKit;
import org.candour.document.text.DocumentText.Feature;
import org.candour.document.worker.UnreadableFileException;

/** Reads rich text with the JDK's parser. It knows no tables, so each row becomes a line. */
final class RtfText {

  /** A shape with no wrapping that is not marked as below the text. */
  private static final Pattern SHAPE_IN_FRONT =
      Pattern.compile("\\\\shpwr3(?![^{}]{0,200}\\\\shpfblwtxt1)");

  private RtfText() {}

  static void read(byte[] file, TextCollector text) throws IOException, UnreadableFileException {
    String source = new String(file, StandardCharsets.ISO_8859_1);
    if (source.contains("\\deleted") || source.contains("\\revised")) {
      text.note(Feature.TRACKED_CHANGES);
    }
    if (source.contains("\\annotation")) {
      text.note(Feature.COMMENTS);
    }
    if (source.contains("\\pict")) {
      text.note(Feature.PICTURES);
    }
    if (SHAPE_IN_FRONT.matcher(source).find()) {
      text.note(Feature.SHAPE_IN_FRONT);
    }
    String withoutTables =
        source
            .replaceAll("(?<!\\\\)\\\\(nest)?cell\\b", "\\\\tab")
            .replaceAll("(?<!\\\\)\\\\(row|nestrow|line|page|sect)\\b", "\\\\par")
            // the parser ignores highlights but reports shadows, which do not matter here
            .replaceAll("(?<!\\\\)\\\\shad\\b", "\\\\shad0")
            .replaceAll("(?<!\\\\)\\\\highlight" + blackIndex(source) + "\\b", "\\\\shad")
            .replaceAll("(?<!\\\\)\\\\highlight\\d+", "\\\\shad0");
    DefaultStyledDocument document = new DefaultStyledDocument();
    try {
      new RTFEditorKit()
          .read(
              new ByteArrayInputStream(withoutTables.getBytes(StandardCharsets.ISO_8859_1)),
              document,
              0);
      for (int at = 0; at < document.getLength(); ) {
        Element run = document.getCharacterElement(at);
        add(document.getText(at, run.getEndOffset() - at), run.getAttributes(), text);
        at = run.getEndOffset();
      }
    } catch (BadLocationException e) {
      throw new IOException(e);
    }
  }

  /** Returns the position of black in the colour table, or -1. */
  private static int blackIndex(String source) {
    int table = source.indexOf("\\colortbl");
    int black = table < 0 ? -1 : source.indexOf("\\red0\\green0\\blue0", table);
    return black < 0
        ? -1
        : (int) source.substring(table, black).chars().filter(c -> c == ';').count();
  }

  private static void add(String content, AttributeSet format, TextCollector text) {
    if (format.containsAttribute("v", true) || format.containsAttribute("deleted", true)) {
      return;
    }
    if (format.containsAttribute("shad", true)) {
      text.appendBar();
    } else {
      text.append(content.replace("\t", " | "));
    }
    if (content.endsWith("\n")) {
      text.endParagraph(false);
    }
  }
}
