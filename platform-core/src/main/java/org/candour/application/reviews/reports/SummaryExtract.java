package org.candour.application.reviews.reports;

import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.engine.reports.ReportBoxIds;

/** Cuts narrative that is too long for page 1 down to its first whole sentences. */
final class SummaryExtract {
  private final StringBuilder taken = new StringBuilder();
  private boolean full;

  private SummaryExtract() {}

  /** Returns the opening that fits; empty if even the first sentence or list does not. */
  static List<NarrativePart> of(List<NarrativePart> parts) {
    SummaryExtract extract = new SummaryExtract();
    List<NarrativePart> opening = new ArrayList<>();
    for (NarrativePart part : parts) {
      List<Passage> passages = new ArrayList<>();
      part.passages().forEach(passage -> extract.take(passage).ifPresent(passages::add));
      if (!passages.isEmpty() && passages.get(passages.size() - 1) instanceof Passage.Subheading) {
        passages.remove(passages.size() - 1);
      }
      if (!passages.isEmpty()) {
        opening.add(part.withPassages(passages));
      }
    }
    return opening;
  }

  private Optional<Passage> take(Passage passage) {
    if (!(passage instanceof Passage.Words words)) {
      return Optional.of(passage)
          .filter(whole -> fits(PlainPassages.texts(whole).collect(Collectors.joining(" "))));
    }
    BreakIterator sentences = BreakIterator.getSentenceInstance(Locale.UK);
    sentences.setText(words.text());
    int end = 0;
    for (int next = sentences.next();
        next != BreakIterator.DONE && fits(words.text().substring(end, next));
        next = sentences.next()) {
      end = next;
    }
    return end == 0
        ? Optional.empty()
        : Optional.of(new Passage.Words(words.text().substring(0, end).strip()));
  }

  /** Nothing fits after the first text that does not, so that the extract has no gap. */
  private boolean fits(String text) {
    full = full || !ReportBoxIds.fitsSummary(taken.append(' ').append(text).toString());
    return !full;
  }
}
