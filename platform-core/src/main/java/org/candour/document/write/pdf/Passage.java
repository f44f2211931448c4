package org.candour.document.write.pdf;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.document.write.drawing.Drawing;

/**
 * A block of content in a paper that the service generates. The web page and the printed document
 * are built from the same passages, so they always agree.
 */
public sealed interface Passage {
  /** Returns how many locations in it have their own page number. */
  default int anchorCount() {
    return 1;
  }

  /** A paragraph. */
  record Words(String text) implements Passage {}

  record Heading(String text) implements Passage {}

  /** A heading within a section, one level below the heading or chapter before it. */
  record Subheading(String text) implements Passage {}

  /**
   * The title of a main part of a report, above its headings. Numbered ones are in the contents.
   */
  record Chapter(String text, boolean numbered) implements Passage {}

  /** The list of a report's numbered chapters, with their pages. */
  record Contents() implements Passage {}

  /** An opening paragraph, in larger type. */
  record Lead(String text) implements Passage {}

  /** Small print, such as how a figure is counted. */
  record Note(String text) implements Passage {}

  /**
   * A paragraph in which some words are bold, usually the first. Any space or comma beside them is
   * in {@code before} or {@code rest}.
   */
  record RunIn(String before, String bold, String rest) implements Passage {
    public RunIn(String bold, String rest) {
      this("", bold, rest);
    }

    public String plain() {
      return before + bold + rest;
    }
  }

  /**
   * The large sentence that opens a paper or its summary, in bold, and a line that qualifies it,
   * which may be empty: "Sam Lee, aged 4, was seriously harmed." and "The incident was on …".
   */
  record Verdict(String text, String detail) implements Passage {}

  /**
   * What was decided, in large navy type. The decision panel is a {@link Panel} of {@link Labelled}
   * rows, the first of which starts with this.
   */
  record Outcome(String text) implements Passage {}

  /** A paragraph in red: overdue, missing or not quorate. Its words must say so too. */
  record Urgent(String text) implements Passage {}

  /** A paragraph below a rule, at the end of a paper, such as who confirmed the minutes. */
  record Closing(String text) implements Passage {}

  /**
   * Rows with who said it, or what was asked, in the margin. A long row may cross a page.
   *
   * @param heading for an agency's return: its name, which is repeated on each page above a wider
   *     margin; otherwise empty
   * @param detail small print beside the heading, such as a date
   */
  record Labelled(String heading, String detail, List<Labelled.Row> rows) implements Passage {
    public Labelled {
      rows = List.copyOf(rows);
    }

    public Labelled(List<Labelled.Row> rows) {
      this("", "", rows);
    }

    /**
     * One row. Its label or its note may be empty.
     *
     * @param bold true for a name or a fixed label, and false for a question
     * @param note small print below the label, such as "Referral, as at 4 Jan 2027"
     * @param urgent whether the note is red, because it says that something is overdue
     */
    public record Row(
        String label, boolean bold, String note, boolean urgent, List<Passage> passages) {
      public Row {
        passages = List.copyOf(passages);
      }

      public Row(String label, boolean bold, String note, List<Passage> passages) {
        this(label, bold, note, false, passages);
      }

      /** A row under a name or a fixed label, in bold. */
      public static Labelled.Row named(String label, Passage... passages) {
        return new Labelled.Row(label, true, "", List.of(passages));
      }

      /** A row under a question, in plain type. */
      public static Labelled.Row asked(String question, Passage... passages) {
        return new Labelled.Row(question, false, "", List.of(passages));
      }

      public Labelled.Row withNote(String below) {
        return new Labelled.Row(label, bold, below, passages);
      }

      /** Whether it starts with an outcome, to whose larger type its label is lowered. */
      public boolean isMain() {
        return !passages.isEmpty() && passages.get(0) instanceof Outcome;
      }
    }
  }

  /** Short answers, four to a row, each below its label. */
  record Facts(List<Fact> facts) implements Passage {
    static final int PER_ROW = 4;

    public Facts {
      facts = List.copyOf(facts);
    }

    public List<List<Fact>> rows() {
      return IntStream.iterate(0, from -> from < facts.size(), from -> from + PER_ROW)
          .mapToObj(from -> facts.subList(from, Math.min(from + PER_ROW, facts.size())))
          .toList();
    }

    /** Such as "Date of birth" and "14 Oct 2026". A subject's name is {@code bold}. */
    public record Fact(String label, String value, boolean bold) {
      public Fact(String label, String value) {
        this(label, value, false);
      }
    }
  }

  /** Small print below a rule, at the end of a paper. */
  record ClosingNote(RunIn text) implements Passage {}

  /** A list that is numbered from 1. */
  record Numbered(List<RunIn> items) implements Passage {
    public Numbered {
      items = List.copyOf(items);
    }

    public Items plain() {
      return new Items(
          IntStream.range(0, items.size())
              .mapToObj(i -> new Items.Item((i + 1) + ".", items.get(i).plain(), List.of()))
              .toList());
    }
  }

  /**
   * Late work in groups. The first head is for the groups' headings, and the others for their rows.
   */
  record StatusTable(List<String> heads, List<Group> groups) implements Passage {
    static final List<Integer> PERCENT_WIDTHS = List.of(26, 34, 23, 17);

    public StatusTable {
      heads = List.copyOf(heads);
      groups = List.copyOf(groups);
    }

    public String name() {
      return heads.get(0);
    }

    /** A name, with a reference beside it and a note below it. Only a web page follows its path. */
    public record Label(String text, String source, String note, String path) {
      public static Label of(String text) {
        return new Label(text, "", "", "");
      }

      public String plain() {
        return ((text + " " + source).strip() + "\n" + note).strip();
      }
    }

    public record Group(Label heading, List<StatusTable.Row> rows) {
      /** Returns the text of a row. Only the first has the heading. */
      public List<String> cells(int row) {
        return Stream.concat(
                Stream.of(row == 0 ? heading.plain() : ""), rows.get(row).cells().stream())
            .toList();
      }
    }

    /** One task or action, with its owner or status. Its date is red if it is {@code urgent}. */
    public record Row(Label what, String detail, String date, String dateNote, boolean urgent) {
      public List<String> cells() {
        return List.of(what.plain(), detail, (date + "\n" + dateNote).strip());
      }
    }
  }

  /** A row of headline figures. */
  record KeyFigures(List<Figure> figures) implements Passage {
    public KeyFigures {
      figures = List.copyOf(figures);
    }

    /** Returns the figures in rows of up to three. Four make two rows of two. */
    public List<List<Figure>> rows() {
      int each = figures.size() == 4 ? 2 : 3;
      return IntStream.iterate(0, from -> from < figures.size(), from -> from + each)
          .mapToObj(from -> figures.subList(from, Math.min(from + each, figures.size())))
          .toList();
    }

    /** Such as "9 of 11" and "decisions were on time". */
    public record Figure(String value, String caption) {}
  }

  /**
   * A shaded box for what must not be missed. Its title, and the detail beside that, may be empty.
   */
  record Panel(String title, String detail, List<Passage> passages) implements Passage {
    /** Returns a panel of labelled rows, such as the decision that opens a report. */
    public static Panel of(List<Labelled.Row> rows) {
      return new Panel("", "", List.of(new Labelled(rows)));
    }

    public Panel {
      passages = List.copyOf(passages);
    }
  }

  /** A bar chart whose labels and numbers are text, so that it needs no table beside it. */
  record Bars(String name, List<Bar> bars) implements Passage {
    public Bars {
      bars = List.copyOf(bars);
    }

    /** Returns a bar's share of the plot's width, which leaves room for the text after it. */
    public int percent(Bar bar) {
      if (bar.length() <= 0) {
        return 0;
      }
      long longest = bars.stream().mapToLong(Bar::length).max().orElseThrow();
      int text =
          bars.stream()
              .filter(each -> each.length() > 0)
              .mapToInt(each -> each.text().length())
              .max()
              .orElseThrow();
      return (int) Math.max(1, Math.max(40, 94 - text * 5 / 2) * bar.length() / longest);
    }

    /** One bar, followed by {@code text}. A withheld number has no length. */
    public record Bar(String label, long length, String text, boolean emphasised) {}
  }

  /** A bulleted list. */
  record Points(List<String> texts) implements Passage {
    public Points {
      texts = List.copyOf(texts);
    }
  }

  /** An author's list, whose items may be numbered and may have lists of their own. */
  record Items(List<Item> items) implements Passage {
    public Items {
      items = List.copyOf(items);
    }

    /**
     * One item.
     *
     * @param number as the author typed it, such as "3." or "b)"; empty for a bullet
     */
    public record Item(String number, String text, List<Item> children) {
      public Item {
        children = List.copyOf(children);
      }

      public boolean isNumbered() {
        return !number.isEmpty();
      }

      public String numberAndText() {
        return isNumbered() ? number + " " + text : text;
      }
    }

    /** Returns the items at every depth, in reading order. */
    public List<Item> flattened() {
      return items.stream()
          .flatMap(
              item ->
                  Stream.concat(Stream.of(item), new Items(item.children()).flattened().stream()))
          .toList();
    }
  }

  /** A question and its answer. */
  record Answer(String question, String text) implements Passage {}

  /** A drawing, whose description is its alternative text. It is shrunk to fit an A4 page. */
  record Picture(Drawing drawing) implements Passage {
    private static final double MAX_WIDTH = 170;
    private static final double MAX_HEIGHT = 200;
    private static final double MILLIMETRES_PER_PIXEL = 0.22;

    double widthInMillimetres() {
      return drawing.width() * scale();
    }

    double heightInMillimetres() {
      return drawing.height() * scale();
    }

    private double scale() {
      return Math.min(
          MILLIMETRES_PER_PIXEL,
          Math.min(MAX_WIDTH / drawing.width(), MAX_HEIGHT / drawing.height()));
    }
  }

  /**
   * A table, whose last row is a total if it is {@code totalled}. Each row has its own page number.
   * Use {@link #of} for notes in cells, marked rows and chosen widths.
   *
   * @param rows all the words of each cell, including its note
   */
  record Table(
      String name,
      List<String> heads,
      List<List<String>> rows,
      boolean totalled,
      TableLayout layout)
      implements Passage {
    private static final Pattern NUMBER =
        Pattern.compile(
            "[-−+]?£?\\d[\\d,.]*%?( of [\\d,]+)?( \\(.{1,20}\\))?( (working )?(day|week|month)s?)?");

    /** What may stand in for a number, such as "Withheld" or "Fewer than 5". */
    private static final Pattern NO_NUMBER = Pattern.compile("(\\D{1,20}\\d?)?");

    public Table(String name, List<String> heads, List<List<String>> rows) {
      this(name, heads, rows, false);
    }

    public Table(String name, List<String> heads, List<List<String>> rows, boolean totalled) {
      this(name, heads, rows, totalled, TableLayout.AUTOMATIC);
    }

    /** Returns a table such as a chronology, an agenda or the points considered. */
    public static Table of(
        String name, List<TableLayout.Column> columns, List<TableLayout.Row> rows) {
      return new Table(
          name,
          columns.stream().map(TableLayout.Column::head).toList(),
          rows.stream().map(TableLayout.Row::texts).toList(),
          false,
          new TableLayout(columns, rows));
    }

    /** Returns the columns as they were chosen, or else as their contents need. */
    public List<TableLayout.Column> columns() {
      if (!layout.columns().isEmpty()) {
        return layout.columns();
      }
      List<Integer> widths = ColumnWidths.inReport(this);
      List<Boolean> numeric = numericColumns();
      return IntStream.range(0, heads.size())
          .mapToObj(i -> new TableLayout.Column(heads.get(i), widths.get(i), numeric.get(i)))
          .toList();
    }

    /** Returns a row as it is set, with a cell for every column. */
    public TableLayout.Row row(int index) {
      TableLayout.Row chosen =
          layout.rows().isEmpty() ? TableLayout.Row.of() : layout.rows().get(index);
      return new TableLayout.Row(
          chosen.kind(),
          IntStream.range(0, heads.size())
              .mapToObj(
                  i ->
                      i < chosen.cells().size()
                          ? chosen.cells().get(i)
                          : TableLayout.Cell.of(cell(index, i)))
              .toList());
    }

    public boolean hasGroups() {
      return layout.rows().stream().anyMatch(TableLayout.Row::opensGroup);
    }

    public boolean hasMarkedRows() {
      return layout.rows().stream().anyMatch(TableLayout.Row::isMarked);
    }

    public Table {
      heads = List.copyOf(heads);
      rows = rows.stream().map(List::copyOf).toList();
    }

    /** Returns the text of a cell, which is empty beyond the end of a short row. */
    public String cell(int row, int column) {
      return column < rows.get(row).size() ? rows.get(row).get(column) : "";
    }

    /** Whether it has a header row. Blank heads only give the number of columns. */
    public boolean hasHeads() {
      return heads.stream().anyMatch(head -> !head.isBlank());
    }

    public boolean isTotal(int row) {
      return totalled && row == rows.size() - 1;
    }

    /** Returns whether each column holds numbers or money. The first holds the rows' headings. */
    public List<Boolean> numericColumns() {
      return IntStream.range(0, heads.size())
          .mapToObj(column -> column > 0 && isNumeric(column))
          .toList();
    }

    private boolean isNumeric(int column) {
      List<String> cells =
          IntStream.range(0, rows.size()).mapToObj(row -> cell(row, column)).toList();
      return cells.stream().anyMatch(NUMBER.asMatchPredicate())
          && cells.stream().allMatch(NUMBER.asMatchPredicate().or(NO_NUMBER.asMatchPredicate()));
    }

    @Override
    public int anchorCount() {
      return rows.size();
    }
  }
}
