package org.candour.web.meetings.decision;

import java.util.Locale;

/** The stages of the decision form. */
enum DecisionStage {
  CHOOSE,
  ANSWER,
  CHECK,
  DISAGREE;

  String template() {
    return name().toLowerCase(Locale.ROOT) + ".vm";
  }
}
