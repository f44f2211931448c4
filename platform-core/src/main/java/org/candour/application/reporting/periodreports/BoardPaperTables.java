package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperDrafter;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.ReportPeriod;

/** Holds a group's board paper as tables, so that it is shown and frozen as any report is. */
final class BoardPaperTables {
  private BoardPaperTables() {}

  static List<ReportTable> draft(
      DraftContext draft, PeriodReportTemplate.Section section, ReviewType type) {
    List<ReportTable> tables = new ArrayList<>();
    Map<PaperBlock.Kind, Integer> numbers = new EnumMap<>(PaperBlock.Kind.class);
    for (PaperBlock block :
        new PaperDrafter(draft.request, draft.today, sender(type), draft.blind)
            .whole(ReportPeriod.yearTo(draft.today.day()))) {
      tables.add(
          new ReportTable(
              idPrefix(section.id(), block.kind()) + numbers.merge(block.kind(), 1, Integer::sum),
              section.id(),
              switch (block.kind()) {
                case TIMELINESS, REVIEWS, ACTIONS -> ReportTable.Kind.FIGURES;
                default -> ReportTable.Kind.LIST;
              },
              block.heading(),
              block.kind().columns(),
              block.lines().stream()
                  .map(line -> draft.line(line.sources(), line.cells().toArray(String[]::new)))
                  .toList(),
              block.note(),
              block.heading(),
              ReportTable.Layout.STANDARD,
              0));
    }
    if (!draft.request.caller().inBusinessUnit()) {
      draft.gap(
          section,
          "If you send this report, work that you cannot open appears only by its reference. Ask the business unit to send it in full.");
    }
    return tables;
  }

  /** Empty if no group sends the report, which then covers the whole partnership. */
  private static Optional<String> sender(ReviewType type) {
    Owner owner =
        PeriodReportTemplate.of(type)
            .flatMap(report -> report.draftingStep(type))
            .map(Step::owner)
            .orElse(null);
    if (owner instanceof Owner.ChairOf chair) {
      return Optional.of(chair.body());
    }
    return owner instanceof Owner.OfBody group ? Optional.of(group.body()) : Optional.empty();
  }

  /** Returns the block that a table holds, if it was drafted here. */
  static Optional<PaperBlock> block(ReportTable table) {
    return Stream.of(PaperBlock.Kind.values())
        .filter(kind -> table.id().startsWith(idPrefix(table.section(), kind)))
        .findFirst()
        .map(
            kind ->
                new PaperBlock(
                    kind,
                    table.headline(),
                    table.lines().stream()
                        .map(line -> new PaperBlock.Line(line.cells(), line.sources()))
                        .toList(),
                    table.note()));
  }

  static boolean holdsBlock(ReportTable table) {
    return block(table).isPresent();
  }

  private static String idPrefix(String section, PaperBlock.Kind kind) {
    return section + "--board-paper-" + kind.name().toLowerCase(Locale.ROOT) + "-";
  }
}
