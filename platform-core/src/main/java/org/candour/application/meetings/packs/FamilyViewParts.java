package org.candour.application.meetings.packs;

import java.util.List;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.engine.contacts.FamilyView;
import org.candour.engine.validation.Journal;

/** The parts of a pack that pass on the family's views on publication. */
record FamilyViewParts(PackReviewSnapshot snapshot) {
  /** Returns those that had been recorded when the pack was created. */
  List<PackedPart> all() {
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    return FamilyView.in(journal, snapshot.review().review()).stream().map(this::part).toList();
  }

  private PackedPart part(FamilyView view) {
    boolean withdrawn = snapshot.takenBack().contains(view.sequence());
    String text =
        withdrawn
            ? "This was withdrawn after the pack was created."
            : snapshot.unsafe().withholdFrom(view.paragraph());
    List<Passage> passages =
        List.of(
            new Passage.Labelled(
                FamilyView.HEADING, "", List.of(Row.asked("", new Passage.Words(text)))));
    return snapshot
        .part(
            String.valueOf(view.sequence()),
            FamilyView.HEADING,
            "",
            withdrawn ? PackedPart.WITHDRAWN : PackedPart.compiled(passages),
            passages)
        .as(PackedPart.Kind.RECORD);
  }
}
