package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the returns of a review that its steps no longer count, because a step was reopened or a
 * later version of the policy removed it. For someone who reads only the review that it opened,
 * every return is an earlier one. They are read from the history that the user may see.
 */
record EarlierReturns(CaseView view, ReviewStatus review) {

  List<ReceivedReturn> read(List<FileView> files) {
    Journal journal = Journal.of(view.history());
    List<KnownEntry> entries =
        journal
            .active()
            .filter(
                known ->
                    ReviewJournalIndex.completedBy(known.event())
                        .filter(key -> key.review().equals(review.review()))
                        .isPresent())
            .toList();
    List<ReceivedReturn> earlier = new ArrayList<>();
    for (KnownEntry entry : entries) {
      if (entry.event() instanceof ProgressEvent.StepDone done
          && done.agency().isPresent()
          && !isSentAgain(entry, done, entries)
          && !(view.reads(review.review()) && isCurrent(entry, done, journal))) {
        duty(review, done.step())
            .map(duty -> ReceivedReturn.earlier(view, asSent(duty, entry, done), entry, files))
            .ifPresent(earlier::add);
      }
    }
    return earlier;
  }

  /** Whether the agency replaced it before anything was decided. */
  private static boolean isSentAgain(
      KnownEntry entry, ProgressEvent.StepDone done, List<KnownEntry> entries) {
    return entries.stream()
        .filter(later -> later.sequence() > entry.sequence())
        .takeWhile(later -> ReviewJournalIndex.outcomeOf(later.event()).isEmpty())
        .anyMatch(
            later ->
                later.event() instanceof ProgressEvent.StepDone again
                    && again.step().equals(done.step())
                    && again.agency().equals(done.agency()));
  }

  private boolean isCurrent(KnownEntry entry, ProgressEvent.StepDone done, Journal journal) {
    return AgencyReturn.find(
            view.assessment(), review.review(), done.step(), done.agency().orElseThrow())
        .flatMap(current -> current.submission(journal))
        .filter(sent -> sent.sequence() == entry.sequence())
        .isPresent();
  }

  /** Returns the step under the latest version in which agencies answered it. */
  private static Optional<Step.Obligation> duty(ReviewStatus review, String id) {
    return review.type().step(id).orElse(null) instanceof Step.Obligation duty
            && duty.owner() instanceof Owner.ByAgency
        ? Optional.of(duty)
        : review.former().flatMap(former -> duty(former.review(), id));
  }

  private AgencyReturn asSent(Step.Obligation duty, KnownEntry entry, ProgressEvent.StepDone done) {
    String agency = done.agency().orElseThrow();
    boolean withheld =
        view.redacted().contains(entry.sequence())
            && done.answer().isEmpty()
            && done.answers().isEmpty();
    String response = withheld ? "" : AgencyReturn.responseLabel(duty, done.answer());
    StepStatus step =
        StepStatus.met(duty, entry, "done", "Done").answeredBy(Map.of(agency, response));
    return new AgencyReturn(review, step, agency);
  }
}
