package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A passage in its place in a report. The PDF and Word both lay out these, so that they number,
 * nest and keep together the same things.
 *
 * @param level the depth of its heading below the report's title, from 1
 * @param number such as "3. " for a numbered chapter, otherwise empty
 * @param keepWithNext whether it must share a page with the next block
 * @param width the room that it has, in millimetres
 * @param ruled whether a rule parts it from the rows under a subheading before it
 */
public record ReportBlock(
    String id,
    Passage passage,
    int level,
    String number,
    boolean keepWithNext,
    int width,
    boolean ruled) {
  /** The width between a page's margins. This and the next three are in millimetres. */
  static final int PAGE_WIDTH = 174;

  static final int LABEL_WIDTH = 42;
  private static final int RETURN_LABEL_WIDTH = 60;
  private static final int PANEL_INSET = 5;

  private static final int SHORT_TEXT = 1_200;
  private static final int SHORT_TABLE = 900;
  private static final int SHORT_TABLE_LINES = 20;
  private static final int SHORT_LIST = 12;

  /** The letters in a line beside a label. */
  private static final int LINE = 75;

  private static final Set<Class<? extends Passage>> TEXT =
      Set.of(
          Passage.Words.class,
          Passage.RunIn.class,
          Passage.Lead.class,
          Passage.Verdict.class,
          Passage.Outcome.class,
          Passage.Urgent.class,
          Passage.Answer.class,
          Passage.Points.class,
          Passage.Items.class,
          Passage.Numbered.class);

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
      blocks.add(
          new ReportBlock("b" + i, passage, level, number, keep, PAGE_WIDTH, isRuled(passages, i)));
    }
    return blocks;
  }

  private static boolean isRuled(List<Passage> passages, int index) {
    return index >= 2
        && passages.get(index) instanceof Passage.Labelled labelled
        && labelled.heading().isEmpty()
        && passages.get(index - 1) instanceof Passage.Labelled
        && passages.get(index - 2) instanceof Passage.Subheading;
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

  static boolean hasContent(Passage passage, boolean numbered) {
    return passage instanceof Passage.Contents
        ? numbered
        : PlainPassages.texts(passage).anyMatch(text -> !text.isBlank());
  }

  /** A table with only a header row is not a table to a screen reader. */
  private static Passage orNoEntries(Passage passage) {
    if (passage instanceof Passage.Labelled labelled && labelled.rows().isEmpty()) {
      return new Passage.Answer(labelled.heading(), labelled.detail());
    }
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
        || (caption && figure && isShort(passage))
        || (next instanceof Passage.Labelled
            && (passage instanceof Passage.Note || passage instanceof Passage.Verdict));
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
    if (passage instanceof Passage.Table table) {
      return table.rows().size() <= SHORT_LIST && ColumnWidths.lines(table) <= SHORT_TABLE_LINES;
    }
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

  /** Returns it with an id that no block of another part has. */
  ReportBlock within(String part) {
    return new ReportBlock(part + id, passage, level, number, keepWithNext, width, ruled);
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
    return nested(id, panel.passages(), below, width - 2 * PANEL_INSET);
  }

  /** The blocks beside the label of one of its labelled rows. */
  public List<ReportBlock> inRow(int row) {
    Passage.Labelled labelled = (Passage.Labelled) passage;
    int below = labelled.heading().isEmpty() ? level : level + 1;
    return nested(rowId(row), labelled.rows().get(row).passages(), below, width - labelWidth());
  }

  private static List<ReportBlock> nested(
      String parent, List<Passage> passages, int level, int width) {
    return of(passages).stream()
        .map(
            child ->
                new ReportBlock(parent + child.id, child.passage, level, "", false, width, false))
        .toList();
  }

  /** Whether one of its labelled rows is small enough never to be split between pages. */
  public boolean isShortRow(int row) {
    Passage.Labelled.Row content = ((Passage.Labelled) passage).rows().get(row);
    PrintSize size = PrintSize.of(content.passages());
    long lines = size.cells() + (size.characters() + 3L * content.label().length()) / LINE;
    return lines <= SHORT_LIST;
  }

  /** The width of its labels in millimetres. In a panel, the answers still line up with others. */
  public int labelWidth() {
    if (passage instanceof Passage.Labelled labelled && !labelled.heading().isEmpty()) {
      return RETURN_LABEL_WIDTH;
    }
    return width == PAGE_WIDTH ? LABEL_WIDTH : LABEL_WIDTH - PANEL_INSET;
  }

  boolean isBesideLabel() {
    return width <= PAGE_WIDTH - LABEL_WIDTH;
  }

  /** The widths of a row of facts in millimetres. The second lines up with labelled answers. */
  public List<Integer> factWidths() {
    int first = width * LABEL_WIDTH / PAGE_WIDTH;
    int other = (width - first) / (Passage.Facts.PER_ROW - 1);
    return IntStream.range(0, Passage.Facts.PER_ROW).mapToObj(i -> i == 0 ? first : other).toList();
  }

  /** Whether it is text or a small picture, which a paper with a margin sets beside that margin. */
  public boolean fitsBesideMargin() {
    if (width < PAGE_WIDTH) {
      return false;
    }
    if (passage instanceof Passage.Picture picture) {
      return picture.widthInMillimetres() <= PAGE_WIDTH - LABEL_WIDTH;
    }
    return TEXT.contains(passage.getClass());
  }
}
