package org.candour.application.common.projection;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.candour.application.common.store.CaseListing;
import org.candour.application.common.store.ReviewerWork;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.Parties;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.tasks.Chase;
import org.candour.engine.validation.KnownEntry;

/** Derives a case's {@link CaseListing} from its assessment. */
public record ListingProjector(CaseFile caseFile, Assessment assessment) {
  public CaseListing project(Parties parties) {
    List<ReviewerWork> reviewers = new ArrayList<>();

    for (ReviewStatus review : assessment.reviews()) {
      Set<String> codes = Parties.reviewers(new ReviewRoles(caseFile, review));
      if (!codes.isEmpty()) {
        reviewers.add(ReviewerWork.of(review, codes, caseFile.journal()));
      }
    }
    return new CaseListing(
        AccessEngine.accessSnapshot(caseFile, assessment, parties),
        reviewers,
        AccessEngine.nameSnapshots(caseFile, assessment),
        Chase.in(caseFile.journal(), assessment.plan()),
        returned(),
        authors(caseFile),
        ProjectionExpiry.of(caseFile, assessment));
  }

  /** Returns the ids of those who have made an entry in a case, with the most recent last. */
  public static List<String> authors(CaseFile caseFile) {
    Set<String> authors = new LinkedHashSet<>();
    for (JournalEntry entry : caseFile.journal()) {
      String author = entry.metadata().by().person().value();
      authors.remove(author);
      authors.add(author);
    }
    return List.copyOf(authors);
  }

  private Map<String, LocalDate> returned() {
    Map<String, LocalDate> days = new TreeMap<>();
    for (KnownEntry known : caseFile.journal().active().toList()) {
      if (known.event() instanceof ProgressEvent.StepDone done) {
        done.agency()
            .filter(agency -> isReturn(done, agency))
            .ifPresent(
                agency ->
                    days.merge(
                        agency,
                        known.happened().day(),
                        BinaryOperator.maxBy(LocalDate::compareTo)));
      }
    }
    return days;
  }

  private boolean isReturn(ProgressEvent.StepDone done, String agency) {
    return AgencyReturn.find(assessment, done.review(), done.step(), agency)
        .filter(
            sent -> sent.review().type().asksForReturn(sent.duty()) && sent.status().isAnswered())
        .isPresent();
  }
}
