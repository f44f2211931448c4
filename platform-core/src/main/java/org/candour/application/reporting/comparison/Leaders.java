package org.candour.application.reporting.comparison;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.candour.domain.rule.Sentence;

/** Finds who a headline is about. A tie names them all, so that none is singled out. */
public final class Leaders {

  private Leaders() {}

  /** Returns all those with the highest score, or none if no score is above zero. */
  public static <T> List<T> of(List<T> all, ToDoubleFunction<T> score) {
    double highest = all.stream().mapToDouble(score).max().orElse(0);
    return all.stream()
        .filter(each -> highest > 0 && score.applyAsDouble(each) == highest)
        .toList();
  }

  /** Returns "Alder" or "each of Alder and Birch". */
  static String eachOf(List<PartnershipFigures> tied) {
    return (tied.size() > 1 ? "each of " : "") + names(tied);
  }

  /** Returns "Alder" or "Alder and Birch each", as the subject of a sentence. */
  static String subject(List<PartnershipFigures> tied) {
    return names(tied) + (tied.size() > 1 ? " each" : "");
  }

  private static String names(List<PartnershipFigures> tied) {
    return Sentence.and(tied.stream().map(PartnershipFigures::shortName).toList());
  }
}
