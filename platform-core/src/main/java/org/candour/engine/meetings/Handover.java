package org.candour.engine.meetings;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The completion of a duty that tells a body, which puts an item on that body's agenda.
 *
 * @param entry the entry that completed the duty; it may since have been withdrawn
 */
public record Handover(ReviewStatus review, Step.Obligation step, KnownEntry entry) {

  private static final String ID_PREFIX = "h";
  private static final int ID_LENGTH = 25;

  /** Returns a case's handovers, oldest first. */
  public static List<Handover> in(Assessment assessment, List<JournalEntry> journal) {
    List<Handover> handovers = new ArrayList<>();
    for (KnownEntry entry : Journal.of(journal).known()) {
      if (entry.hasEffect() && entry.event() instanceof ProgressEvent.StepDone done) {
        Optional<ReviewStatus> review = assessment.review(done.review());
        if (review.flatMap(found -> found.type().step(done.step())).orElse(null)
                instanceof Step.Obligation step
            && !bodies(review.orElseThrow().type(), step).isEmpty()
            && givesFirstAnswer(done, step)) {
          handovers.add(new Handover(review.orElseThrow(), step, entry));
        }
      }
    }
    return handovers;
  }

  /** Whether an entry completes a duty that puts an item on an agenda, whatever its answer. */
  public static boolean mayBe(JournalEntry entry, Assessment assessment) {
    return entry.event() instanceof ProgressEvent.StepDone done
        && assessment
            .review(done.review())
            .map(ReviewStatus::type)
            .flatMap(type -> type.step(done.step()).filter(step -> !bodies(type, step).isEmpty()))
            .isPresent();
  }

  /** A later answer, such as "Not needed", passes nothing on. */
  private static boolean givesFirstAnswer(ProgressEvent.StepDone done, Step.Obligation step) {
    return done.answer().equals(step.answers().stream().findFirst().map(answer -> answer.id()));
  }

  /**
   * Returns the bodies on whose agendas a step puts an item. Sending a meeting's papers puts none.
   */
  public static List<Owner.OfBody> bodies(ReviewType type, Step step) {
    if (!(step instanceof Step.Obligation duty) || duty.meetingTask().isPresent()) {
      return List.of();
    }
    return duty.recipients().stream()
        .filter(Owner.OfBody.class::isInstance)
        .map(Owner.OfBody.class::cast)
        .filter(body -> !announcesCase(type, step, body))
        .toList();
  }

  public List<Owner.OfBody> bodies() {
    return bodies(review.type(), step);
  }

  /** A body that is told of a new case which it is to decide gets the case itself on its agenda. */
  private static boolean announcesCase(ReviewType type, Step step, Owner.OfBody body) {
    List<Step> decisions =
        type.steps().stream()
            .filter(other -> other instanceof Step.Decision && other.items().forEach().isEmpty())
            .toList();
    return !step.concernsCosts()
        && !step.items().reportsOnActions()
        && !step.items().makesPlan()
        && decisions.stream().anyMatch(decision -> decision.owner().code().equals(body.code()))
        && decisions.stream().noneMatch(decision -> type.precedes(decision.id(), step.id()));
  }

  /** Returns the id of the item that it raises. The id is all that ties the item to this entry. */
  public String itemId() {
    byte[] name =
        (entry.entry().subject().id() + "/" + entry.sequence()).getBytes(StandardCharsets.UTF_8);
    return ID_PREFIX
        + UUID.nameUUIDFromBytes(name).toString().replace("-", "").substring(0, ID_LENGTH);
  }

  /** Whether an item was raised by a handover. */
  public static boolean raised(BusinessItem item) {
    return item.caseId().isPresent() && item.id().startsWith(ID_PREFIX);
  }

  public boolean isSameStepAs(Handover other) {
    return review.review().equals(other.review.review()) && step.id().equals(other.step.id());
  }
}
