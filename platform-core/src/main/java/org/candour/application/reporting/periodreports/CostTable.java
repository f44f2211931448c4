package org.candour.application.reporting.periodreports;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.engine.commission.Commission;
import org.candour.engine.commission.Costs;
import org.candour.engine.summary.ReviewSummary;

/** Builds the table of what reviews cost in a period, by type of review. */
record CostTable(DraftContext draft, PeriodReportTemplate.Section section) {
  private static final String NAME = "costs";

  private record Spending(CountedRow row, long pence) {}

  ReportTable build() {
    List<Spending> all =
        draft.figures(section).records().stream()
            .filter(ReviewSummary::isInCase)
            .filter(
                review ->
                    review
                        .ended()
                        .filter(day -> day.plusYears(1).isBefore(draft.period.first()))
                        .isEmpty())
            .flatMap(review -> spending(review).stream())
            .toList();
    TableDraft table =
        new TableDraft(draft, section, NAME, "Cost of reviews")
            .columns("Reviews", "Spent")
            .ifEmpty("No invoices were recorded.");
    all.stream()
        .collect(
            Collectors.groupingBy(
                spent -> draft.figures.fullReviews().name(spent.row().review()),
                TreeMap::new,
                Collectors.toList()))
        .forEach((kind, group) -> add(table, kind, group));
    if (all.isEmpty()) {
      draft.gap(section, "No invoices for reviews were recorded in this period.");
    } else {
      add(table, "Total", all);
    }
    return table.figures("Reviews cost " + spent(all), ReportTable.Layout.TOTALLED);
  }

  private Optional<Spending> spending(ReviewSummary review) {
    List<Costs.Line> toDate =
        Commission.in(draft.load(review).journal().entries(), review.review())
            .costs()
            .lines()
            .stream()
            .filter(line -> !line.day().isAfter(draft.asAt()))
            .toList();
    Costs costs =
        new Costs(toDate.stream().filter(line -> draft.period.contains(line.day())).toList());
    long net = costs.sum(CommissionEvent.CostKind.INVOICE) - costs.moneyBack();
    return net == 0
        ? Optional.empty()
        : Optional.of(new Spending(new CountedRow(review, costs.lines().get(0).day()), net));
  }

  private static void add(TableDraft table, String label, List<Spending> group) {
    table.line(group.stream().map(Spending::row).toList(), label, spent(group));
  }

  private static String spent(List<Spending> group) {
    return Headlines.pounds(group.stream().mapToLong(Spending::pence).sum());
  }
}
