package org.candour.config.lint;

import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports {@code appoints} where it could not work, and a step for a per-review post in a review
 * that never appoints to it.
 */
final class AppointingStepCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    findConflict(framework, review, step).ifPresent(with -> found.conflict("appoints", with));
    neverAppointed(framework, review, step)
        .ifPresent(why -> found.at("who", Kind.NOBODY_OWNS, why));
  }

  private static Optional<String> findConflict(Framework framework, ReviewType review, Step step) {
    if (!(step instanceof Step.Obligation duty) || duty.appoints().isEmpty()) {
      return Optional.empty();
    }
    String post = duty.appoints().get();
    if (!framework.register().isPerReview(new HoldsPost(post))) {
      return Optional.of("a role without per review: yes");
    }
    if (duty.owner() instanceof Owner.ByAgency
        || (duty.owner() instanceof Owner.HolderOf holder && holder.post().equals(post))) {
      return Optional.of("who: " + duty.owner().name());
    }
    if (duty.byReferral()
        || duty.meetingTask().isPresent()
        || duty.requests().isPresent()
        || duty.recurrence().isPresent()
        || !duty.recipients().isEmpty()) {
      return Optional.of("a task that repeats or is completed in another way");
    }
    return review
        .appointingStep()
        .filter(first -> !first.id().equals(duty.id()))
        .map(first -> "another step that appoints, “" + first.name() + "”");
  }

  private static Optional<String> neverAppointed(
      Framework framework, ReviewType review, Step step) {
    return step.owner() instanceof Owner.HolderOf holder
            && framework.register().isPerReview(new HoldsPost(holder.post()))
            && !review
                .appointingStep()
                .flatMap(Step.Obligation::appoints)
                .equals(Optional.of(holder.post()))
        ? Optional.of("no step of this review appoints " + holder.displayText())
        : Optional.empty();
  }
}
