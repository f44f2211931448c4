package org.candour.engine.scrutiny;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Plural;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessRecord;

/**
 * The population of a sample: cases whose first referral was received within these dates
 * (Europe/London) and that have a review of this kind.
 *
 * @param concept the review type in the shared vocabulary; empty for any
 * @param to the last day, not before the first
 */
@Stored
public record SamplingFrame(LocalDate from, LocalDate to, Optional<String> concept) {

  /** Explains why an audit's population can be smaller than the decisions on the overview. */
  public static final String NOT_AUDITABLE =
      "Imported reviews, and cases that the auditor cannot read, are not eligible.";

  /**
   * Returns whether a case is in the population for a person, as known at an instant. A case in
   * which they have a conflict of interest is not.
   */
  public boolean includes(CaseFile caseFile, PersonId person, Instant known) {
    CaseFile then = caseFile.withJournal(upTo(caseFile.journal(), known));
    return !then.journal().isEmpty()
        && !AccessRecord.of(then.journal()).excluded().containsKey(person)
        && includes(new ReviewFiguresCalculator(then, known).all());
  }

  private boolean includes(List<ReviewFigures> reviews) {
    return !reviews.isEmpty()
        && covers(reviews.get(0).received())
        && reviews.stream().anyMatch(r -> concept.map(r.concept()::equals).orElse(true));
  }

  private boolean covers(LocalDate day) {
    return !day.isBefore(from) && !day.isAfter(to);
  }

  private static List<JournalEntry> upTo(List<JournalEntry> journal, Instant known) {
    return journal.stream().filter(e -> !e.metadata().recorded().isAfter(known)).toList();
  }

  /** Returns a phrase to follow a number: "cases referred from ... to ...". */
  public String displayText() {
    return cases(0);
  }

  /** Returns that phrase in the form that agrees with this number. */
  public String cases(int count) {
    return Plural.choose(count, "case ", "cases ") + referred();
  }

  /** Returns a phrase such as "1 decided case referred from ... to ...". */
  public String decided(int count) {
    return Plural.count(count, "decided case") + " " + referred();
  }

  private String referred() {
    return "referred from "
        + LondonTime.format(from)
        + " to "
        + LondonTime.format(to)
        + concept.map(c -> " with a review of type “" + c + "”").orElse("");
  }
}
