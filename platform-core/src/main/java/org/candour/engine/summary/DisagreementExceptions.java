package org.candour.engine.summary;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyAuditEvent.WorksheetFiled;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.OutsideSendBack;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.summary.ExceptionItem.Settlement;
import org.candour.engine.validation.KnownEntry;

/** Finds where a member, the national Panel or a scrutineer disagreed. */
record DisagreementExceptions(ReviewWork work) {

  private static final String DECIDE_AGAIN = "decide again";

  List<ExceptionItem> items() {
    List<ExceptionItem> items = new ArrayList<>();
    for (ReviewStatus pathway : work.pathways()) {
      items.addAll(dissent(pathway));
      work.entriesOf(pathway)
          .filter(KnownEntry::isActive)
          .forEach(entry -> refusedEndorsement(pathway, entry).ifPresent(items::add));
    }
    Challenges.in(work.caseFile(), work.assessment()).all().stream()
        .filter(this::isAbout)
        .forEach(challenge -> items.add(challenged(challenge)));
    if (work.answersForCase()) {
      verdicts().forEach(items::add);
    }
    return items;
  }

  /** A vote against a decision, and the disagreement that follows it, are one dissent. */
  private List<ExceptionItem> dissent(ReviewStatus pathway) {
    Map<Optional<ReviewStepKey>, ExceptionItem> byStep = new LinkedHashMap<>();
    work.entriesOf(pathway)
        .filter(ReviewFiguresCalculator::showsDissent)
        .forEach(
            entry ->
                byStep.putIfAbsent(
                    ReviewStepKey.from(entry.event()),
                    ReviewWork.settledAtOnce(
                        Detail.MEMBER_DISSENT, work.stepOf(pathway, entry), entry)));
    return List.copyOf(byStep.values());
  }

  /** A decision that the Panel sends back is owed until it is made again, or the review ends. */
  private Optional<ExceptionItem> refusedEndorsement(ReviewStatus pathway, KnownEntry entry) {
    if (!(entry.event() instanceof EndorsementGiven given)
        || !(work.stepOf(pathway, entry).orElse(null) instanceof Step.Endorsement step)
        || !step.owner().isNationalPanel()) {
      return Optional.empty();
    }
    Optional<EndorsementOutcome> outcome = step.outcome(given.outcome());
    if (Challenges.sentBackBy(step, given.outcome()).isEmpty()
        && outcome.flatMap(EndorsementOutcome::instead).isEmpty()) {
      return Optional.empty();
    }
    Optional<ReviewStepKey> decision = Optional.of(new ReviewStepKey(given.review(), step.of()));
    Optional<Settlement> decidedAgain =
        work.journal()
            .active()
            .filter(later -> later.sequence() > entry.sequence())
            .filter(later -> ReviewJournalIndex.completedBy(later.event()).equals(decision))
            .findFirst()
            .map(later -> Settlement.by(later).answering(DECIDE_AGAIN));
    boolean awaited =
        work.assessment().closure().isEmpty()
            && OutsideSendBack.awaiting(pathway, step.of()).isPresent();
    return Optional.of(
        ReviewWork.settledAtOnce(Detail.PANEL_DISAGREED, ReviewWork.step(pathway, step.of()), entry)
            .settled(
                decidedAgain.or(() -> Optional.of(Settlement.by(entry)).filter(any -> !awaited))));
  }

  private boolean isAbout(Challenge challenge) {
    return challenge
        .target()
        .map(target -> work.pathways().stream().anyMatch(each -> target.isIn(each.review())))
        .orElse(work.answersForCase());
  }

  private static ExceptionItem challenged(Challenge challenge) {
    ExceptionItem item =
        ReviewWork.settledAtOnce(
            challenge.isFromPanel() ? Detail.PANEL_DISAGREED : Detail.SCRUTINEER_CHALLENGE,
            challenge.target().flatMap(target -> target.steps().stream().findFirst()),
            challenge.entry());
    return challenge.superseded() && challenge.answer().isEmpty()
        ? item
        : item.settled(challenge.answer().map(answer -> answered(challenge, answer)));
  }

  private static Settlement answered(Challenge challenge, KnownEntry answer) {
    Settlement settlement = Settlement.by(answer);
    return challenge.isDisagreement()
        ? settlement.answering(challenge.isDecidedAgain() ? DECIDE_AGAIN : "the decision stands")
        : settlement.answering("recorded in the case");
  }

  private boolean raisedChallenge(WorksheetFiled worksheet) {
    return work.journal().known().stream()
        .anyMatch(
            entry ->
                entry.event() instanceof ScrutinyEvent.DecisionChallenged challenged
                    && challenged.audit().equals(Optional.of(worksheet.audit())));
  }

  private Stream<ExceptionItem> verdicts() {
    Optional<Step> decision = ReviewOutcome.of(work.review()).map(made -> made.decision().step());
    return work.journal()
        .activeEntries(WorksheetFiled.class)
        .filter(entry -> ScrutinyRules.disagrees(entry.event().answers()))
        .filter(entry -> !raisedChallenge((WorksheetFiled) entry.event()))
        .map(entry -> ReviewWork.settledAtOnce(Detail.AUDIT_VERDICT, decision, entry));
  }
}
