package org.candour.application.assurance.scrutiny;

import java.util.Map;
import org.candour.domain.rule.Plural;
import org.candour.engine.scrutiny.SamplingFrame;

/**
 * How many cases a sample would be drawn from.
 *
 * @param auditedBefore how many of them the caller has already audited
 */
public record EligibleCases(SamplingFrame frame, int count, long auditedBefore) {
  static EligibleCases of(ScrutinyAudit audit, SamplingFrame frame) {
    Map<String, String> reviews =
        new AuditSampler(audit.request())
            .decidedReviews(frame, audit.request().person(), audit.request().now());
    return new EligibleCases(
        frame,
        reviews.size(),
        reviews.entrySet().stream()
            .flatMap(
                review ->
                    SampledCase.load(
                        audit.request(),
                        audit.reference(),
                        review.getKey(),
                        review.getValue(),
                        false)
                        .stream())
            .filter(SampledCase::wasAuditedBefore)
            .count());
  }

  /** Says so in a sentence or two. */
  public String displayText() {
    String eligible =
        "You can sample from "
            + frame.decided(count)
            + ". "
            + SamplingFrame.NOT_AUDITABLE
            + " Nor is a decision that is not yet final.";
    if (auditedBefore == 0) {
      return eligible;
    }
    return eligible
        + " You have audited "
        + Plural.choose(count, "it", auditedBefore + " of them")
        + " before. Such a case can be chosen again, but is not audited blind.";
  }
}
