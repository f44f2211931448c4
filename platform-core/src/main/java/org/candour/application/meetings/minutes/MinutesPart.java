package org.candour.application.meetings.minutes;

import java.util.List;
import org.candour.document.write.pdf.Passage;
import org.candour.proof.ByteString;

/**
 * A section of the minutes.
 *
 * @param passages the text generated from the journal, as known when the minutes were sent
 * @param now the text generated from the journal today, if it differs; otherwise empty
 * @param text the business unit's notes; empty if there are none
 * @param by the last author of the notes while the minutes are unsent; otherwise empty
 * @param kept whether the notes are stored in the entry that sent the minutes, from which they can
 *     be erased
 */
public record MinutesPart(
    String id,
    String title,
    List<Passage> passages,
    List<Passage> now,
    String text,
    String by,
    boolean kept) {
  /** The length of a version tag. */
  static final int TAG_LENGTH = 16;

  public MinutesPart {
    passages = List.copyOf(passages);
    now = List.copyOf(now);
  }

  /** Returns a hash of the notes, which an editor sends back for optimistic locking. */
  public String versionTag() {
    return ByteString.utf8(text).sha256().hex().substring(0, TAG_LENGTH);
  }
}
