package org.candour.engine.reports;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UnapprovedSending;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.Gaps;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The rule, in every framework, that a report is approved before it is sent. */
public final class SendingRule {
  private SendingRule() {}

  /**
   * Whether a report of the decisions that now stand is signed off, or was approved elsewhere and
   * is attached.
   */
  public static boolean isMet(ReviewStatus review, List<JournalEntry> journal) {
    return isSignedOff(review, journal) || hasOutsideReport(review, journal);
  }

  private static boolean hasOutsideReport(ReviewStatus review, List<JournalEntry> journal) {
    return ReviewDocuments.of(review, journal)
        .outsideReport()
        .filter(report -> !isForEarlierDecision(report, review, journal))
        .isPresent();
  }

  /** Whether a decision that was made before a report was attached no longer stands. */
  private static boolean isForEarlierDecision(
      DocumentVersion report, ReviewStatus review, List<JournalEntry> journal) {
    long attached = report.sequence();
    return review.type().report().stream()
        .flatMap(template -> template.decisions().stream())
        .flatMap(id -> review.step(id).stream())
        .filter(
            step ->
                wasTakenBefore(
                    attached, new ReviewStepKey(review.review(), step.step().id()), journal))
        .anyMatch(
            step ->
                !step.isDone()
                    || step.sequence()
                        .filter(
                            decided ->
                                decided > attached || wasReplacedAt(attached, decided, journal))
                        .isPresent());
  }

  private static boolean wasTakenBefore(
      long sequence, ReviewStepKey step, List<JournalEntry> journal) {
    return journal.stream()
        .filter(entry -> entry.sequence() < sequence)
        .anyMatch(entry -> ReviewJournalIndex.completedBy(entry.event()).equals(Optional.of(step)));
  }

  /** Whether the review's report is signed off with the decisions that now stand. */
  public static boolean isSignedOff(ReviewStatus review, List<JournalEntry> journal) {
    return ReportStatus.of(review.review(), journal).state() == ReportStatus.State.SIGNED_OFF
        && !isSuperseded(review, journal);
  }

  /** Whether a decision has been reopened, withdrawn or retaken since the report was submitted. */
  public static boolean isSuperseded(ReviewStatus review, List<JournalEntry> journal) {
    Optional<JournalEntry> submission = ReportStatus.of(review.review(), journal).fixedVersion();
    Optional<ReportTemplate> template = review.type().report();
    if (submission.isEmpty() || template.isEmpty()) {
      return false;
    }
    long submitted = submission.get().sequence();
    return !ReportStatus.isDecided(review, template.get())
        || template.get().decisions().stream()
            .flatMap(id -> review.step(id).flatMap(StepStatus::sequence).stream())
            .anyMatch(decided -> decided > submitted || wasReplacedAt(submitted, decided, journal));
  }

  /** Withdrawing a retaken decision restores the one before it, which the report does not give. */
  private static boolean wasReplacedAt(long submitted, long decided, List<JournalEntry> journal) {
    Journal then =
        Journal.of(journal.stream().filter(entry -> entry.sequence() < submitted).toList());
    Optional<ReviewStepKey> step =
        then.find(decided).flatMap(entry -> ReviewStepKey.from(entry.event()));
    return then.activeEntries(DecisionEvent.DecisionMade.class)
        .anyMatch(
            entry -> entry.sequence() > decided && ReviewStepKey.from(entry.event()).equals(step));
  }

  /**
   * Returns the refusal of a step that has no report to send. A decision never waits for the report
   * that describes it.
   */
  public static Optional<Reason> refusal(
      ReviewStatus review, String step, List<JournalEntry> journal) {
    return review
        .type()
        .report()
        .filter(report -> report.sentAt().contains(step) && !report.decisions().contains(step))
        .filter(report -> !isMet(review, journal))
        .map(
            report ->
                Reason.input(
                        ReviewDocument.OUTSIDE_REPORT,
                        "The "
                            + report.nameInSentence()
                            + " has not been signed off"
                            + (isSuperseded(review, journal)
                                    || ReviewDocuments.of(review, journal)
                                        .outsideReport()
                                        .isPresent()
                                ? " since the decision changed."
                                : "."))
                    .withRemedy(
                        "Get it signed off, or attach the report that was approved outside Candour."));
  }

  /** Adds that refusal to an offer to complete the step. */
  public static Offer applyTo(Offer offer, ReviewStatus review, List<JournalEntry> journal) {
    return refusal(review, offer.step(), journal)
        .filter(
            reason ->
                Set.of(Offer.Act.DO, Offer.Act.DECIDE, Offer.Act.ENDORSE).contains(offer.act()))
        .map(reason -> Stream.concat(offer.refused().stream(), Stream.of(reason)).toList())
        .map(
            reasons ->
                new Offer(
                    offer.act(),
                    offer.step(),
                    offer.label(),
                    reasons,
                    offer.options(),
                    offer.questions()))
        .orElse(offer);
  }

  /**
   * Returns the task, for any user, that must be done before a decided review's report is sent.
   * Empty once the rule is met.
   */
  public static Optional<String> outstanding(ReviewStatus review, List<JournalEntry> journal) {
    ReportStatus.State state = ReportStatus.of(review.review(), journal).state();
    String verb =
        switch (state) {
          case AWAITING_SIGN_OFF -> "Sign off the ";
          case CHANGES_REQUESTED -> "Make the chair’s changes to the ";
          case DRAFT, SIGNED_OFF -> "Prepare the ";
        };
    return review
        .type()
        .report()
        .filter(template -> !isMet(review, journal))
        .filter(template -> ReportStatus.isDecided(review, template))
        .filter(template -> !wasSentOutside(review, template))
        .map(template -> verb + template.nameInSentence());
  }

  /**
   * Returns the last day for sending a report, while that is outstanding. A deadline outranks a
   * target.
   */
  public static Optional<LocalDate> dueDate(ReviewStatus review, ReportTemplate template) {
    return review
        .stepsSending(template)
        .flatMap(step -> step.due().stream())
        .filter(StepDeadline::isOpen)
        .filter(deadline -> deadline.dueBefore().isPresent())
        .min(Comparator.comparing(StepDeadline::target).thenComparing(StepDeadline.SOONEST))
        .flatMap(StepDeadline::dueBefore)
        .map(LondonTime::lastDay);
  }

  /** Returns the meeting that made the last of a report's decisions to be made at one. */
  public static Optional<Sitting> decidingMeeting(
      ReviewStatus review, ReportTemplate template, Journal journal) {
    return template.decisions().stream()
        .flatMap(id -> review.step(id).flatMap(StepStatus::sequence).stream())
        .flatMap(sequence -> journal.stream().filter(entry -> entry.sequence() == sequence))
        .flatMap(entry -> entry.event().basedOnSitting().stream())
        .reduce((earlier, later) -> later);
  }

  /**
   * Whether a step is for a group's chair to send the report, and this person chaired the meeting
   * that it reports. They sign it off, although the chair may since have passed to someone else.
   */
  public static boolean isSentByChairOfMeeting(
      ReviewStatus review, Step step, PersonId person, Journal journal) {
    return step.owner() instanceof Owner.ChairOf chair
        && review
            .type()
            .report()
            .filter(report -> report.sentAt().contains(step.id()))
            .flatMap(report -> decidingMeeting(review, report, journal))
            .filter(meeting -> meeting.body().equals(chair.body()))
            .flatMap(Sitting::chair)
            .filter(person::equals)
            .isPresent();
  }

  /** Whether the report went out before the review was added to the service. */
  public static boolean wasSentOutside(ReviewStatus review, ReportTemplate template) {
    return review.stepsSending(template).anyMatch(StepStatus::doneOutside);
  }

  /**
   * Whether a step was recorded with no report or an earlier one, and the signed report has yet to
   * go.
   */
  public static boolean isOwedAgain(
      ReviewStatus review, StepStatus step, List<JournalEntry> journal) {
    return (Gaps.lacksReport(review, step, Journal.of(journal)) && isSignedOff(review, journal))
        || hasCorrectionToSend(review, step, journal);
  }

  /** Whether a step sent a report, and a later version has been signed off but not sent. */
  public static boolean hasCorrectionToSend(
      ReviewStatus review, StepStatus step, List<JournalEntry> journal) {
    if (step.state() != StepStatus.State.MET
        || step.doneOutside()
        || !step.step().needsOnlyAnswers()
        || review.sendingSteps().noneMatch(sending -> sending.step().id().equals(step.step().id()))
        || !isSignedOff(review, journal)) {
      return false;
    }
    Optional<KnownEntry> first =
        step.sequence()
            .flatMap(Journal.of(journal)::find)
            .filter(sent -> !UnapprovedSending.is(sent));
    return first.isPresent()
        && SignedVersion.current(review, journal)
            .filter(version -> version.sent().isEmpty())
            .filter(version -> version.signOff().sequence() > first.get().sequence())
            .isPresent();
  }

  /** Whether a day on which a step is said to have sent the report is before its sign-off. */
  public static boolean isBeforeSignOff(
      ReviewStatus review, String step, LocalDate sent, List<JournalEntry> journal) {
    return review.type().report().filter(report -> report.sentAt().contains(step)).isPresent()
        && isSignedOff(review, journal)
        && !hasOutsideReport(review, journal)
        && SignedVersion.current(review, journal)
            .filter(version -> sent.isBefore(version.signedOn()))
            .isPresent();
  }
}
