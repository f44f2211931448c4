package org.candour.application.meetings.packs;

import java.util.List;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.time.LondonTime;
import org.candour.engine.reports.ProceedingsUpdate;
import org.candour.engine.validation.Journal;

/**
 * The parts of a pack for the business unit's updates on parallel proceedings. The summary quotes
 * only what is a part of its pack.
 */
record ProceedingsParts(PackReviewSnapshot snapshot) {

  /** Returns those that had been recorded when the pack was created. */
  List<PackedPart> all() {
    Journal journal =
        Journal.of(snapshot.view().withoutRestricted().history()).asOf(snapshot.made());
    return ProceedingsUpdate.in(journal).stream().map(this::part).toList();
  }

  private PackedPart part(ProceedingsUpdate update) {
    long sequence = update.entry().sequence();
    boolean withdrawn = snapshot.takenBack().contains(sequence);
    String heading = ProceedingsUpdate.QUESTION.label();
    String text =
        withdrawn
            ? "This was withdrawn after the pack was created."
            : snapshot.unsafe().withholdFrom(update.text());
    List<Passage> passages =
        List.of(
            new Passage.Labelled(
                heading, "", List.of(Passage.Labelled.Row.asked("", new Passage.Words(text)))));
    return snapshot
        .part(
            String.valueOf(sequence),
            heading,
            ProceedingsUpdate.SOURCE + ", " + LondonTime.format(update.entry().happened().day()),
            withdrawn ? PackedPart.WITHDRAWN : PackedPart.compiled(passages),
            passages)
        .as(PackedPart.Kind.RECORD);
  }
}
