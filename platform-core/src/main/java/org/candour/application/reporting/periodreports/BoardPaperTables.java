package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperDrafter;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.late.Boards;
import org.candour.application.reporting.late.LateItem;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.ReportPeriod;

/** Holds a group's board paper as tables, so that it is shown and frozen as any report is. */
public final class BoardPaperTables {
  private BoardPaperTables() {}

  static List<ReportTable> draft(
      DraftContext draft, PeriodReportTemplate.Section section, ReviewType type) {
    PaperDrafter drafter = new PaperDrafter(draft.request, draft.today, draft.blind);
    if (draft.isOnScreen()) {
      drafter.notCirculated(type, sender(type)).stream()
          .map(LateItem::reference)
          .forEach(
              reference ->
                  draft.gap(
                      section,
                      reference
                          + " is closed to one of this report’s readers, so downloads leave it out."
                          + " The other readers see it on this page."));
    }
    return tables(
        draft,
        section,
        drafter.forReport(type, draft.period, sender(type), !draft.isOnScreen()),
        0);
  }

  /**
   * Returns the caller's tables of the late work that another reader's conflict of interest kept
   * out of a sent report. They are never frozen, because that reader gets the frozen copy too.
   */
  static List<ReportTable> besideSentCopy(
      DraftContext draft,
      PeriodReportTemplate.Section section,
      ReviewType type,
      List<ReportTable> sent) {
    Set<String> cells =
        sent.stream()
            .flatMap(table -> table.rows().stream())
            .flatMap(List::stream)
            .collect(Collectors.toSet());
    PaperDrafter drafter = new PaperDrafter(draft.request, draft.today, draft.blind);
    List<LateItem> missing =
        drafter.notCirculated(type, sender(type)).stream()
            .filter(item -> !cells.contains(item.reference()))
            .toList();
    return tables(draft, section, drafter.besideSentCopy(missing), sent.size());
  }

  private static List<ReportTable> tables(
      DraftContext draft,
      PeriodReportTemplate.Section section,
      List<PaperBlock> blocks,
      int numberedAfter) {
    List<ReportTable> tables = new ArrayList<>();
    Map<PaperBlock.Kind, Integer> numbers = new EnumMap<>(PaperBlock.Kind.class);
    for (PaperBlock block : blocks) {
      tables.add(
          new ReportTable(
              idPrefix(section.id(), block.kind())
                  + (numberedAfter + numbers.merge(block.kind(), 1, Integer::sum)),
              section.id(),
              block.kind().isFigure() ? ReportTable.Kind.FIGURES : ReportTable.Kind.LIST,
              block.kind() == PaperBlock.Kind.METHOD ? methodTitle(draft.period) : block.heading(),
              block.kind().columns(),
              block.lines().stream()
                  .map(line -> draft.line(line.sources(), line.cells().toArray(String[]::new)))
                  .toList(),
              block.note(),
              block.heading(),
              ReportTable.Layout.STANDARD,
              0));
    }

    return tables;
  }

  /** Empty if no group sends the report, which then covers the whole partnership. */
  private static Optional<String> sender(ReviewType type) {
    return PeriodReportTemplate.of(type)
        .flatMap(report -> report.draftingStep(type))
        .flatMap(step -> Boards.bodyOf(step.owner()).findFirst());
  }

  private static String methodTitle(ReportPeriod period) {
    return "How we count, " + period.label();
  }

  /**
   * Returns the heading of a report's figures. An earlier release froze those of 12 months, and
   * named no period.
   */
  public static String figuresHeading(PeriodReportView report) {
    boolean ownPeriod =
        report.sections().stream()
            .flatMap(section -> section.tables().stream())
            .anyMatch(table -> table.title().equals(methodTitle(report.period())));
    return ownPeriod ? report.period().label() : PaperLayout.LAST_12_MONTHS;
  }

  /** Returns the block that a table holds, if it was drafted here. */
  private static Optional<PaperBlock> block(ReportTable table) {
    return Stream.of(PaperBlock.Kind.values())
        .filter(kind -> table.id().startsWith(idPrefix(table.section(), kind)))
        .findFirst()
        .map(
            kind ->
                new PaperBlock(
                    kind,
                    table.headline(),
                    table.lines().stream()
                        .map(
                            line ->
                                new PaperBlock.Line(
                                    line.cells(),
                                    line.sources(),
                                    line.sources().stream()
                                        .findFirst()
                                        .map(row -> row.review().path())
                                        .orElse("")))
                        .toList(),
                    table.note()));
  }

  /** Returns the paper that some tables hold, if any. */
  public static Optional<PaperLayout> paperIn(Stream<ReportTable> tables) {
    List<PaperBlock> blocks = tables.flatMap(table -> block(table).stream()).toList();
    return blocks.isEmpty() ? Optional.empty() : Optional.of(new PaperLayout(blocks));
  }

  public static boolean holdsBlock(ReportTable table) {
    return block(table).isPresent();
  }

  private static String idPrefix(String section, PaperBlock.Kind kind) {
    return section
        + "--board-paper-"
        + kind.name().toLowerCase(Locale.ROOT).replace('_', '-')
        + "-";
  }
}
