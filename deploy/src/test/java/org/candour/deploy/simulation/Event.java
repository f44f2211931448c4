package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What can happen to a case although nobody has a task for it. A run names only the events that it
 * leaves out, each with a reason, so every run tries a new one.
 */
enum Event {
  DEADLINE_PASSES(at -> new Developments(at).passDeadline()),
  MIDNIGHT_PASSES(at -> at.passMidnight("midnight")),
  JOBS_RUN(at -> new Developments(at).runJobs()),
  PROJECTIONS_MISSING(at -> at.watcher().loseProjections()),
  MORE_TIME_ASKED(at -> new Developments(at).askForMoreTime()),
  QUESTION_ASKED(QuestionWork::ask),
  PANEL_DISAGREES(ChallengeWork::recordPanelDisagreement),
  ACTIONS_AGREED(at -> new Developments(at).agreeActions()),
  SUBJECT_ADDED(at -> new Developments(at).addSubject()),
  SUBJECT_DIES(at -> new Developments(at).recordDeath()),
  REVIEW_OPENED(at -> new Developments(at).openReview()),
  CASE_MOVED(at -> new Developments(at).moveToNextVersion()),
  HISTORY_IMPORTED(at -> new Developments(at).importReview()),

  CONTACT_CONFLICTED(at -> new AccessChanges(at).conflictContact()),
  READER_CONFLICTED(at -> new AccessChanges(at).conflictReader()),
  CONFLICT_LIFTED(at -> new AccessChanges(at).liftConflict()),
  DECLARATION_MADE(at -> new AccessChanges(at).declare()),
  ACCESS_EXPIRES(at -> new AccessChanges(at).grantAccessForToday()),
  RETURN_RESTRICTED(at -> new AccessChanges(at).restrictReturn()),
  OWNER_LEAVES(at -> new AccessChanges(at).replaceOwner()),

  DUTY_WITHDRAWN(at -> new Corrections(at).withdrawDuty()),
  FACT_CORRECTED(at -> new Corrections(at).correctFact()),
  NAME_CORRECTED(at -> new Corrections(at).correctName()),
  WORDING_CORRECTED(at -> new Corrections(at).correctWording()),
  REFERRAL_REDATED(at -> new Corrections(at).redateReferral()),
  VALUES_ERASED(at -> new Corrections(at).eraseValues()),
  CASE_ERASED(at -> new Corrections(at).eraseCase()),
  SET_ASIDE(at -> new Corrections(at).setAside()),
  RESTORED(at -> new Corrections(at).restore()),
  PASSED_ON(at -> new Corrections(at).passOn());

  /** The events that end the work on a case or take it up again. A test chooses their moment. */
  private static final Set<Event> ENDINGS = Set.of(CASE_ERASED, SET_ASIDE, RESTORED, PASSED_ON);

  @SuppressWarnings("ImmutableEnumChecker") // each is a lambda without state
  private final Predicate<Scene> effect;

  Event(Predicate<Scene> effect) {
    this.effect = effect;
  }

  /** Returns the events that can happen at any moment, without those given under a reason. */
  static List<Event> except(Map<String, List<Event>> reasons) {
    return without(Stream.of(values()).filter(event -> !ENDINGS.contains(event)).toList(), reasons);
  }

  static List<Event> without(List<Event> events, Map<String, List<Event>> reasons) {
    return events.stream()
        .filter(event -> reasons.values().stream().noneMatch(left -> left.contains(event)))
        .toList();
  }

  /** Makes it happen. False if it cannot happen to the case now. */
  boolean strike(Scene scene) {
    try {
      return effect.test(scene);
    } catch (Attempts.Refusal refusal) {
      // No task offered it, so the service is free to refuse.
      scene.watcher().note(this + " was refused: " + refusal.getMessage());
      return false;
    }
  }

  /** Makes it happen, and fails if it cannot. */
  void force(World world, String reference) {
    assertThat(effect.test(Scene.of(world, reference))).as("%s in %s", this, reference).isTrue();
  }
}
