package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Passage;

/**
 * A pack as shown to a user.
 *
 * @param inCase the case, if the pack is for a review
 * @param atMeeting the meeting, if the pack is for one
 * @param number 1 for the first pack; higher numbers are supplements
 * @param last the number of the latest pack
 * @param pages the page count; 0 while the pack is being generated
 * @param parts the parts in order; empty while the pack is being generated
 * @param file the progress of the user's PDF; empty if it has not been requested
 */
public record PackView(
    Caller caller,
    PackTarget of,
    Optional<CaseView> inCase,
    Optional<MeetingView> atMeeting,
    int number,
    int last,
    Instant made,
    PackCover cover,
    int pages,
    List<Part> parts,
    Optional<Progress> file,
    Changes changes) {
  public PackView {
    parts = List.copyOf(parts);
  }

  /**
   * What is said beside the pack, in whole sentences.
   *
   * @param takenOff one for each item that is no longer on the agenda
   * @param replaces the paper of an earlier pack that a part replaces, by the part's key
   * @param replacedBy the paper of a later pack that replaces a part, by the part's key
   */
  public record Changes(
      List<String> takenOff, Map<String, String> replaces, Map<String, String> replacedBy) {
    public static final Changes NONE = new Changes(List.of(), Map.of(), Map.of());

    public Changes {
      takenOff = List.copyOf(takenOff);
      replaces = Map.copyOf(replaces);
      replacedBy = Map.copyOf(replacedBy);
    }
  }

  /** The progress of PDF generation. */
  public record Progress(
      State state, int done, int parts, int percent, Optional<PackFailure> failure) {}

  /** Returns whether the layout is fixed, so that the pack can be read. */
  public boolean readable() {
    return pages > 0;
  }

  /**
   * Another part that holds some of a return: one of its files, or its events.
   *
   * @param part its index among the pack's parts
   */
  public record Enclosure(int part, String text) {}

  /**
   * One part of a pack.
   *
   * @param key the key under which a note on it is stored
   * @param place its pages
   * @param shown whether the viewer may see it; if not, nothing else about it is given
   * @param partly whether some of it is withheld from the viewer
   * @param caseReference its case; empty for a part of the meeting itself
   * @param onScreen its passages for the web page, on which a summary refers to no printed page
   * @param fromOnScreen its author and date for the web page, which names every file's sender
   * @param enclosures where the rest of it is, if it is a return or a reply
   * @param note the viewer's private note on it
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
      List<Passage> onScreen,
      String fromOnScreen,
      List<Enclosure> enclosures,
      Optional<FileView> file,
      String note) {
    public Part {
      passages = List.copyOf(passages);
      onScreen = List.copyOf(onScreen);
      enclosures = List.copyOf(enclosures);
    }

    public boolean isAgenda() {
      return key.equals(PackContent.AGENDA);
    }

    public boolean isSummary() {
      return key.contains(PackedPart.SUMMARY);
    }
  }
}
