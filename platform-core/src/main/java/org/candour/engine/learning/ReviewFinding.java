package org.candour.engine.learning;

import java.time.LocalDate;
import org.candour.domain.journal.LearningEvent;

/**
 * Something that a review or matter found.
 *
 * @param sequence the sequence number of the entry that recorded it
 * @param text empty if it has been erased
 */
public record ReviewFinding(
    long sequence, LocalDate day, String text, LearningEvent.FindingClassified filed) {
  public String id() {
    return filed.finding();
  }

  public String review() {
    return filed.review();
  }
}
