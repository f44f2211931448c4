package org.candour.domain.criteria;

import java.util.List;

/**
 * Strong Kleene three-valued logic: an unknown operand matters only if it could change the result.
 */
final class KleeneLogic {
  private KleeneLogic() {}

  static Answer all(List<Finding> parts) {
    if (any(parts, Answer.NO)) {
      return Answer.NO;
    }
    if (any(parts, Answer.NOT_KNOWN)) {
      return Answer.NOT_KNOWN;
    }
    return Answer.YES;
  }

  static Answer any(List<Finding> parts) {
    if (any(parts, Answer.YES)) {
      return Answer.YES;
    }
    if (any(parts, Answer.NOT_KNOWN)) {
      return Answer.NOT_KNOWN;
    }
    return Answer.NO;
  }

  static Answer atLeast(int n, List<Finding> parts) {
    long yes = parts.stream().filter(finding -> finding.answer() == Answer.YES).count();
    long open = parts.stream().filter(finding -> finding.answer() == Answer.NOT_KNOWN).count();
    if (yes >= n) {
      return Answer.YES;
    }
    if (yes + open >= n) {
      return Answer.NOT_KNOWN;
    }
    return Answer.NO;
  }

  private static boolean any(List<Finding> parts, Answer wanted) {
    return parts.stream().anyMatch(finding -> finding.answer() == wanted);
  }
}
