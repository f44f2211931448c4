package org.candour.application.reporting.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import org.candour.application.reporting.figures.Measure;

/** How often one partnership chose an outcome, beside how often the others did. */
record OutcomeContrast(String outcome, Decisions partnership, List<Decisions> others) {
  /** One partnership's decisions, counted once because they are compared with every other's. */
  record Decisions(String shortName, int total, Map<String, Long> outcomes) {
    static Decisions of(PartnershipFigures figures) {
      return new Decisions(
          figures.shortName(), figures.count(Measure.DECISIONS), figures.outcomes());
    }
  }

  /**
   * Finds the partnership that chose an outcome most often beyond what the others' practice would
   * predict. That is counted in decisions, so that a share of very few cannot lead. An outcome that
   * no other partnership chose comes last, because their policies may not offer it.
   */
  static Optional<OutcomeContrast> greatest(List<PartnershipFigures> all) {
    List<Decisions> deciding =
        all.stream().map(Decisions::of).filter(each -> each.total() > 0).toList();
    if (deciding.size() < 2) {
      return Optional.empty();
    }
    List<OutcomeContrast> contrasts = new ArrayList<>();
    for (int index = 0; index < deciding.size(); index++) {
      List<Decisions> others = new ArrayList<>(deciding);
      Decisions own = others.remove(index);
      own.outcomes().keySet().stream()
          .filter(outcome -> !outcome.isEmpty())
          .forEach(outcome -> contrasts.add(new OutcomeContrast(outcome, own, others)));
    }
    return contrasts.stream()
        .filter(OutcomeContrast::standsOut)
        .max(
            Comparator.comparing(OutcomeContrast::isChosenElsewhere)
                .thenComparingDouble(OutcomeContrast::excess));
  }

  /** Such as "“No further action” was 75% of decisions in Alder, and 24% to 39% elsewhere". */
  String sentence() {
    LongSummaryStatistics range = elsewhere();
    return "“%s” was %s%% of decisions in %s, and %s%s%% elsewhere"
        .formatted(
            PartnershipFigures.outcomeLabel(outcome),
            percent(partnership),
            partnership.shortName(),
            range.getMin() == range.getMax() ? "" : range.getMin() + "% to ",
            range.getMax());
  }

  private boolean standsOut() {
    return percent(partnership) > elsewhere().getMax();
  }

  private boolean isChosenElsewhere() {
    return others.stream().anyMatch(other -> chosen(other) > 0);
  }

  private double excess() {
    double usual =
        (double) others.stream().mapToLong(this::chosen).sum()
            / others.stream().mapToInt(Decisions::total).sum();
    return chosen(partnership) - usual * partnership.total();
  }

  private LongSummaryStatistics elsewhere() {
    return others.stream().mapToLong(this::percent).summaryStatistics();
  }

  private long percent(Decisions decisions) {
    return Math.round(100.0 * chosen(decisions) / decisions.total());
  }

  private long chosen(Decisions decisions) {
    return decisions.outcomes().getOrDefault(outcome, 0L);
  }
}
