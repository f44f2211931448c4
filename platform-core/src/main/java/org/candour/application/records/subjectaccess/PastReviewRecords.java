package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.time.LondonTime;

/** Builds the {@link HeldRecord} of an imported review. */
final class PastReviewRecords {
  private PastReviewRecords() {}

  static HeldRecord of(PastReview review) {
    List<RecordSection> sections = new ArrayList<>();
    sections.add(
        section(
            "The review",
            "Referred on "
                + LondonTime.format(review.dates().received())
                + ". Imported from the partnership’s own records.",
            new Passage.Answer("Reference", review.reference()),
            new Passage.Answer("Title", review.title()),
            new Passage.Answer("Notes", review.notes()),
            new Passage.Answer("Imported from", review.source())));
    for (PastItem item : review.items()) {
      String kind =
          switch (item.kind()) {
            case FINDING -> "Finding";
            case RECOMMENDATION -> "Recommendation";
            case ACTION -> "Action";
          };
      sections.add(
          section(
              (kind + " " + item.number()).strip(),
              "",
              new Passage.Answer(kind, item.text()),
              new Passage.Answer("Notes", item.notes()),
              new Passage.Answer("Imported from", item.source())));
    }
    return new HeldRecord(
        new RecordId(RecordId.Kind.HISTORY, review.id()),
        "Past review " + review.reference(),
        CaseSubject.unknown(),
        sections,
        List.of(),
        List.of(),
        List.of());
  }

  private static RecordSection section(String title, String byline, Passage.Answer... answers) {
    return new RecordSection(
        title,
        false,
        byline,
        List.of(),
        Arrays.stream(answers)
            .filter(answer -> !answer.text().isEmpty())
            .<Passage>map(answer -> answer)
            .toList());
  }
}
