package org.candour.document.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.candour.document.ControlCharacters;
import org.candour.document.text.DocumentText.Block;
import org.candour.document.text.DocumentText.Enclosure;
import org.candour.document.text.DocumentText.Feature;

/**
 * Builds a {@link DocumentText} from a reader's events, and stops the reader at the limits. A table
 * inside a table becomes lines of the outer cell.
 */
final class TextCollector {
  /** Stands for text under a black highlight. */
  static final String BAR = "\u2588\u2588\u2588\u2588";

  /** What a cell counts for, so that empty cells are bounded too. */
  private static final int CELL_COST = 4;

  private final List<Block> blocks = new ArrayList<>();
  private final Set<Feature> features = EnumSet.noneOf(Feature.class);
  private final List<Enclosure> enclosures = new ArrayList<>();
  private final Deque<OpenTable> tables = new ArrayDeque<>();
  private final StringBuilder line = new StringBuilder();
  private final long deadline;
  private int charactersLeft;

  /** Unwinds a reader when a limit on time or size is reached. */
  static final class LimitReachedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private static final class OpenTable {
    final List<List<String>> rows = new ArrayList<>();
    final List<String> row = new ArrayList<>();
    final List<String> cellLines = new ArrayList<>();
  }

  TextCollector(TextExtractor.Limits limits) {
    this.deadline = System.nanoTime() + limits.time().toNanos();
    this.charactersLeft = limits.characters();
  }

  void note(Feature feature) {
    features.add(feature);
  }

  void enclose(Enclosure enclosure) {
    enclosures.add(enclosure);
  }

  /** Adds text to the current paragraph. */
  void append(String text) {
    line.append(text, 0, Math.min(text.length(), Math.max(0, charactersLeft)));
    spend(text.length());
  }

  void appendBar() {
    note(Feature.BLACKED_OUT);
    if (line.isEmpty() || line.charAt(line.length() - 1) != BAR.charAt(0)) {
      append(BAR);
    }
  }

  private void spend(int characters) {
    charactersLeft -= characters;
    if (charactersLeft < 0 || System.nanoTime() - deadline >= 0) {
      throw new LimitReachedException();
    }
  }

  void paragraph(String text) {
    append(text);
    endParagraph(false);
  }

  void heading(String text) {
    append(text);
    endParagraph(true);
  }

  void endParagraph(boolean heading) {
    String text = ControlCharacters.toWhitespace(line.toString()).replace('\t', ' ').strip();
    line.setLength(0);
    if (text.isEmpty()) {
      return;
    }
    if (tables.isEmpty()) {
      blocks.add(heading ? new DocumentText.Heading(text) : new DocumentText.Paragraph(text));
    } else {
      tables.element().cellLines.add(text);
    }
  }

  boolean inTable() {
    return !tables.isEmpty();
  }

  void startTable() {
    endParagraph(false);
    tables.push(new OpenTable());
  }

  void cell(String text) {
    append(text);
    endCell();
  }

  void endCell() {
    closeCell();
    spend(CELL_COST);
  }

  private void closeCell() {
    endParagraph(false);
    if (inTable()) {
      OpenTable table = tables.element();
      table.row.add(String.join("\n", table.cellLines));
      table.cellLines.clear();
    }
  }

  /** Ends a row, dropping the empty cells at its end. An empty row is dropped. */
  void endRow() {
    if (inTable()) {
      List<String> row = tables.element().row;
      while (!row.isEmpty() && row.get(row.size() - 1).isEmpty()) {
        row.remove(row.size() - 1);
      }
      if (!row.isEmpty()) {
        tables.element().rows.add(List.copyOf(row));
      }
      row.clear();
    }
  }

  void endTable() {
    if (!inTable()) {
      return;
    }
    closeCell();
    endRow();
    List<List<String>> rows = tables.pop().rows;
    if (inTable()) {
      rows.forEach(row -> tables.element().cellLines.add(String.join(" | ", row)));
    } else if (!rows.isEmpty()) {
      blocks.add(new DocumentText.Table(rows));
    }
  }

  DocumentText finish() {
    while (inTable()) {
      endTable();
    }
    endParagraph(false);
    return new DocumentText(blocks, features, enclosures);
  }
}
