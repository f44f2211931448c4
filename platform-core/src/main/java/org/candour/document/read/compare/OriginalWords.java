package org.candour.document.read.compare;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.document.read.text.DocumentText;
import org.candour.document.read.text.Remarks;

/** The visible words of the document that was copied. */
public final class OriginalWords {
  final List<Word> body = new ArrayList<>();

  /** The words of each header, footer and note, which a page can put anywhere. */
  final List<List<Word>> margins = new ArrayList<>();

  /** The places that are rows of a table. */
  final Set<Integer> rows = new HashSet<>();

  boolean hasNotes;

  private OriginalWords() {}

  public static OriginalWords of(DocumentText text) {
    OriginalWords words = new OriginalWords();
    Map<DocumentText.Block, Integer> inBody = new HashMap<>();
    int place = 0;
    for (DocumentText.Block block : text.body()) {
      inBody.merge(block, 1, Integer::sum);
      words.hasNotes |= block.remarks().contains(Remarks.FOOTNOTE);
      if (block instanceof DocumentText.Table table) {
        for (List<String> row : table.rows()) {
          words.rows.add(place);
          words.body.addAll(Word.in(String.join(" ", row), place++));
        }
      } else {
        words.body.addAll(Word.in(shown(block), place++));
      }
    }
    for (DocumentText.Block block : text.blocks()) {
      if (inBody.merge(block, -1, Integer::sum) < 0) {
        words.margins.add(Word.in(shown(block), place++));
      }
    }
    return words;
  }

  /** Reads a document that is itself a PDF, given the text of each page. */
  public static OriginalWords ofPages(List<String> pages) {
    OriginalWords words = new OriginalWords();
    words.body.addAll(PagedWords.of(pages).words());
    return words;
  }

  /** Words that are struck through are still printed. */
  private static String shown(DocumentText.Block block) {
    return block instanceof DocumentText.Paragraph paragraph
        ? paragraph.text() + " " + paragraph.struck()
        : block.text();
  }

  public boolean isEmpty() {
    return body.isEmpty();
  }
}
