package org.candour.domain.criteria;

import java.util.Set;

/** Supplies the display names of facts and their values. */
public interface Vocabulary {
  /** Returns a fact's display name. */
  String nameOf(String fact);

  /** Describes a fact with the values required of it, such as "Abuse: “known” or “suspected”". */
  String describeCondition(String fact, Set<String> oneOf);
}
