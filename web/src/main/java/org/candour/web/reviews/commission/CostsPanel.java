package org.candour.web.reviews.commission;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.time.LondonTime;
import org.candour.engine.commission.Costs;

/**
 * The budget and costs of a review.
 *
 * @param finding the position in one sentence
 * @param percent the total as a share of the budget, up to 100; -1 without a budget
 */
public record CostsPanel(
    String finding, boolean over, int percent, List<Total> totals, List<Line> lines) {
  /** One row of the summary. */
  public record Total(String label, String amount) {}

  /** One amount. The URL for withdrawing it is empty if the user cannot. */
  public record Line(
      String day, String kind, String description, String amount, String withdrawUrl) {}

  static CostsPanel of(CaseView view, Costs costs) {
    List<Total> totals = new ArrayList<>();
    totals.add(new Total("Budget", costs.budget().map(CostsPanel::pounds).orElse("Not set")));
    totals.add(new Total("Invoiced", pounds(costs.sum(CostKind.INVOICE))));
    totals.add(new Total("Committed, not yet invoiced", pounds(costs.notYetInvoiced())));
    if (costs.moneyBack() > 0) {
      totals.add(new Total("Less credits", pounds(costs.moneyBack())));
    }
    totals.add(new Total("Total cost", pounds(costs.total())));
    return new CostsPanel(
        finding(costs),
        costs.overspend() > 0,
        costs
            .budget()
            .map(budget -> (int) Math.min(100, 100 * costs.total() / Math.max(1, budget)))
            .orElse(-1),
        totals,
        costs.lines().stream()
            .map(
                line ->
                    new Line(
                        LondonTime.format(line.day()),
                        line.cost().costKind().label(),
                        line.description(),
                        pounds(line.cost().pence()),
                        ReviewerPanel.withdrawUrl(view, line.sequence())))
            .toList());
  }

  private static String finding(Costs costs) {
    if (costs.overspend() > 0) {
      return "This review is " + pounds(costs.overspend()) + " over budget.";
    }
    return costs
        .budget()
        .map(budget -> pounds(budget - costs.total()) + " of the budget is left.")
        .orElse("No budget has been set.");
  }

  private static String pounds(long pence) {
    return new Value.Money(pence).displayText();
  }
}
