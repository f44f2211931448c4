package org.candour.engine.text;

import java.util.List;

/**
 * The title and details of one entry.
 *
 * @param step the step whose questions its answers belong to; empty for a referral
 */
record EntryText(String title, String step, List<String> says) {
  static EntryText of(String title, String... says) {
    return new EntryText(title, "", List.of(says));
  }

  static EntryText of(String title, String step, List<String> says) {
    return new EntryText(title, step, says);
  }
}
