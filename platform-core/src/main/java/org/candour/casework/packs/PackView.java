package org.candour.casework.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseView;
import org.candour.casework.files.FileView;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.packs.PackCopyRow.State;
import org.candour.casework.store.packs.PackFailure;
import org.candour.printing.Booklet.Place;
import org.candour.printing.Passage;

/**
 * A pack as somebody may read it.
 *
 * @param inCase the case, where it is about a review of one
 * @param atMeeting the meeting, where it is for one
 * @param number 1 for the first; those after it are supplements
 * @param last the number of the last one there is
 * @param pages how many it has; 0 while it is being made
 * @param parts in order; none while it is being made
 * @param file how far the PDF is that they may read; empty when nobody has asked for it
 */
public record PackView(
    Caller caller,
    PackOf of,
    Optional<CaseView> inCase,
    Optional<MeetingView> atMeeting,
    int number,
    int last,
    Instant made,
    Cover cover,
    int pages,
    List<Part> parts,
    Optional<Making> file) {
  public PackView {
    parts = List.copyOf(parts);
  }

  /** How far a file is. */
  public record Making(
      State state, int done, int parts, int percent, Optional<PackFailure> failure) {}

  /** Whether what it is made of is settled, so that it can be read. */
  public boolean readable() {
    return pages > 0;
  }

  /**
   * One part.
   *
   * @param key by which a note on it is kept
   * @param place its pages
   * @param shown whether it is for whoever looks; nothing else is said of one that is not
   * @param partly whether some of it is kept from them
   * @param caseReference the case it is of; empty for a part of the meeting itself
   * @param note what they noted on it for themselves
   */
  public record Part(
      String key,
      Place place,
      boolean shown,
      boolean partly,
      String caseReference,
      String group,
      String title,
      String from,
      List<Passage> passages,
      Optional<FileView> file,
      String note) {
    public Part {
      passages = List.copyOf(passages);
    }
  }
}
