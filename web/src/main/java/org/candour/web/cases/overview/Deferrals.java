package org.candour.web.cases.overview;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.DeferralEntries;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The times that a decision was put off, from the entries that the reader can see. */
record Deferrals(Step decision, int count, KnownEntry latest) {
  /** Returns empty if it was never deferred. A draft that is sent back is not a deferral. */
  static Optional<Deferrals> of(Step decision, ReviewStatus review, CaseView view) {
    List<KnownEntry> entries =
        view.reads(review.review())
            ? DeferralEntries.of(decision, review, Journal.of(view.history()))
            : List.of();
    return entries.isEmpty()
        ? Optional.empty()
        : Optional.of(new Deferrals(decision, entries.size(), entries.get(entries.size() - 1)));
  }

  String sentence() {
    return "Deferred "
        + Plural.times(count)
        + (count == 1 ? ", on " : ", most recently on ")
        + LondonTime.format(latest.happened().day())
        + ".";
  }
}
