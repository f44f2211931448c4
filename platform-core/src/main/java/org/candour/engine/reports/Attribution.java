package org.candour.engine.reports;

import java.util.List;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.Provenance;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.KnownEntry;

/** Where copied text came from and when, so that a reader does not take it to be true today. */
public record Attribution(String source, String date) {

  private static final String NO_DATE = "date not recorded";
  private static final Pattern AT_END_OF_LINE = Pattern.compile("(?m) \\(Source: .*\\)$");

  /** Cites the answer to a question in an entry, with the date of its latest correction. */
  public static Attribution of(
      String source, KnownEntry entry, String question, List<KnownEntry> journal) {
    String given =
        entry.provenance() == Provenance.OUTSIDE_UNDATED
            ? NO_DATE
            : LondonTime.format(entry.happened().day());
    String corrected =
        journal.stream()
            .filter(
                later ->
                    later.isActive()
                        && !later.entry().isRedaction()
                        && later.event() instanceof CorrectionEvent.Corrected correction
                        && correction.sequence() == entry.sequence()
                        && correction.field().equals(question))
            .reduce((earlier, later) -> later)
            .map(later -> ", corrected " + LondonTime.format(later.happened().day()))
            .orElse("");
    return new Attribution(source, given + corrected);
  }

  /** Cites a fact of the case, dated by the entry that last gave it this value. */
  public static Attribution ofFact(String fact, Value value, List<KnownEntry> journal) {
    String source = "Case details";
    return journal.stream()
        .filter(
            entry ->
                entry.isActive()
                    && new Facts(entry.event().answers()).of(fact).equals(value.open()))
        .reduce((earlier, later) -> later)
        .map(entry -> of(source, entry, fact, journal))
        .orElse(new Attribution(source, NO_DATE));
  }

  public boolean isDated() {
    return !date.startsWith(NO_DATE);
  }

  /** Returns the text followed by this attribution. */
  public String after(String text) {
    return text + " (Source: " + source + ", " + date + ")";
  }

  /** Returns the text after the name of its source. */
  public String before(String text) {
    return source + ": " + text;
  }

  /** Returns a text without what {@link #after} added to its lines. */
  public static String removeFrom(String text) {
    return AT_END_OF_LINE.matcher(text).replaceAll("");
  }
}
