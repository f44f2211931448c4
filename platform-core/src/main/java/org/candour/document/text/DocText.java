package org.candour.document.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.OldWordFileFormatException;
import org.apache.poi.hwpf.model.FSPADocumentPart;
import org.apache.poi.hwpf.model.FSPATable;
import org.apache.poi.hwpf.usermodel.CharacterRun;
import org.apache.poi.hwpf.usermodel.Paragraph;
import org.apache.poi.hwpf.usermodel.Range;
import org.candour.document.ControlCharacters;
import org.candour.document.text.DocumentText.Feature;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;

/** Reads a Word 97 to 2003 document. */
final class DocText {
  private static final char END_OF_CELL = 0x07;
  private static final char FIELD_START = 0x13;
  private static final char FIELD_RESULT = 0x14;
  private static final char FIELD_END = 0x15;
  private static final int NO_WRAPPING = 3;
  private static final int BLACK = 1;
  private static final int WHITE = 8;
  private static final int LAST_HEADING_STYLE = 9;

  private final TextCollector text;

  /** For each open field, whether its instruction is being read rather than its result. */
  private final Deque<Boolean> fields = new ArrayDeque<>();

  private DocText(TextCollector text) {
    this.text = text;
  }

  static void read(byte[] file, TextCollector text) throws IOException, UnreadableFileException {
    try (HWPFDocument document = new HWPFDocument(new ByteArrayInputStream(file))) {
      if (!document.getCommentsRange().text().isBlank()) {
        text.note(Feature.COMMENTS);
      }
      if (hasShapeInFront(document, FSPADocumentPart.MAIN)) {
        text.note(Feature.SHAPE_IN_FRONT);
      }
      if (hasShapeInFront(document, FSPADocumentPart.HEADER)) {
        text.note(Feature.COVERED_TEXT);
      } else {
        new DocText(text).read(document.getHeaderStoryRange());
      }
      new DocText(text).read(document.getRange());
      new DocText(text).read(document.getMainTextboxRange());
      new DocText(text).read(document.getFootnoteRange());
      new DocText(text).read(document.getEndnoteRange());
    } catch (OldWordFileFormatException e) {
      throw new UnreadableFileException(Reason.UNSUPPORTED);
    }
  }

  private static boolean hasShapeInFront(HWPFDocument document, FSPADocumentPart part) {
    FSPATable shapes =
        new FSPATable(document.getTableStream(), document.getFileInformationBlock(), part);
    return shapes.getShapes().stream()
        .anyMatch(shape -> shape.getWr() == NO_WRAPPING && !shape.isFBelowText());
  }

  private void read(Range range) {
    if (range.getStartOffset() == range.getEndOffset()) {
      return;
    }
    for (int i = 0; i < range.numParagraphs(); i++) {
      Paragraph paragraph = range.getParagraph(i);
      if (paragraph.isInTable() && !text.inTable()) {
        text.startTable();
      } else if (!paragraph.isInTable()) {
        text.endTable();
      }
      if (paragraph.isTableRowEnd() && paragraph.getTableLevel() <= 1) {
        text.endRow();
      } else {
        read(paragraph);
      }
    }
    text.endTable();
  }

  private void read(Paragraph paragraph) {
    for (int i = 0; i < paragraph.numCharacterRuns(); i++) {
      read(paragraph.getCharacterRun(i));
    }
    if (paragraph.text().indexOf(END_OF_CELL) >= 0) {
      text.endCell();
    } else {
      int style = paragraph.getStyleIndex();
      text.endParagraph(style > 0 && style <= LAST_HEADING_STYLE);
    }
  }

  private void read(CharacterRun run) {
    String content = withoutFieldInstructions(run.text());
    if (run.isMarkedDeleted() || run.isMarkedInserted()) {
      text.note(Feature.TRACKED_CHANGES);
    }
    if (run.isMarkedDeleted() || run.isVanished()) {
      return;
    }
    if (run.isSpecialCharacter() && (content.contains("\1") || content.contains("\b"))) {
      text.note(Feature.PICTURES);
    }
    if (run.isHighlighted() && run.getHighlightedColor() == BLACK && run.getColor() != WHITE) {
      text.appendBar();
    } else {
      text.append(ControlCharacters.withoutOptionalHyphens(content));
    }
  }

  private String withoutFieldInstructions(String content) {
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < content.length(); i++) {
      char c = content.charAt(i);
      if (c == FIELD_START) {
        fields.push(true);
      } else if (c == FIELD_RESULT) {
        fields.poll();
        fields.push(false);
      } else if (c == FIELD_END) {
        fields.poll();
      } else if (!fields.contains(true)) {
        shown.append(c);
      }
    }
    return shown.toString();
  }
}
