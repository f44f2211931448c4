package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/** Turns a report's tables into passages for Word and PDF. */
final class TablePassages {
  private TablePassages() {}

  /**
   * The notes under one heading are gathered at its end, so that they do not interrupt its
   * sentences.
   */
  static List<Passage> of(List<ReportTable> tables) {
    List<Passage> passages = new ArrayList<>();
    for (Passage next : tables.stream().flatMap(table -> of(table).stream()).toList()) {
      int last = passages.size() - 1;
      if (last < 0
          || !(passages.get(last) instanceof Passage.Note note)
          || next instanceof Passage.Heading
          || next instanceof Passage.Table) {
        passages.add(next);
      } else if (next instanceof Passage.Note more) {
        passages.set(last, new Passage.Note(note.text() + " " + more.text()));
      } else {
        passages.add(last, next);
      }
    }
    return passages;
  }

  private static List<Passage> of(ReportTable table) {
    if (table.isEmpty() || table.layout() == ReportTable.Layout.OMITTED) {
      return List.of();
    }
    List<Passage> passages = new ArrayList<>();
    if (table.layout() == ReportTable.Layout.SENTENCE) {
      passages.add(new Passage.Words(table.headline() + "."));
    } else if (table.emphasised() > 0 && table.heading().contains(ReviewLists.ALSO_DESCRIBED)) {
      passages.addAll(underTwoHeadings(table));
    } else {
      passages.add(new Passage.Heading(table.heading()));
      passages.addAll(body(table));
    }
    boolean withheld =
        table.kind() != ReportTable.Kind.LIST
            && table.layout() == ReportTable.Layout.STANDARD
            && table.rows().stream().anyMatch(cells -> cells.contains(Count.WITHHELD.text()));
    String note =
        (table.note() + (withheld ? " Numbers that could identify a person are withheld." : ""))
            .strip();
    if (!note.isEmpty()) {
      // a list can end at the foot of a page, which would strand a note below it
      boolean above =
          table.kind() == ReportTable.Kind.LIST && table.layout() == ReportTable.Layout.STANDARD;
      passages.add(above ? 1 : passages.size(), new Passage.Note(note));
    }
    return passages;
  }

  /** Gives the reviews that were published after the period a heading of their own. */
  private static List<Passage> underTwoHeadings(ReportTable table) {
    String headline = table.heading();
    int end = headline.lastIndexOf(ReviewLists.ALSO_DESCRIBED);
    List<Passage> passages = new ArrayList<>(body(table));
    passages.add(table.emphasised(), new Passage.Heading(headline.substring(end + 1).strip()));
    passages.add(0, new Passage.Heading(headline.substring(0, end)));
    return passages;
  }

  static List<Passage> ofBrief(ReportTable brief) {
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Lead(brief.headline())));
    if (!brief.lines().isEmpty()) {
      passages.add(
          new Passage.KeyFigures(
              brief.rows().stream()
                  .map(cells -> new Passage.KeyFigures.Figure(cells.get(0), cells.get(1)))
                  .toList()));
    }
    if (!brief.note().isEmpty()) {
      passages.add(new Passage.Note(brief.note()));
    }
    return passages;
  }

  private static List<Passage> body(ReportTable table) {
    if (table.lines().isEmpty()) {
      return List.of();
    }
    if (table.layout() == ReportTable.Layout.PANELS) {
      return table.rows().stream().map(TablePassages::panel).toList();
    }
    return List.of(
        table.kind() == ReportTable.Kind.CHART
            ? bars(table)
            : new Passage.Table(
                table.title(),
                table.columns(),
                table.rows(),
                table.layout() == ReportTable.Layout.TOTALLED));
  }

  private static Passage bars(ReportTable table) {
    List<List<String>> rows = table.rows();
    List<List<String>> drawn = rows.stream().filter(cells -> !cells.get(1).equals("0")).toList();
    if (drawn.size() == 1) {
      return onlyBar(drawn.get(0), Sentence.uncapitalise(table.columns().get(1)));
    }
    return new Passage.Bars(
        table.title(),
        drawn.stream()
            .map(
                cells ->
                    new Passage.Bars.Bar(
                        cells.get(0),
                        ReportTable.number(cells.get(1)).orElse(0),
                        cells.get(1),
                        rows.indexOf(cells) < table.emphasised()))
            .toList());
  }

  private static Passage onlyBar(List<String> cells, String units) {
    String unit = cells.get(1).equals("1") ? units.replaceFirst("s$", "") : units;
    return new Passage.Words(
        String.join(": ", cells)
            + (ReportTable.number(cells.get(1)).isPresent() ? " " + unit : "")
            + ".");
  }

  /** Lays out a line of {@link ReviewLists#published}. */
  private static Passage panel(List<String> cells) {
    String findings = cells.get(2);
    String progress = cells.get(3);
    List<String> actions = cells.get(4).lines().filter(line -> !line.isBlank()).toList();
    List<Passage> passages = new ArrayList<>();
    if (!findings.isEmpty()) {
      boolean recommended = findings.startsWith(ReviewLists.RECOMMENDED + "\n");
      passages.add(
          new Passage.RunIn(
              recommended ? ReviewLists.RECOMMENDED : "What we found.",
              findings
                  .lines()
                  .skip(recommended ? 1 : 0)
                  .filter(line -> !line.isBlank())
                  .map(Sentence::withFullStop)
                  .collect(Collectors.joining(" ", " ", ""))));
    }
    if (!progress.isEmpty()) {
      passages.add(
          new Passage.RunIn(
              progress,
              actions.isEmpty() ? "." : Plural.choose(actions.size(), ":", ", including:")));
    }
    if (!actions.isEmpty()) {
      passages.add(new Passage.Points(actions));
    }
    return new Passage.Panel(cells.get(0), "Published " + cells.get(1), passages);
  }
}
