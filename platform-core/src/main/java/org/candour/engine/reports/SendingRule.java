package org.candour.engine.reports;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.ReviewDocuments;

/** The rule, in every framework, that a report is approved before it is sent. */
public final class SendingRule {
  private SendingRule() {}

  /** Whether the review's report is signed off, or one that was approved elsewhere is attached. */
  public static boolean isMet(ReviewStatus review, List<JournalEntry> journal) {
    return ReportStatus.of(review.review(), journal).state() == ReportStatus.State.SIGNED_OFF
        || ReviewDocuments.of(review, journal).hasOutsideReport();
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
                        "The " + report.nameInSentence() + " has not been signed off.")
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
}
