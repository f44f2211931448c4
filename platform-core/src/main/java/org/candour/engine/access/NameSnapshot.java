package org.candour.engine.access;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;

/**
 * What a review is called, in a form that a list can store. It names only those who are certain to
 * pass {@link NameDisclosure}. For anyone else, the journal must be asked.
 *
 * @param type the id of its type
 * @param typeName the name of that type, in the review's own version of the framework
 * @param called the name that its outcome has given it, if that is another
 * @param informed the party codes of those who know the outcome through a duty
 * @param actions the ids of the actions that follow the outcome
 */
public record NameSnapshot(
    String review,
    String type,
    String typeName,
    Optional<String> called,
    Set<String> informed,
    Set<String> actions) {

  /** Records what a list needs to name a review without the journal. */
  public static NameSnapshot of(CaseFile caseFile, Assessment whole, ReviewStatus review) {
    Optional<String> called =
        ReviewName.called(review).filter(name -> !name.equals(review.type().name()));
    Set<String> informed = new TreeSet<>();
    Set<String> actions = new TreeSet<>();
    if (called.isPresent()) {
      PlanReaders readers = new PlanReaders(caseFile, whole);
      CaseReader.reachedDuties(review)
          .filter(duty -> revealsOutcome(duty, review))
          .flatMap(duty -> readers.codes(duty.step().owner(), review))
          .forEach(informed::add);
      whole.plan().actions().stream()
          .filter(
              action ->
                  action.review().equals(review.review()) && NameDisclosure.follows(action, review))
          .forEach(action -> actions.add(action.action()));
    }
    return new NameSnapshot(
        review.review(), review.type().id(), review.type().name(), called, informed, actions);
  }

  private static boolean revealsOutcome(StepStatus duty, ReviewStatus review) {
    return ReviewOutcome.of(review).stream()
        .map(outcome -> outcome.decision().step().id())
        .anyMatch(
            id ->
                review.decisionsBefore(duty.step()).stream()
                    .anyMatch(decision -> decision.step().id().equals(id)));
  }

  /**
   * Returns the name for a reader, or empty if only the journal can tell.
   *
   * @param seesCase whether they can open the case, and have made their declarations
   * @param owned the ids of any actions in the case that they are known to own
   */
  public Optional<String> nameFor(
      AccessProfile reader, AccessSnapshot access, boolean seesCase, Set<String> owned) {
    if (called.isEmpty()) {
      return Optional.of(typeName);
    }
    boolean knowsOutcome =
        seesCase
            && (access.reads(reader, review) || !Collections.disjoint(informed, reader.parties()));
    return called.filter(name -> knowsOutcome || !Collections.disjoint(actions, owned));
  }
}
