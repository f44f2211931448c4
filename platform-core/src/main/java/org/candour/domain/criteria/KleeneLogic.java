package org.candour.domain.criteria;

import java.util.List;

/**
 * Strong Kleene three-valued logic: an unknown operand matters only if it could change the result.
 */
final class KleeneLogic {
  private KleeneLogic() {}

  static Answer all(List<Finding> parts) {
    return any(parts, Answer.NO)
        ? Answer.NO
        : any(parts, Answer.NOT_KNOWN) ? Answer.NOT_KNOWN : Answer.YES;
  }

  static Answer any(List<Finding> parts) {
    return any(parts, Answer.YES)
        ? Answer.YES
        : any(parts, Answer.NOT_KNOWN) ? Answer.NOT_KNOWN : Answer.NO;
  }

  static Answer atLeast(int n, List<Finding> parts) {
    long yes = parts.stream().filter(finding -> finding.answer() == Answer.YES).count();
    long open = parts.stream().filter(finding -> finding.answer() == Answer.NOT_KNOWN).count();
    return yes >= n ? Answer.YES : yes + open >= n ? Answer.NOT_KNOWN : Answer.NO;
  }

  private static boolean any(List<Finding> parts, Answer wanted) {
    return parts.stream().anyMatch(finding -> finding.answer() == wanted);
  }
}
