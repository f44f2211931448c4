package org.candour.engine.progress;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.ReviewStatus;

/** The stages and outcomes that a review type can have, for filtering lists. */
public final class ProgressOptions {
  private ProgressOptions() {}

  /** Returns the names of the stages that can be current, in order. */
  public static List<String> stages(ReviewType type) {
    ReviewStatus blank = ReviewStatus.blank("", type, 0, new AtInstant(Instant.EPOCH), "");
    return new StageCalculator(blank, Optional.empty())
        .stages().stream().skip(1).map(ReviewStage::name).toList(); // the referral is never current
  }

  /** Returns the options of the decisions on what follows a referral, each id once. */
  public static List<DecisionOption> outcomes(ReviewType type) {
    Map<String, DecisionOption> options = new LinkedHashMap<>();
    ReviewOutcome.mainDecisions(type).stream()
        .flatMap(decision -> decision.options().stream())
        .filter(option -> !option.goesBack())
        .forEach(option -> options.putIfAbsent(option.id(), option));
    return List.copyOf(options.values());
  }
}
