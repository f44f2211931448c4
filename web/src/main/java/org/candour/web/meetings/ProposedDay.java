package org.candour.web.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.time.When;
import org.candour.web.form.Submitted;

/**
 * The warnings about a proposed meeting date. Submitting the same date again confirms it.
 *
 * @param day the date that the warnings concern
 */
public record ProposedDay(String day, List<String> notes) {
  /** The hidden field that holds the date about which the user was already warned. */
  private static final String MEANT = "meant";

  static ProposedDay of(Optional<When> when, List<String> notes) {
    return new ProposedDay(when.map(w -> w.day().toString()).orElse(""), notes);
  }

  /** Whether there are warnings that the user has not yet seen. */
  boolean asks(Submitted said) {
    return !notes.isEmpty() && !said.is(MEANT, day);
  }
}
