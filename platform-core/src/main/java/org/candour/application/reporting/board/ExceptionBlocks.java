package org.candour.application.reporting.board;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.application.reporting.exceptions.ExceptionList;
import org.candour.document.write.pdf.Passage.StatusTable;
import org.candour.document.write.pdf.Passage.StatusTable.Label;
import org.candour.engine.summary.ExceptionItem;

/**
 * Drafts the board paper's exceptions: those that are new to the board, then the period's counts.
 */
public final class ExceptionBlocks {

  private ExceptionBlocks() {}

  /** Leaves out what is empty. */
  static List<PaperBlock> of(ExceptionList list, ExceptionCounts counts) {
    return Stream.of(
            Optional.of(list).filter(named -> !named.rows().isEmpty()).map(ExceptionBlocks::named),
            Optional.of(counts).filter(all -> all.reviews() > 0).map(ExceptionBlocks::kinds),
            counts.returnsHeadline().map(headline -> returns(headline, counts)))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Stands in for them, whether or not there are any, while the reader is auditing blind. */
  static PaperBlock hidden() {
    return PaperBlock.text(PaperBlock.Kind.EXCEPTIONS, ExceptionCounts.HIDDEN_WHILE_BLIND, "");
  }

  private static PaperBlock named(ExceptionList list) {
    return new PaperBlock(PaperBlock.Kind.EXCEPTIONS, list.headline(), lines(list.rows()), "");
  }

  private static List<PaperBlock.Line> lines(List<ExceptionList.Row> rows) {
    List<PaperBlock.Line> lines = new ArrayList<>();
    for (ExceptionList.Row row : rows) {
      for (int index = 0; index < row.lines().size(); index++) {
        ExceptionLine line = row.lines().get(index);
        lines.add(
            PaperBlock.Line.of(
                    List.of(),
                    index == 0 ? row.name() : "",
                    index == 0 ? row.reference() : "",
                    line.title(),
                    line.note(),
                    line.owner(),
                    line.when(),
                    line.dates(),
                    isLate(line) ? PaperLayout.YES : "No")
                .linkedTo(row.path()));
      }
    }
    return lines;
  }

  private static boolean isLate(ExceptionLine line) {
    return line.kind() == ExceptionItem.Kind.LIMIT_MISSED
        || line.kind() == ExceptionItem.Kind.RETURN_LATE;
  }

  /** Late returns have their own block, unless they were not measured. */
  private static PaperBlock kinds(ExceptionCounts counts) {
    return new PaperBlock(
        PaperBlock.Kind.EXCEPTION_KINDS,
        counts.headline(),
        counts.kinds().stream()
            .filter(
                kind ->
                    !kind.isMeasured()
                        || (kind.count() > 0 && kind.kind() != ExceptionItem.Kind.RETURN_LATE))
            .map(
                kind ->
                    PaperBlock.Line.of(
                            List.of(), kind.kind().label(), kind.countText(), kind.detailText())
                        .linkedTo(Optional.of(page(kind.kind())).filter(any -> kind.isMeasured())))
            .toList(),
        counts.coverage());
  }

  /** Two reporting years always cover the last 12 months. */
  private static String page(ExceptionItem.Kind kind) {
    return "scrutiny?years=2#" + kind.code();
  }

  private static PaperBlock returns(String headline, ExceptionCounts counts) {
    int punctual =
        counts.agencies().stream()
            .filter(agency -> agency.late() == 0)
            .mapToInt(ExceptionCounts.OfAgency::returns)
            .sum();
    return new PaperBlock(
        PaperBlock.Kind.LATE_RETURNS,
        headline,
        counts.agencies().stream()
            .filter(agency -> agency.late() > 0)
            .map(
                agency ->
                    PaperBlock.Line.of(List.of(), agency.name(), agency.late(), agency.returns()))
            .toList(),
        punctual == 0 || counts.lateReturns() == 0
            ? ""
            : "Other agencies sent " + (punctual == 1 ? "1" : "all " + punctual) + " on time.");
  }

  /** Lays out some reviews' exceptions as the board's list does. */
  public static StatusTable table(List<ExceptionList.Row> rows) {
    return table(new PaperBlock(PaperBlock.Kind.EXCEPTIONS, "", lines(rows), ""));
  }

  /** Lays out a block of the kind {@link PaperBlock.Kind#EXCEPTIONS}. */
  public static StatusTable table(PaperBlock block) {
    List<StatusTable.Group> groups = new ArrayList<>();
    for (PaperBlock.Line line : block.lines()) {
      List<String> cells = line.cells();
      if (!cells.get(0).isEmpty()) {
        groups.add(
            new StatusTable.Group(
                new Label(cells.get(0), cells.get(1), "", line.path()), new ArrayList<>()));
      }
      groups
          .get(groups.size() - 1)
          .rows()
          .add(
              new StatusTable.Row(
                  new Label(cells.get(2), "", cells.get(3), ""),
                  cells.get(4),
                  cells.get(5),
                  cells.get(6),
                  cells.get(7).equals(PaperLayout.YES)));
    }
    return new StatusTable(List.of("Review", "What happened", "Owner", "When"), groups);
  }
}
