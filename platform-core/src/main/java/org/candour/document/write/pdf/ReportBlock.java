package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.List;

/**
 * A passage in its place in a report. The PDF and Word both lay out these, so that they number,
 * nest and keep together the same things.
 *
 * @param level the depth of its heading below the report's title, from 1
 * @param number such as "3. " for a numbered chapter, otherwise empty
 * @param keepWithNext whether it must share a page with the next block
 */
public record ReportBlock(
    String id, Passage passage, int level, String number, boolean keepWithNext) {
  private static final int SHORT_TEXT = 1_200;
  private static final int SHORT_TABLE = 450;
  private static final int SHORT_LIST = 10;

  /** The layout cost of about six lines. */
  private static final int SHORTEST_LAST_PAGE = 1_500;

  static List<ReportBlock> of(List<Passage> all) {
    boolean numbered =
        all.stream()
            .anyMatch(passage -> passage instanceof Passage.Chapter chapter && chapter.numbered());
    List<Passage> passages =
        all.stream()
            .filter(passage -> hasContent(passage, numbered))
            .map(ReportBlock::orNoEntries)
            .toList();
    List<ReportBlock> blocks = new ArrayList<>();
    int chapters = 0;
    int headingLevel = 1;
    int depth = 0;
    int ending = endingStart(passages);
    for (int i = 0; i < passages.size(); i++) {
      Passage passage = passages.get(i);
      String number = "";
      int level = depth + 1;
      if (passage instanceof Passage.Chapter chapter) {
        number = chapter.numbered() ? ++chapters + ". " : "";
        headingLevel = 2;
        level = 1;
        depth = level;
      } else if (passage instanceof Passage.Heading || passage instanceof Passage.Contents) {
        level = headingLevel;
        depth = level;
      }
      boolean keep = introducesNext(passages, i) || (i >= ending && i + 1 < passages.size());
      blocks.add(new ReportBlock("b" + i, passage, level, number, keep));
    }
    return blocks;
  }

  /** Finds the closing passages that stay together, so that the last page is not a line or two. */
  private static int endingStart(List<Passage> passages) {
    int start = passages.size();
    while (start > 0
        && isShort(passages.get(start - 1))
        && PrintSize.of(passages.subList(start, passages.size())).cost() < SHORTEST_LAST_PAGE) {
      start--;
    }
    return start;
  }

  private static boolean hasContent(Passage passage, boolean numbered) {
    return passage instanceof Passage.Contents
        ? numbered
        : PlainPassages.texts(passage).anyMatch(text -> !text.isBlank());
  }

  /** A table with only a header row is not a table to a screen reader. */
  private static Passage orNoEntries(Passage passage) {
    return passage instanceof Passage.Table table && table.rows().isEmpty()
        ? new Passage.Words("There are no entries.")
        : passage;
  }

  private static boolean introducesNext(List<Passage> passages, int index) {
    if (index + 1 == passages.size() || passages.get(index + 1) instanceof Passage.Chapter) {
      return false;
    }
    Passage passage = passages.get(index);
    Passage next = passages.get(index + 1);

    boolean caption =
        passage instanceof Passage.Words
            || passage instanceof Passage.RunIn
            || passage instanceof Passage.Note;
    boolean figure =
        next instanceof Passage.Picture
            || next instanceof Passage.Bars
            || next instanceof Passage.Table
            || next instanceof Passage.Items
            || next instanceof Passage.Points;
    return passage instanceof Passage.Chapter
        || passage instanceof Passage.Heading
        || passage instanceof Passage.Subheading
        || (next instanceof Passage.Note
            && (passage instanceof Passage.Picture || isShort(passage)))
        || (caption && figure && isShort(passage));
  }

  /** The name by which a template chooses its layout. */
  public String kind() {
    return passage.getClass().getSimpleName();
  }

  /** Whether it is small enough never to be split between pages. */
  public boolean isShort() {
    return isShort(passage);
  }

  private static boolean isShort(Passage passage) {
    PrintSize size = PrintSize.of(List.of(passage));
    return size.characters() <= (size.rows() > 0 ? SHORT_TABLE : SHORT_TEXT)
        && size.rows() <= SHORT_LIST;
  }

  /** The text of a chapter or heading, without its number. Empty for other kinds. */
  public String title() {
    if (passage instanceof Passage.Chapter chapter) {
      return chapter.text();
    }
    return passage instanceof Passage.Heading heading ? heading.text() : "";
  }

  public String rowId(int row) {
    return id + "r" + row;
  }

  /** The blocks inside a panel. */
  public List<ReportBlock> children() {
    if (!(passage instanceof Passage.Panel panel)) {
      return List.of();
    }
    int below = panel.title().isEmpty() ? level : level + 1;
    return of(panel.passages()).stream()
        .map(child -> new ReportBlock(id + child.id, child.passage, below, "", child.keepWithNext))
        .toList();
  }
}
