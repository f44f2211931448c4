package org.candour.application.meetings.minutes;

import java.util.List;
import org.candour.document.write.pdf.Passage;
import org.candour.proof.ByteString;

/**
 * A section of the minutes.
 *
 * @param position its place on the agenda
 * @param passages the text generated from the journal, as known when the minutes were sent
 * @param now the text generated from the journal today, if it differs; otherwise empty
 * @param text the business unit's notes; empty if there are none
 * @param by the last author of the notes while the minutes are unsent; otherwise empty
 * @param kept whether the notes are stored in the entry that sent the minutes, from which they can
 *     be erased
 */
public record MinutesPart(
    String id,
    Position position,
    String title,
    List<Passage> passages,
    List<Passage> now,
    String text,
    String by,
    boolean kept) {
  static final String MEETING = "meeting";
  static final String ATTENDANCE = "attendance";
  static final String QUESTIONS = "public-questions";
  static final String OTHER = "other-business";

  /**
   * The id of the part about the next meeting. It keeps what was known when the minutes were sent.
   */
  static final String NEXT = "next-meeting";

  /** The length of a version tag. */
  static final int TAG_LENGTH = 16;

  public MinutesPart {
    passages = List.copyOf(passages);
    now = List.copyOf(now);
  }

  /**
   * A part's place on the agenda.
   *
   * @param number empty if it is not an item
   * @param withheldBefore the numbers of the items just before it that the reader is not shown
   */
  public record Position(String number, List<String> withheldBefore) {
    static final Position NONE = new Position("", List.of());

    public Position {
      withheldBefore = List.copyOf(withheldBefore);
    }
  }

  /** Returns the title, after any number. */
  public String heading() {
    return position.number().isEmpty() ? title : position.number() + ". " + title;
  }

  /** Returns a hash of the notes, which an editor sends back for optimistic locking. */
  public String versionTag() {
    return ByteString.utf8(text).sha256().hex().substring(0, TAG_LENGTH);
  }
}
