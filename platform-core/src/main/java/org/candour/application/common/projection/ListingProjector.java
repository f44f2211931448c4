package org.candour.application.common.projection;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.candour.application.common.store.CaseListing;
import org.candour.application.common.store.ReviewerWork;
import org.candour.engine.Engine;
import org.candour.engine.access.Parties;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewPhase;

/** Derives a case's {@link CaseListing} from its assessment. */
public record ListingProjector(CaseFile caseFile, Assessment assessment) {
  public CaseListing project(Parties parties) {
    List<ReviewerWork> reviewers = new ArrayList<>();
    Map<String, List<ReviewPhase>> phases = new TreeMap<>();
    for (ReviewStatus review : assessment.reviews()) {
      Set<String> codes = Parties.reviewers(new ReviewRoles(caseFile, review));
      if (!codes.isEmpty()) {
        reviewers.add(ReviewerWork.of(review, codes, caseFile.journal()));
      }
      if (review.ended().isEmpty() || !review.withoutReport().isEmpty()) {
        phases.put(review.review(), ReviewPhase.reachedBy(review));
      }
    }
    return new CaseListing(
        Engine.accessSnapshot(caseFile, assessment, parties),
        reviewers,
        phases,
        ProjectionExpiry.of(caseFile, assessment));
  }
}
