package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepPrerequisites;
import org.candour.engine.assessment.StepReader;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.decisions.BodyDecisionValidator;
import org.candour.engine.decisions.CorrectedSitting;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.OverrideContext;
import org.candour.engine.validation.SupersededEntryCheck;
import org.candour.engine.validation.ValidationResult;

/**
 * Finds the entries that need reconsidering: decisions that would be invalid on current knowledge,
 * and reports that broke a rule and were never adopted.
 *
 * <p>The decision itself remains in force. The finding is a duty to reconsider it, and clears when
 * it is taken again.
 */
record OpenFindings(CaseFile caseFile, CaseJournalIndex record, List<ReviewStatus> reviews) {

  List<Attention> all() {
    List<Attention> found = new ArrayList<>();
    SupersededEntryCheck since = new SupersededEntryCheck(record.all());
    for (KnownEntry known : record.all()) {
      if (!known.hasEffect() && !known.withdrawn() && !since.isSuperseded(known)) {
        breaches(known).forEach(r -> found.add(new Attention(known.place(), r)));
      }
    }
    new DisputedMeetingRecords(record.all()).all(since::isSuperseded).forEach(found::add);
    reviews.forEach(review -> recheckDecisions(review, found));
    return found;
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
    StepPrerequisites way = new StepPrerequisites(id -> review.step(id).orElseThrow());
    Optional<Framework> framework = caseFile.frameworks().version(review.version());
    for (StepStatus standing : review.steps()) {
      if (standing.step() instanceof Step.Decision step
          && standing.state() == StepStatus.State.MET
          && framework.isPresent()) {
        recheckDecision(framework.get(), step, standing, way, found);
      } else if (standing.step() instanceof Step.Endorsement endorsement) {
        new StaleEndorsementCheck(caseFile, record, review)
            .check(endorsement, standing)
            .ifPresent(found::add);
      }
    }
  }

  private void recheckDecision(
      Framework framework,
      Step.Decision step,
      StepStatus standing,
      StepPrerequisites way,
      List<Attention> found) {
    long place = standing.place().orElse(0L);
    standing
        .outcome()
        .flatMap(step::option)
        .filter(o -> !readsErased(o))
        .flatMap(o -> new DecisionOptions(record.facts()).unavailableReason(step, o))
        .ifPresent(r -> found.add(new Attention(place, notValidNow(r))));
    way.to(step)
        .first()
        .forEach(
            first ->
                found.add(
                    new Attention(
                        place, notValidNow(StepReader.prerequisiteMissing(step, first)))));
    record.all().stream()
        .filter(k -> k.place() == place)
        .findFirst()
        .ifPresent(k -> recheckMeeting(framework, standing, k, found));
  }

  /** A validated decision survives a lawful erasure: an erased value never counts against it. */
  private boolean readsErased(DecisionOption option) {
    return option.onlyWhen().map(c -> c.readsErased(record.facts())).orElse(false);
  }

  /**
   * Revalidates the meeting on current knowledge of who attended and which seats they hold in this
   * case, with the votes as cast.
   */
  private void recheckMeeting(
      Framework framework, StepStatus standing, KnownEntry decision, List<Attention> found) {
    Optional<Sitting> rests = decision.what().basedOnSitting();
    Optional<Owner.OfBody> body = body(standing, decision, record.facts());
    if (rests.isPresent() && body.isPresent()) {
      ValidationResult judgement = new ValidationResult();
      new BodyDecisionValidator(
              framework,
              record.facts(),
              decision.happened().day(),
              standing.step(),
              body.get(),
              standing.escalationPosition(),
              judgement)
          .validate(Optional.of(CorrectedSitting.of(decision, rests.get(), record.all())));
      judgement.refusals(OverrideContext.anonymous(Optional.empty())).stream()
          .map(OpenFindings::notValidNow)
          .forEach(r -> found.add(new Attention(decision.place(), r)));
    }
  }

  /** Returns the body that took the decision at a meeting, if any. */
  static Optional<Owner.OfBody> body(StepStatus standing, KnownEntry decision, Facts facts) {
    return decision.what().basedOnSitting().isPresent()
            && standing.takenBy(facts).orElse(null) instanceof Owner.OfBody body
        ? Optional.of(body)
        : Optional.empty();
  }

  private static Reason notValidNow(Reason reason) {
    return new Reason(
        reason.kind(),
        "This decision remains in effect, but it would not have been valid on the"
            + " information now recorded. "
            + reason.says(),
        Optional.of("Review the decision, and record a new one if it needs to change."),
        reason.rule(),
        reason.field());
  }
}
