package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FurtherReferralEvent.ReferralAdded;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.RequestedChanges;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepPrerequisites;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.WaitingReasons;
import org.candour.engine.decisions.BodyDecisionValidator;
import org.candour.engine.decisions.CorrectedSitting;
import org.candour.engine.decisions.DisputedMeetingRecords;
import org.candour.engine.decisions.StaleEndorsementCheck;
import org.candour.engine.documents.Gaps;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.OverrideContext;
import org.candour.engine.validation.SupersededEntryCheck;
import org.candour.engine.validation.ValidationResult;

/**
 * Finds the entries that need reconsidering: decisions that would be invalid on current knowledge,
 * reports that broke a rule and were never adopted, and referrals that no review has considered.
 *
 * <p>The decision itself remains in force. The finding is a duty to reconsider it, and clears when
 * it is taken again.
 */
record OpenFindings(CaseFile caseFile, CaseJournalIndex index, List<ReviewStatus> reviews) {

  private static final Reason UNCONSIDERED =
      Reason.integrity("entry", "A referral was added after every review in this case had ended.")
          .withRemedy(
              "Open a review under Manage case. If none is needed, withdraw the referral under History,"
                  + " and then decline it with your reason.");

  List<Attention> all() {
    List<Attention> found = new ArrayList<>();
    SupersededEntryCheck since = new SupersededEntryCheck(index.journal());
    for (KnownEntry known : index.all()) {
      if (!known.hasEffect() && !known.withdrawn() && !since.isSuperseded(known)) {
        breaches(known).forEach(r -> found.add(new Attention(known.sequence(), r)));
      }
    }
    new DisputedMeetingRecords(index.journal()).all(since::isSuperseded).forEach(found::add);
    reviews.forEach(review -> recheckDecisions(review, found));
    found.addAll(laterVersions());
    index
        .journal()
        .activeEntries(ReferralAdded.class)
        .filter(added -> reviews.stream().allMatch(review -> endedBefore(review, added)))
        .forEach(added -> found.add(new Attention(added.sequence(), UNCONSIDERED)));
    return found;
  }

  /** An ending may have only a day, so the order of the entries counts too. */
  private static boolean endedBefore(ReviewStatus review, KnownEntry entry) {
    return review
        .ended()
        .filter(ending -> !ending.when().start().isAfter(entry.entry().metadata().recorded()))
        .map(
            ending ->
                ending
                    .by()
                    .flatMap(step -> review.step(step.id()))
                    .flatMap(StepStatus::sequence)
                    .orElse(0L))
        .filter(sequence -> sequence < entry.sequence())
        .isPresent();
  }

  /** Returns the findings that are left to the business unit: a later version is its signer's. */
  List<Attention> forBusinessUnit(List<Attention> findings) {
    List<Attention> left = new ArrayList<>(findings);
    if (!left.isEmpty()) {
      left.removeAll(laterVersions());
    }
    return left;
  }

  private List<Attention> laterVersions() {
    return reviews.stream()
        .flatMap(review -> new ReviewDocuments(review, index.all()).laterVersions().stream())
        .map(ReviewDocuments.LaterVersion::finding)
        .toList();
  }

  private static List<Reason> breaches(KnownEntry known) {
    return known.entry().verdict().marks().stream()
        .filter(m -> m.kind() == EntryFlag.Kind.BREACH)
        .map(
            m ->
                Reason.integrity("entry", "Recorded, but not valid: " + m.says())
                    .withRemedy(
                        "Repeat the decision or task in line with the procedure. You can"
                            + " adopt what was already recorded."))
        .toList();
  }

  private void recheckDecisions(ReviewStatus review, List<Attention> found) {
    StepPrerequisites prerequisites = new StepPrerequisites(id -> review.step(id).orElseThrow());
    Optional<Framework> framework = caseFile.frameworkOf(review);
    for (StepStatus status : review.steps()) {
      if (status.step() instanceof Step.Decision
          && status.state() == StepStatus.State.MET
          && !status.doneOutside()
          && framework.isPresent()
          && !isFromEarlierReview(review, status)) {
        recheckDecision(framework.get(), review, status, prerequisites, found);
      } else if (status.step() instanceof Step.Endorsement endorsement
          && OutsideApproval.repliedAt(review.type(), endorsement.id()).isEmpty()) {
        new StaleEndorsementCheck(caseFile, index, review)
            .check(endorsement, status)
            .ifPresent(found::add);
      }
    }
  }

  /** A decision that a review only reads as its own is checked in the review that made it. */
  private boolean isFromEarlierReview(ReviewStatus review, StepStatus decision) {
    return index.chain().decided(review.review()).isPresent()
        && decision
            .sequence()
            .flatMap(index.journal()::find)
            .flatMap(entry -> ReviewJournalIndex.reviewOf(entry.event()))
            .filter(review.review()::equals)
            .isEmpty();
  }

  private void recheckDecision(
      Framework framework,
      ReviewStatus review,
      StepStatus status,
      StepPrerequisites prerequisites,
      List<Attention> found) {
    Step.Decision step = (Step.Decision) status.step();
    long sequence = status.sequence().orElse(0L);
    status
        .outcome()
        .flatMap(step::option)
        .filter(o -> !readsErased(o))
        .flatMap(o -> new DecisionOptions(index.facts()).refusal(step, o))
        .filter(r -> overrides(sequence, r).findAny().isEmpty())
        .ifPresent(r -> found.add(new Attention(sequence, notValidNow(r))));
    prerequisites.to(step).first().stream()
        .filter(first -> first.stream().noneMatch(earlier -> isGap(sequence, earlier.step())))
        .filter(
            first -> first.stream().noneMatch(earlier -> isBeingRepeated(earlier, step, review)))
        .forEach(
            first ->
                found.add(
                    new Attention(
                        sequence, notValidNow(WaitingReasons.prerequisiteMissing(step, first)))));
    index.journal().find(sequence).ifPresent(k -> recheckMeeting(framework, status, k, found));
  }

  /** A decision that stands does not lose its ground while a document is changed. */
  private boolean isBeingRepeated(StepStatus earlier, Step decision, ReviewStatus review) {
    return RequestedChanges.in(review, index.all())
        .anyMatch(
            changes -> changes.mayRepeat(earlier.step().id()) && !changes.mayRepeat(decision.id()));
  }

  /** Whether an entry is flagged as having skipped a step, under whichever version it was made. */
  private boolean isGap(long sequence, Step skipped) {
    return index.journal().find(sequence).stream()
        .flatMap(known -> known.entry().verdict().marks().stream())
        .anyMatch(
            flag -> flag.kind() == EntryFlag.Kind.GAP && flag.says().equals(Gaps.before(skipped)));
  }

  /**
   * Returns the flags which record that an entry departed, with a reason, from the rule behind an
   * objection. A departure in the choice of outcome excuses nothing about the meeting.
   */
  private Stream<EntryFlag> overrides(long sequence, Reason objection) {
    Optional<String> rule = objection.rule().map(broken -> broken.id().value());
    return index.journal().find(sequence).stream()
        .flatMap(known -> known.entry().verdict().marks().stream())
        .filter(flag -> flag.kind() == EntryFlag.Kind.OVERRIDDEN && flag.rule().equals(rule));
  }

  /** A validated decision survives a lawful erasure: an erased value never counts against it. */
  private boolean readsErased(DecisionOption option) {
    return option.onlyWhen().map(c -> c.readsErased(index.facts())).orElse(false);
  }

  /**
   * Revalidates the meeting on current knowledge of who attended and which seats they hold in this
   * case, with the votes as cast.
   */
  private void recheckMeeting(
      Framework framework, StepStatus status, KnownEntry decision, List<Attention> found) {
    Optional<Sitting> basedOn = decision.event().basedOnSitting();
    Optional<Owner.OfBody> body = body(status, decision, index.facts());
    if (basedOn.isPresent() && body.isPresent()) {
      ValidationResult result = new ValidationResult();
      new BodyDecisionValidator(
              framework,
              index.facts(),
              decision.happened().day(),
              status.step(),
              body.get(),
              status.escalationPosition(),
              result)
          .validate(Optional.of(CorrectedSitting.of(decision, basedOn.get(), index.journal())));
      result.refusals(OverrideContext.anonymous(Optional.empty())).stream()
          .filter(r -> overrides(decision.sequence(), r).allMatch(DecisionOptions::isAgainstPolicy))
          .map(OpenFindings::notValidNow)
          .forEach(r -> found.add(new Attention(decision.sequence(), r)));
    }
  }

  /** Returns the body that took the decision at a meeting, if any. */
  static Optional<Owner.OfBody> body(StepStatus status, KnownEntry decision, Facts facts) {
    return decision.event().basedOnSitting().isPresent()
            && status.takenBy(facts).orElse(null) instanceof Owner.OfBody body
        ? Optional.of(body)
        : Optional.empty();
  }

  private static Reason notValidNow(Reason reason) {
    return new Reason(
        reason.kind(),
        "This decision remains in effect, but it would not have been valid on the"
            + " information now recorded. "
            + reason.message(),
        Optional.of("Review the decision, and record a new one if it needs to change."),
        reason.rule(),
        reason.field());
  }
}
