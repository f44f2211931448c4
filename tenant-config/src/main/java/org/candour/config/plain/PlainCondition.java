package org.candour.config.plain;

import java.util.Optional;
import org.candour.criteria.Criterion;
import org.candour.rule.Saying;

/** Describes the condition under which something applies. */
record PlainCondition(Naming naming, Optional<Criterion> onlyWhen) {
  /** Returns the condition as a sentence, or {@code otherwise} if there is none. */
  Saying said(String otherwise) {
    return after("It is only for cases where").orElse(Saying.of(otherwise));
  }

  /** Appends the condition to a line, with its sub-conditions listed below. */
  Saying beside(String line) {
    return after(line + ", only where").orElse(Saying.of(line));
  }

  private Optional<Saying> after(String beginning) {
    return onlyWhen.map(c -> c.saying(naming.facts()).after(beginning));
  }
}
