package org.candour.engine.text;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.time.LondonTime;

/**
 * The title and details of one entry.
 *
 * @param step the step whose questions its answers belong to; empty for a referral
 */
record EntryText(String title, String step, List<String> sentences) {
  /** The text for an event that has no description of its own. */
  static final EntryText GENERIC = of("Recorded");

  static EntryText of(String title, String... sentences) {
    return new EntryText(title, "", List.of(sentences));
  }

  static EntryText of(String title, String step, List<String> sentences) {
    return new EntryText(title, step, sentences);
  }

  /** Returns the end of a title that names a last day; empty if there is none. */
  static String untilSuffix(Optional<LocalDate> until) {
    return until.map(day -> ", until " + LondonTime.format(day)).orElse("");
  }
}
