package org.candour.web.cases.overview;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The times that a decision was put off, from the entries that the reader can see. */
record Deferrals(Step decision, int count, KnownEntry latest) {
  /** Returns empty if it was never deferred. A draft that is sent back is not a deferral. */
  static Optional<Deferrals> of(Step decision, ReviewStatus review, CaseView view) {
    if (review.type().isMatter() || decision.signsOffDocument() || !view.reads(review.review())) {
      return Optional.empty();
    }
    List<KnownEntry> entries =
        Journal.of(view.history())
            .active()
            .filter(
                known ->
                    ReviewJournalIndex.decidedOption(known.event())
                        .filter(decision::goesBack)
                        .isPresent())
            .filter(
                known ->
                    ReviewJournalIndex.completedBy(known.event())
                        .filter(
                            key ->
                                key.review().equals(review.review())
                                    && key.step().equals(decision.id()))
                        .isPresent())
            .toList();
    return entries.stream()
        .max(
            Comparator.comparing((KnownEntry known) -> known.happened().day())
                .thenComparingLong(KnownEntry::sequence))
        .map(latest -> new Deferrals(decision, entries.size(), latest));
  }

  String sentence() {
    return "Deferred "
        + Plural.times(count)
        + (count == 1 ? ", on " : ", most recently on ")
        + LondonTime.format(latest.happened().day())
        + ".";
  }
}
