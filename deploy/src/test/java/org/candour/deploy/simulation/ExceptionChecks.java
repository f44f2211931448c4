package org.candour.deploy.simulation;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.summary.ExceptionItem.Kind;
import org.candour.engine.summary.ReviewSummary;

/** Compares the exceptions with the tally, and checks that they last. */
record ExceptionChecks(World world, Reading reading) {

  /** Checks what a period counts. */
  void counted(Figures figures) {
    List<String> missed =
        figures.reviewsAndWaiting().stream()
            .filter(
                review ->
                    ExceptionCounts.arising(review, figures.period())
                        .anyMatch(item -> item.detail() == Detail.FIRST_LIMIT_MISSED))
            .map(ReviewSummary::reference)
            .sorted()
            .toList();
    reading.in("First limits missed").expectCounted(missed, Measure.LATE);
    reading
        .in("Counts of exceptions")
        .expect(
            ExceptionCounts.of(figures, world.framework())
                .of(Kind.LIMIT_MISSED)
                .details()
                .getOrDefault(Detail.FIRST_LIMIT_MISSED.label(), 0),
            Measure.LATE);
  }

  /** Checks each case's stored exceptions, and every act since the last check. */
  void cases(ReviewSummaries summaries) {
    for (String reference : world.tally().cases()) {
      TalliedExceptions tallied = world.tally().diary(reference).exceptions();
      CaseState now = CaseState.read(world, reference);
      List<ExceptionItem> stored =
          items(
              summaries.reviews().stream().filter(review -> review.reference().equals(reference)));
      if (!world.tally().review(reference).type.isLedElsewhere()) {
        tallied
            .count(now)
            .forEach(
                (details, expected) -> {
                  long found =
                      stored.stream().filter(item -> details.contains(item.detail())).count();
                  reading.require(
                      found == expected,
                      "%s has %d of %s, but the tally has %d: %s"
                          .formatted(reference, found, details, expected, stored));
                });
      }
      lasting(reference, tallied.takeStates());
    }
  }

  /** Only a correction, a withdrawal or more time can leave a case with fewer of a kind. */
  private void lasting(String reference, List<CaseState> states) {
    List<ExceptionItem> before = List.of();
    long seen = 0;
    for (CaseState state : states) {
      List<ExceptionItem> after =
          items(
              new CaseSummariser(state.file(), state.assessment())
                  .summarise(reference, List.of()).reviews().stream()
                      .flatMap(review -> review.asAt(LondonTime.dayOf(state.now())).stream()));
      List<JournalEvent> acts =
          state.file().journal().stream().skip(seen).map(JournalEntry::event).toList();
      if (acts.stream().noneMatch(ExceptionChecks::mayRemove)) {
        for (Kind kind : Kind.values()) {
          reading.require(
              count(kind, after) >= count(kind, before),
              "%s lost an exception through %s: %s became %s"
                  .formatted(
                      reference,
                      acts.stream().map(act -> act.getClass().getSimpleName()).toList(),
                      before,
                      after));
        }
      }
      before = after;
      seen += acts.size();
    }
  }

  private static boolean mayRemove(JournalEvent act) {
    return act instanceof CorrectionEvent.Corrected
        || act instanceof ReviewEvent.CaseVoided
        || act instanceof ProgressEvent.DeadlineExtended;
  }

  private static List<ExceptionItem> items(Stream<ReviewSummary> reviews) {
    return reviews.flatMap(review -> review.exceptions().items().stream()).toList();
  }

  private static long count(Kind kind, List<ExceptionItem> items) {
    return items.stream().filter(item -> item.kind() == kind).count();
  }
}
