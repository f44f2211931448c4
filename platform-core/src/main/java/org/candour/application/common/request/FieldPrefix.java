package org.candour.application.common.request;

import java.util.function.Supplier;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.domain.rule.Reason;

/** Attributes a refusal to one part of a command that has several parts with like-named fields. */
public final class FieldPrefix {
  private FieldPrefix() {}

  /** Runs the work. If it is refused, the field of each reason is given the prefix. */
  public static <T> T apply(String prefix, Supplier<T> work) {
    try {
      return work.get();
    } catch (RollbackException rollback) {
      Outcome<T> outcome = rollback.outcome();
      if (outcome instanceof Outcome.Refused<T> refused) {
        throw RollbackException.refused(
            refused.reasons().stream().map(reason -> prefixed(prefix, reason)).toList());
      }
      throw rollback;
    }
  }

  private static Reason prefixed(String prefix, Reason reason) {
    return reason.field().map(field -> reason.about(prefix + field)).orElse(reason);
  }
}
