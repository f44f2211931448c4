package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.candour.document.write.pdf.Passage;

/**
 * What only the web page says of a part. None of it reaches the PDF or the API.
 *
 * @param entry the entry of the return or reply that the part is, if it is one
 * @param holds how many files or events it holds of each return or reply, by that one's entry
 * @param passages its text, if that differs from the printed text; otherwise empty
 */
record OnlineDetails(OptionalLong entry, Map<Long, Integer> holds, List<Passage> passages) {
  static final OnlineDetails NONE = holding(Map.of());

  OnlineDetails {
    holds = Map.copyOf(holds);
    passages = List.copyOf(passages);
  }

  static OnlineDetails ofEntry(long entry, List<Passage> passages) {
    return new OnlineDetails(OptionalLong.of(entry), Map.of(), passages);
  }

  static OnlineDetails holding(Map<Long, Integer> holds) {
    return new OnlineDetails(OptionalLong.empty(), holds, List.of());
  }
}
