package org.candour.engine.tasks;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.domain.body.Actor;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent.ReviewContinued;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.CaseAssessor;

/**
 * Dates the task of opening a review that is already decided. That review's limits count from the
 * earlier referral and decision, so they run while it waits to be opened.
 *
 * @param review the review that made the decision
 */
record OpeningDeadlines(CaseFile caseFile, Assessment assessment, ReviewStatus review) {
  private static final String UNOPENED = "unopened review";
  private static final Actor NOBODY = new Actor(new PersonId("nobody"), "");

  /** Returns a step's own deadlines or, if it is such a duty and has no date, the next review's. */
  List<StepDeadline> of(StepStatus duty) {
    if (duty.step().decidedAs().isEmpty() || TaskFactory.due(duty.due()).isPresent()) {
      return duty.due();
    }
    CaseFile opened =
        plus(caseFile, new ReviewOpened(UNOPENED, duty.step().opens().orElseThrow(), "", Map.of()));
    CaseFile decided =
        plus(opened, new ReviewContinued(UNOPENED, review.review(), duty.step().decidedAs()));
    return new CaseAssessor(decided, assessment.knownAt(), assessment.about())
        .assessStatusOnly().review(UNOPENED).stream()
            .flatMap(next -> next.due().stream())
            // A limit that counts from the opening, such as that of a request, has yet to start.
            .filter(due -> due.anchorSequence() <= caseFile.journal().size())
            .toList();
  }

  private CaseFile plus(CaseFile file, JournalEvent event) {
    Instant now = assessment.about();
    int version =
        file.frameworks()
            .on(LondonTime.dayOf(now))
            .map(Framework::version)
            .orElse(review.version());
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(now),
            assessment.knownAt(),
            NOBODY,
            EntryBasis.ACT,
            version,
            file.calendar().version());
    return file.plus(
        new JournalEntry(
            file.subject(), file.journal().size() + 1L, metadata, event, Verdict.plain()));
  }
}
