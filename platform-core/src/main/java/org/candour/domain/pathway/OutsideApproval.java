package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An outside body's approval of a signed-off document. It has two halves, because sending the
 * document says nothing of what that body makes of it.
 *
 * @param sending the notice that sends the document
 * @param reply that body's endorsement of the sign-off
 */
public record OutsideApproval(ReviewType type, Step.Obligation sending, Step.Endorsement reply) {

  private record Found(List<OutsideApproval> all) {}

  /** Returns those of a type of review, in framework order. */
  public static List<OutsideApproval> in(ReviewType type) {
    return type.derivedFromSteps(
            Found.class,
            () -> new Found(type.steps().stream().flatMap(step -> search(type, step)).toList()))
        .all();
  }

  /** Returns the approval whose reply is this step, if it is one. */
  public static Optional<OutsideApproval> repliedAt(ReviewType type, String step) {
    return in(type).stream().filter(approval -> approval.reply.id().equals(step)).findFirst();
  }

  private static Stream<OutsideApproval> search(ReviewType type, Step step) {
    if (!(step instanceof Step.Endorsement reply)
        || !(reply.owner() instanceof Owner.Outside)
        || type.step(reply.of()).filter(Step::signsOffDocument).isEmpty()) {
      return Stream.empty();
    }
    return type.steps().stream()
        .filter(Step.Obligation.class::isInstance)
        .map(Step.Obligation.class::cast)
        .filter(notice -> notice.recipients().contains(reply.owner()))
        .filter(notice -> type.precedes(reply.of(), notice.id()))
        .filter(notice -> type.precedes(notice.id(), reply.id()))
        .limit(1)
        .map(notice -> new OutsideApproval(type, notice, reply));
  }

  /** Whether the step is one of its two halves. */
  public boolean includes(String step) {
    return sending.id().equals(step) || reply.id().equals(step);
  }

  /** Whether the outcome lets the review go on once the document has been amended. */
  public boolean asksForAmendment(String outcome) {
    return reply.outcome(outcome).filter(EndorsementOutcome::needsNewVersion).isPresent();
  }

  /** Whether the outcome has the document written and sent again, while other work carries on. */
  public boolean asksForResubmission(String outcome) {
    return reply.outcome(outcome).filter(EndorsementOutcome::resubmits).isPresent();
  }

  public boolean asksForChanges(String outcome) {
    return asksForAmendment(outcome) || asksForResubmission(outcome);
  }

  /**
   * Whether a step can be repeated for the changes that an outcome asks for. An amended document is
   * only signed off again, and a resubmitted one is also sent and answered again.
   */
  public boolean mayRepeat(String step, String outcome) {
    String last = asksForResubmission(outcome) ? reply.id() : reply.of();
    return type.from(step).contains(last) || reply.effect(outcome).reopens().contains(step);
  }
}
