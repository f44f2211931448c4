package org.candour.engine.challenges;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Reads the challenges in a case's journal, or in the part of it that a reader may see. */
public record Challenges(Journal journal, Assessment assessment, FrameworkHistory frameworks) {
  public static Challenges in(CaseFile caseFile, Assessment assessment) {
    return new Challenges(
        caseFile.journal().asOf(assessment.knownAt()), assessment, caseFile.frameworks());
  }

  /** Counts a case's current scrutineer's notes. */
  public static int countNotes(Journal journal) {
    return (int) journal.activeEntries(ScrutinyNoted.class).count();
  }

  /** Returns those that have not been withdrawn, oldest first. */
  public List<Challenge> all() {
    return journal.active().flatMap(entry -> read(entry).stream()).toList();
  }

  public List<Challenge> open() {
    return all().stream().filter(Challenge::isOpen).toList();
  }

  /** Returns the open ones that something may have to wait for. */
  public List<Challenge> blocking() {
    return open().stream().filter(challenge -> !challenge.isDisagreement()).toList();
  }

  /**
   * Returns the disagreements of auditors and the national Panel, answered or not, oldest first.
   */
  public List<Challenge> disagreements() {
    return all().stream().filter(Challenge::isDisagreement).toList();
  }

  public Optional<Challenge> find(long sequence) {
    return journal.find(sequence).filter(KnownEntry::isActive).flatMap(this::read);
  }

  /** Returns the refusal of something that waits for this many answers. */
  public static Reason refusal(int open) {
    return Reason.integrity(
            "challenge",
            Plural.choose(
                open,
                "A challenge from the scrutineer needs a response.",
                open + " challenges from the scrutineer need a response."))
        .withRemedy("The authors or the business unit must answer first.");
  }

  /** Returns the ids of the steps that an outcome sends back or asks to have reconsidered. */
  public static Set<String> sentBackBy(Step step, String outcome) {
    if (step instanceof Step.Endorsement endorsement
        && endorsement
            .outcome(outcome)
            .filter(
                given ->
                    given.invitesReconsideration()
                        || given.effect() == EndorsementOutcome.Effect.RETURNS)
            .isPresent()) {
      return Set.of(endorsement.of());
    }
    return step.effect(outcome).reopens();
  }

  private Optional<Challenge> read(KnownEntry entry) {
    if (entry.event() instanceof ScrutinyEvent.ScrutinyNoted noted
        && noted.note() == ScrutinyEvent.ScrutinyNoted.Note.CHALLENGE) {
      return Optional.of(
          new Challenge(
              entry,
              new ChallengeSubjects(assessment).ofNote(noted.about()),
              Challenge.textOf(entry, Stream.of(ScrutinyEvent.ScrutinyNoted.TEXT)),
              answerTo(entry),
              false));
    }
    if (entry.event() instanceof ScrutinyEvent.DecisionChallenged challenged) {
      return assessment
          .review(challenged.review())
          .map(
              review ->
                  disagreement(
                      entry,
                      review,
                      challenged.step(),
                      Stream.of(ScrutinyEvent.ScrutinyNoted.TEXT)));
    }
    if (entry.event() instanceof ProgressEvent.StepDone done
        && PanelView.disagrees(entry, frameworks)) {
      return assessment.review(done.review()).flatMap(review -> readPanelView(entry, done, review));
    }
    if (ReviewJournalIndex.outcomeOf(entry.event()).isEmpty() || entry.isOutside()) {
      return Optional.empty();
    }
    ReviewStepKey key = ReviewStepKey.from(entry.event()).orElseThrow();
    return assessment.review(key.review()).flatMap(review -> readAtStep(entry, review, key));
  }

  /** Recording the Panel's view of one decision again raises no second challenge. */
  private Optional<Challenge> readPanelView(
      KnownEntry entry, ProgressEvent.StepDone done, ReviewStatus review) {
    PanelView view = new PanelView(journal, frameworks, review);
    return view.decisionBefore(entry.sequence())
        .filter(
            decision ->
                view.disagreementAfter(decision).orElse(entry).sequence() == entry.sequence())
        .flatMap(decision -> ReviewStepKey.from(decision.event()))
        .map(
            key ->
                disagreement(entry, review, key.step(), done.answers().keySet().stream().sorted()));
  }

  private Challenge disagreement(
      KnownEntry entry, ReviewStatus review, String decision, Stream<String> textKeys) {
    return new Challenge(
        entry,
        Optional.of(ChallengeSubjects.ofSteps(review, Set.of(decision))),
        Challenge.textOf(entry, textKeys),
        answerTo(entry),
        false);
  }

  private Optional<Challenge> readAtStep(KnownEntry entry, ReviewStatus review, ReviewStepKey key) {
    String outcome = ReviewJournalIndex.outcomeOf(entry.event()).orElseThrow();
    return review
        .type()
        .step(key.step())
        .filter(step -> !sentBackBy(step, outcome).isEmpty() && isScrutineers(step, review))
        .map(
            step ->
                new Challenge(
                    entry,
                    Optional.of(ChallengeSubjects.ofSteps(review, sentBackBy(step, outcome))),
                    Challenge.textOf(
                        entry, step.questions().stream().map(question -> question.field().id())),
                    answerTo(entry),
                    wasPassedAfter(entry, step)));
  }

  private boolean isScrutineers(Step step, ReviewStatus review) {
    return step.owner() instanceof Owner.HolderOf holder
        && frameworks
            .version(review.version())
            .filter(
                version ->
                    ScrutinyRules.scrutinises(
                        holder, version.scrutinyPosts(), version.matterTypes()))
            .isPresent();
  }

  private boolean wasPassedAfter(KnownEntry challenge, Step step) {
    return journal
        .active()
        .filter(later -> later.sequence() > challenge.sequence())
        .filter(
            later ->
                ReviewStepKey.from(later.event()).equals(ReviewStepKey.from(challenge.event())))
        .flatMap(later -> ReviewJournalIndex.outcomeOf(later.event()).stream())
        .anyMatch(outcome -> sentBackBy(step, outcome).isEmpty());
  }

  private Optional<KnownEntry> answerTo(KnownEntry challenge) {
    return journal
        .active()
        .filter(
            entry ->
                (entry.event() instanceof ScrutinyEvent.ChallengeAnswered answer
                        && answer.sequence() == challenge.sequence())
                    || (entry.event() instanceof ScrutinyEvent.DecisionReopened reopened
                        && reopened.sequence() == challenge.sequence()))
        .findFirst();
  }
}
