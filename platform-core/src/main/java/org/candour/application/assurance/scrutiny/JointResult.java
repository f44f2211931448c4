package org.candour.application.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.rule.Reason;

/**
 * What became of a change to a joint audit. Each partnership has its own transaction, so it can
 * succeed in only some. Repeating it then tries only the others.
 *
 * @param done the names of the partnerships that now have the change, from this or an earlier try
 */
public record JointResult(JointAuditView audit, List<String> done, List<Failure> failed) {

  /** A partnership that does not have the change. */
  public record Failure(String partnership, String name, List<Reason> reasons) {}

  public boolean isComplete() {
    return failed.isEmpty();
  }

  /** Returns every reason for a failure, each beginning with its partnership's name. */
  public List<Reason> reasons() {
    return reasons(failed);
  }

  static List<Reason> reasons(List<Failure> failures) {
    List<Reason> named = new ArrayList<>();
    for (Failure failure : failures) {
      for (Reason reason : failure.reasons()) {
        named.add(
            new Reason(
                reason.kind(),
                failure.name() + ": " + reason.message(),
                reason.remedy(),
                reason.rule(),
                reason.field()));
      }
    }
    return named;
  }
}
