package org.candour.application.assurance.scrutiny;

import java.util.Collections;
import java.util.List;

/** How often an auditor agreed with the decision, in completed worksheets. */
public record Verdicts(int agree, int partly, int disagree) {
  public static final Verdicts NONE = new Verdicts(0, 0, 0);

  /** Counts the ids of the options that were chosen. */
  static Verdicts of(List<String> options) {
    return new Verdicts(
        Collections.frequency(options, "agree"),
        Collections.frequency(options, "partly"),
        Collections.frequency(options, "disagree"));
  }

  public int total() {
    return agree + partly + disagree;
  }

  public Verdicts plus(Verdicts other) {
    return new Verdicts(agree + other.agree, partly + other.partly, disagree + other.disagree);
  }
}
