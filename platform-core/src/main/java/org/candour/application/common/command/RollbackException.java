package org.candour.application.common.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.domain.rule.Reason;

/** Rolls back the transaction and carries the outcome out to the caller. */
public final class RollbackException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final transient Optional<Outcome<?>> outcome;
  private final transient Optional<String> about;

  public RollbackException(Outcome<?> outcome) {
    this(outcome, Optional.empty());
  }

  private RollbackException(Outcome<?> outcome, Optional<String> about) {
    super("Transaction rolled back", null, false, false);
    this.outcome = Optional.of(outcome);
    this.about = about;
  }

  public static RollbackException refused(Reason reason) {
    return refused(List.of(reason));
  }

  public static RollbackException refused(List<Reason> reasons) {
    return new RollbackException(new Outcome.Refused<>(reasons));
  }

  public static void refuseIfAny(List<Reason> reasons) {
    if (!reasons.isEmpty()) {
      throw refused(reasons);
    }
  }

  public static void refuseIfAny(Optional<Reason> reason) {
    refuseIfAny(reason.stream().toList());
  }

  public static RollbackException notFound(String target) {
    return new RollbackException(new Outcome.NotFound<>(target));
  }

  /** Returns a copy linked to a case or meeting, as the refusal log names it. */
  public RollbackException about(Optional<String> subject) {
    return new RollbackException(outcome(), subject);
  }

  /** Returns the case or meeting concerned, if the caller has access to it. */
  public Optional<String> about() {
    return about;
  }

  @SuppressWarnings("unchecked")
  public <T> Outcome<T> outcome() {
    return (Outcome<T>) outcome.orElseThrow();
  }

  /** Supplies the refusal for a value that is missing. */
  public static Supplier<RollbackException> refusal(Reason reason) {
    return () -> refused(reason);
  }
}
