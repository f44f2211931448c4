package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.rule.Sentence;

/** Lays the blocks of a board paper out for Word and PDF. */
public record PaperLayout(List<PaperBlock> blocks) {
  public static final String LAST_12_MONTHS = "The last 12 months";
  static final String DECISIONS = "For the board to decide";
  static final String YES = "Yes";
  private static final String LATE = "Late, delayed, postponed or dropped";

  public static ReportStyle style(Letterhead letterhead, String title, LocalDate day) {
    return ReportStyle.briefing(
        letterhead.organisation() + ": the position on " + Sentence.day(day), title);
  }

  /** Returns what someone wrote for the paper, in a box below its heading, unless it is empty. */
  public static List<Passage> written(String heading, List<Passage> text) {
    return text.isEmpty()
        ? List.of()
        : List.of(new Passage.Heading(heading), new Passage.Panel("", "", text));
  }

  /** Returns the paper, given the heading of its figures and what was {@link #written} for it. */
  public List<Passage> passages(String period, List<Passage> written) {
    return Stream.<List<? extends Passage>>of(
            ofKind(PaperBlock.Kind.VERDICT)
                .map(block -> new Passage.Verdict(block.heading() + ".", block.note()))
                .toList(),
            chapter(LATE, late()),
            chapter(DECISIONS, ofKind(PaperBlock.Kind.DECISIONS).flatMap(PaperLayout::content)),
            chapter(
                period,
                Stream.of(
                        PaperBlock.Kind.TIMELINESS,
                        PaperBlock.Kind.REVIEWS,
                        PaperBlock.Kind.ACTIONS)
                    .flatMap(this::ofKind)
                    .flatMap(
                        block ->
                            Stream.concat(
                                Stream.of(new Passage.Heading(block.heading())), content(block)))),
            written,
            ofKind(PaperBlock.Kind.METHOD)
                .map(
                    block ->
                        new Passage.ClosingNote(
                            new Passage.RunIn(block.heading() + ".", " " + block.note())))
                .toList())
        .<Passage>flatMap(List::stream)
        .toList();
  }

  private Stream<PaperBlock> ofKind(PaperBlock.Kind kind) {
    return blocks.stream().filter(block -> block.kind() == kind);
  }

  private static List<Passage> chapter(String heading, Stream<Passage> content) {
    List<Passage> passages =
        Stream.concat(Stream.of(new Passage.Chapter(heading, true)), content).toList();
    return passages.size() == 1 ? List.of() : passages;
  }

  private Stream<Passage> late() {
    List<Passage.StatusTable.Group> groups =
        ofKind(PaperBlock.Kind.LATE)
            .map(
                block ->
                    new Passage.StatusTable.Group(
                        block.heading(), block.rows().stream().map(PaperLayout::lateRow).toList()))
            .toList();
    return groups.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Passage.StatusTable(
                LATE, List.of("What", "Owner", "First due", "Status and reason"), groups));
  }

  private static Passage.StatusTable.Row lateRow(List<String> cells) {
    return new Passage.StatusTable.Row(
        cells.get(0),
        cells.get(1),
        cells.get(2),
        cells.get(3),
        cells.get(4),
        cells.get(5),
        cells.get(6).equals(YES));
  }

  private static Stream<Passage> content(PaperBlock block) {
    return Stream.concat(
        block.lines().isEmpty() ? Stream.empty() : Stream.of(lines(block)),
        block.note().isEmpty() ? Stream.empty() : Stream.of(new Passage.Words(block.note())));
  }

  private static Passage lines(PaperBlock block) {
    List<List<String>> rows = block.rows();
    return switch (block.kind()) {
      case DECISIONS ->
          new Passage.Numbered(
              rows.stream()
                  .map(
                      cells ->
                          new Passage.RunIn(
                              cells.get(0) + ":",
                              " " + Sentence.withFullStop(cells.get(1)) + "\n" + cells.get(2)))
                  .toList());
      case TIMELINESS ->
          new Passage.Bars(
              "Timeliness",
              rows.stream()
                  .map(
                      cells ->
                          new Passage.Bars.Bar(
                              cells.get(0),
                              Long.parseLong(cells.get(1)),
                              cells.get(1),
                              rows.indexOf(cells) == 0))
                  .filter(bar -> bar.length() > 0)
                  .toList());
      default -> new Passage.Table(block.heading(), block.kind().columns(), rows, true);
    };
  }
}
