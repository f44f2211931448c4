package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Optional;
import org.candour.application.reviews.actions.ProposalText;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.journal.ProposalEvent;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The part of a pack that lists a review's proposed recommendations and actions. */
record ProposalsPart(PackReviewSnapshot snapshot) {
  /** Returns them as they stood when the pack was created. Empty if there were none. */
  Optional<PackedPart> part() {
    String review = snapshot.review().review();
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    PlanProposals proposals = PlanProposals.in(journal);
    List<Row> rows =
        proposals.ofReview(review).stream()
            .map(proposal -> ProposalText.of(proposal, proposals, snapshot.view()))
            .map(
                text ->
                    Row.asked(
                        text.name(),
                        new Passage.Words(snapshot.unsafe().withholdFrom(text.paragraph()))))
            .toList();
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    long changed =
        journal
            .activeEntries(ProposalEvent.class)
            .filter(known -> ((ProposalEvent) known.event()).review().equals(review))
            .mapToLong(KnownEntry::sequence)
            .max()
            .orElseThrow();
    String title = "Proposed recommendations and actions";
    List<Passage> passages = List.of(new Passage.Labelled(title, "Not yet agreed", rows));
    return Optional.of(
        snapshot
            .part("proposed-" + changed, title, "", PackedPart.compiled(passages), passages)
            .as(PackedPart.Kind.RECORD));
  }
}
