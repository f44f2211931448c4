package org.candour.casework.meetings;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.engine.Engine;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.engine.progress.Assessment.Attention;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Sitting;

/**
 * Explains why an item's outcome cannot be treated as decided: its record is unconfirmed, withdrawn
 * or disputed, or the case was opened by mistake. The reasons come from the case and are shown with
 * the item.
 */
record UnsureItems(Request request, MeetingStanding meeting) {

  /** Returns the warnings by item, omitting cases that the caller cannot access. */
  Map<String, List<String>> all() {
    Map<String, List<String>> unsure = new HashMap<>();
    for (ItemStanding item : meeting.items()) {
      if (request.reads(item.caseId(), item.review())
          && !item.concluded().equals(Optional.of(MeetingStanding.NOT_SHOWN))) {
        PartnershipData.Loaded file = request.data().caseFile(item.caseId(), request.now());
        if (Engine.undeclared(file.caseFile(), file.assessment(), request.person()).isEmpty()) {
          unsure.put(item.item(), says(item, file));
        }
      }
    }
    return unsure;
  }

  private List<String> says(ItemStanding item, PartnershipData.Loaded file) {
    if (file.assessment().mistake().isPresent()) {
      return List.of(
          "This case was closed because it was opened by mistake, so there is nothing to decide.");
    }
    return KnownEntry.upTo(Instant.MAX, file.caseFile().journal()).stream()
        .filter(known -> known.what().restsOn().filter(its -> isOf(item, its)).isPresent())
        .reduce((first, second) -> second)
        .map(known -> says(known, file))
        .orElse(List.of());
  }

  private boolean isOf(ItemStanding item, Sitting sitting) {
    return sitting.meeting().equals(meeting.meeting()) && sitting.item().equals(item.item());
  }

  private static List<String> says(KnownEntry last, PartnershipData.Loaded file) {
    if (last.withdrawn()) {
      return List.of("What was recorded of this item was withdrawn.");
    }
    return file.assessment().findings().stream()
        .filter(finding -> finding.place() == last.place())
        .map(Attention::reason)
        .map(reason -> reason.says())
        .distinct()
        .toList();
  }
}
