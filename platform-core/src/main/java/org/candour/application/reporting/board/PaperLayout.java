package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.StatusTable;
import org.candour.document.write.pdf.Passage.StatusTable.Label;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.domain.rule.Sentence;

/** Lays the blocks of a board paper out for the screen, Word and PDF. */
public record PaperLayout(List<PaperBlock> blocks) {
  public static final String LAST_12_MONTHS = "The last 12 months";

  public static final String EXCEPTIONS = "Exceptions";
  static final String YES = "Yes";
  private static final String APPENDIX = "Appendix: the actions";
  private static final String LATE = "Late or waiting";
  private static final String EARLIER_LATE = "Late, delayed, postponed or dropped";

  /**
   * Returns the paper's style.
   *
   * @param audience begins its subtitle, such as "For the Executive Board"; may be empty
   */
  public ReportStyle style(Letterhead letterhead, String footer, String audience, LocalDate day) {
    String position = "the position on " + Sentence.day(day);
    String header = letterhead.organisation() + ": " + position;
    return hasFirstPage()
        ? ReportStyle.board(
            (audience.isEmpty() ? "" : audience + " · ") + Sentence.capitalise(position),
            header,
            footer)
        : ReportStyle.briefing(header, footer);
  }

  /**
   * Returns the paper.
   *
   * @param period the heading of its figures
   * @param written what people wrote for it, each under its heading
   */
  public List<Passage> passages(String period, List<Written> written) {
    boolean firstPage = hasFirstPage();
    return Stream.<List<? extends Passage>>of(
            firstPage ? firstPage(written) : openingAsSent(),
            chapter(EXCEPTIONS, exceptions(period)),
            chapter(
                period,
                figures().stream()
                    .flatMap(
                        block ->
                            Stream.concat(
                                Stream.of(new Passage.Heading(block.heading())), content(block)))),
            written.stream()
                .flatMap(each -> firstPage ? each.tables().stream() : each.boxed())
                .toList(),
            ofKind(PaperBlock.Kind.METHOD)
                .map(
                    block ->
                        new Passage.ClosingNote(
                            new Passage.RunIn(block.heading() + ".", " " + block.note())))
                .toList(),
            chapter(
                APPENDIX,
                ofKind(PaperBlock.Kind.OWED_ACTIONS)
                    .filter(block -> firstPage)
                    .map(PaperLayout::actions)))
        .<Passage>flatMap(List::stream)
        .toList();
  }

  /**
   * What someone wrote for the paper.
   *
   * @param author may be empty, as may the text
   * @param tables any that the policy adds to the same section
   */
  public record Written(String heading, String author, List<Passage> text, List<Passage> tables) {
    private Stream<Passage> boxed() {
      return Stream.concat(
          text.isEmpty()
              ? Stream.empty()
              : Stream.of(new Passage.Heading(heading), new Passage.Panel("", "", text)),
          tables.stream());
    }
  }

  private boolean hasFirstPage() {
    return ofKind(PaperBlock.Kind.SUMMARY).findAny().isPresent();
  }

  private List<Passage> firstPage(List<Written> written) {
    Stream<Passage.Labelled.Row> position =
        ofKind(PaperBlock.Kind.VERDICT).map(PaperLayout::position);
    Stream<Passage.Labelled.Row> words =
        written.stream()
            .filter(each -> !each.text().isEmpty())
            .map(
                each -> new Passage.Labelled.Row(each.heading(), true, each.author(), each.text()));
    List<Passage> page =
        new ArrayList<>(List.of(Passage.Panel.of(Stream.concat(position, words).toList())));
    ofKind(PaperBlock.Kind.SUMMARY)
        .forEach(block -> page.addAll(chapter(block.heading(), content(block))));
    return page;
  }

  private static Passage.Labelled.Row position(PaperBlock verdict) {
    Passage headline = new Passage.Outcome(verdict.heading() + ".");
    return new Passage.Labelled.Row(
        "The position", true, "", Stream.concat(Stream.of(headline), content(verdict)).toList());
  }

  /** Names those that are new to the board, and then counts those of the period. */
  private Stream<Passage> exceptions(String period) {
    List<Passage> passages = new ArrayList<>();
    for (PaperBlock named : ofKind(PaperBlock.Kind.EXCEPTIONS).toList()) {
      passages.add(new Passage.Words(named.heading()));
      if (!named.lines().isEmpty()) {
        passages.add(ExceptionBlocks.table(named));
      }
    }
    List<PaperBlock> counts =
        Stream.concat(ofKind(PaperBlock.Kind.EXCEPTION_KINDS), ofKind(PaperBlock.Kind.LATE_RETURNS))
            .toList();
    for (PaperBlock count : counts) {
      passages.add(new Passage.Heading(period + ": " + Sentence.uncapitalise(count.heading())));
      content(count).forEach(passages::add);
    }
    if (!counts.isEmpty()) {
      passages.add(new Passage.Note(ExceptionCounts.DEFINITION));
    }
    return passages.stream();
  }

  /** Lays out a paper that an earlier release sent, or one that has only figures. */
  private List<Passage> openingAsSent() {
    List<Passage> opening = new ArrayList<>();
    ofKind(PaperBlock.Kind.VERDICT)
        .forEach(block -> opening.add(new Passage.Verdict(block.heading() + ".", block.note())));
    opening.addAll(
        chapter(
            ofKind(PaperBlock.Kind.LATE).findAny().isPresent() ? EARLIER_LATE : LATE,
            late().stream()));
    ofKind(PaperBlock.Kind.DECISIONS)
        .forEach(block -> opening.addAll(chapter(block.heading(), content(block))));
    return opening;
  }

  public List<PaperBlock> figures() {
    return blocks.stream().filter(block -> block.kind().isFigure()).toList();
  }

  public Stream<PaperBlock> ofKind(PaperBlock.Kind kind) {
    return blocks.stream().filter(block -> block.kind() == kind);
  }

  private List<Passage> chapter(String heading, Stream<? extends Passage> content) {
    List<Passage> passages =
        Stream.<Passage>concat(Stream.of(new Passage.Chapter(heading, !hasFirstPage())), content)
            .toList();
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
      case SUMMARY ->
          new Passage.Labelled(
              block.lines().stream().map(SummaryLine::of).map(SummaryLine::row).toList());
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
      case EXCEPTION_KINDS, LATE_RETURNS ->
          new Passage.Table(block.heading(), block.kind().columns(), rows);
      default -> new Passage.Table(block.heading(), block.kind().columns(), rows, true);
    };
  }
}
