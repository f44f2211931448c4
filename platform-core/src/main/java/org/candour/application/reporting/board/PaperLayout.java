package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.StatusTable;
import org.candour.document.write.pdf.Passage.StatusTable.Label;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.rule.Sentence;

/** Lays the blocks of a board paper out for the screen, Word and PDF. */
public record PaperLayout(List<PaperBlock> blocks) {
  public static final String LAST_12_MONTHS = "The last 12 months";

  static final String YES = "Yes";
  private static final String LATE = "Late or waiting";
  private static final String EARLIER_LATE = "Late, delayed, postponed or dropped";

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
            chapter(
                ofKind(PaperBlock.Kind.LATE).findAny().isPresent() ? EARLIER_LATE : LATE,
                late().stream()),
            ofKind(PaperBlock.Kind.DECISIONS)
                .flatMap(block -> chapter(block.heading(), content(block)).stream())
                .toList(),
            chapter(
                period,
                figures().stream()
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

  public List<PaperBlock> figures() {
    return blocks.stream().filter(block -> block.kind().isFigure()).toList();
  }

  public Stream<PaperBlock> ofKind(PaperBlock.Kind kind) {
    return blocks.stream().filter(block -> block.kind() == kind);
  }

  private static List<Passage> chapter(String heading, Stream<? extends Passage> content) {
    List<Passage> passages =
        Stream.<Passage>concat(Stream.of(new Passage.Chapter(heading, true)), content).toList();
    return passages.size() == 1 ? List.of() : passages;
  }

  public List<StatusTable> late() {
    return Stream.of(
            ofKind(PaperBlock.Kind.TASKS).map(PaperLayout::tasks),
            ofKind(PaperBlock.Kind.OWED_ACTIONS).map(PaperLayout::actions),
            ofKind(PaperBlock.Kind.LATE).map(PaperLayout::frozenEarlier))
        .flatMap(tables -> tables)
        .toList();
  }

  /** A heading without a reference is no single record, so each of its tasks has its own link. */
  private static StatusTable tasks(PaperBlock block) {
    List<StatusTable.Group> groups = new ArrayList<>();
    for (PaperBlock.Line line : block.lines()) {
      List<String> cells = line.cells();
      if (!cells.get(0).isEmpty()) {
        groups.add(
            new StatusTable.Group(
                cells.get(1).isEmpty() ? Label.of(cells.get(0)) : label(line), new ArrayList<>()));
      }
      StatusTable.Group group = groups.get(groups.size() - 1);
      String path = group.heading().source().isEmpty() ? line.path() : "";
      group.rows().add(row(new Label(cells.get(3), "", "", path), cells.get(4), cells));
    }
    return new StatusTable(List.of(block.heading(), "Task", "Owner", "First due"), groups);
  }

  private static StatusTable actions(PaperBlock block) {
    Map<String, StatusTable.Group> byOwner = new LinkedHashMap<>();
    for (PaperBlock.Line line : block.lines()) {
      byOwner
          .computeIfAbsent(
              line.cells().get(4),
              owner -> new StatusTable.Group(Label.of(owner), new ArrayList<>()))
          .rows()
          .add(row(label(line), line.cells().get(3), line.cells()));
    }
    return new StatusTable(
        List.of(block.heading(), "Action", "Status", "First due"), List.copyOf(byOwner.values()));
  }

  private static StatusTable frozenEarlier(PaperBlock block) {
    return new StatusTable(
        List.of(block.heading(), "Status and reason", "Owner", "First due"),
        block.rows().stream()
            .map(
                cells ->
                    new StatusTable.Group(
                        new Label(cells.get(0), cells.get(1), "", ""),
                        List.of(
                            new StatusTable.Row(
                                new Label(cells.get(4), "", cells.get(5), ""),
                                cells.get(2),
                                cells.get(3),
                                "",
                                cells.get(6).equals(YES)))))
            .toList());
  }

  private static Label label(PaperBlock.Line line) {
    return new Label(line.cells().get(0), line.cells().get(1), line.cells().get(2), line.path());
  }

  private static StatusTable.Row row(Label what, String detail, List<String> cells) {
    return new StatusTable.Row(what, detail, cells.get(5), cells.get(6), cells.get(7).equals(YES));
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
                              " "
                                  + (Sentence.withFullStop(cells.get(1)) + "\n" + cells.get(2))
                                      .strip()))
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
      case COMPLETED ->
          new Passage.Bars(
              "Actions completed",
              rows.stream()
                  .map(
                      cells ->
                          new Passage.Bars.Bar(
                              cells.get(0),
                              Long.parseLong(cells.get(1)),
                              cells.get(1) + " of " + cells.get(2),
                              true))
                  .toList());
      default -> new Passage.Table(block.heading(), block.kind().columns(), rows, true);
    };
  }
}
