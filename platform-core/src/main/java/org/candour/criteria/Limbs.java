package org.candour.criteria;

import java.util.List;
import org.candour.rule.Saying;

/**
 * Describes a compound criterion. A single sub-condition is not shown as a list, unless it is
 * negated.
 */
final class Limbs {
  private Limbs() {}

  static Saying said(String which, List<Criterion> limbs, Vocabulary words) {
    List<Saying> said = limbs.stream().map(limb -> limb.saying(words)).toList();
    return said.size() == 1 && !which.startsWith("none")
        ? said.get(0)
        : new Saying(which + ":", said);
  }
}
