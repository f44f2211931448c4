package org.candour.application.reporting.comparison;

import java.util.Arrays;
import java.util.Optional;
import org.candour.engine.scrutiny.ReviewFigures;

/** A warning sign that a scrutineer looks for in a review. */
public enum ScrutinyConcern {
  LATE("late", "Deadlines missed"),
  OVERDUE("overdue", "Deadlines currently overdue"),
  INQUORATE("inquorate", "Decisions at inquorate meetings"),
  DISSENT("dissent", "Dissent and disagreements"),
  OVERRIDDEN("overridden", "Departures from procedure"),
  EXTENDED("extended", "Deadlines extended"),
  UNANSWERED("unanswered", "Challenges awaiting a response");

  private final String code;
  private final String label;

  ScrutinyConcern(String code, String label) {
    this.code = code;
    this.label = label;
  }

  /** Returns the code used in URLs. */
  public String code() {
    return code;
  }

  public static Optional<ScrutinyConcern> of(String code) {
    return Arrays.stream(values())
        .filter(scrutinyConcern -> scrutinyConcern.code.equals(code))
        .findFirst();
  }

  public String label() {
    return label;
  }

  /** Returns the number of occurrences in a review. */
  public int in(ReviewFigures review) {
    return switch (this) {
      case LATE -> review.limits().late();
      case OVERDUE -> review.limits().overdue();
      case INQUORATE -> review.inquorate();
      case DISSENT -> review.dissents();
      case OVERRIDDEN -> review.overridden();
      case EXTENDED -> review.extensions();
      case UNANSWERED -> review.unanswered();
    };
  }
}
