package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;

/**
 * The packs of a meeting or review.
 *
 * @param title what the packs are for
 * @param newParts the number of parts added since the last pack; counted only for users who may
 *     create one
 * @param canCreate whether the viewer may create a pack
 * @param protectedCases the references of its cases that withhold text; none outside the business
 *     unit
 */
public record PackListView(
    Caller caller,
    PackTarget of,
    Optional<CaseView> inCase,
    Optional<MeetingView> atMeeting,
    String title,
    List<Line> packs,
    int newParts,
    boolean canCreate,
    List<String> protectedCases) {
  public PackListView {
    packs = List.copyOf(packs);
    protectedCases = List.copyOf(protectedCases);
  }

  /**
   * One pack in the list.
   *
   * @param pages the page count; 0 while the pack is being generated
   */
  public record Line(
      int number, Instant made, String by, int pages, int parts, Optional<Instant> sent) {}
}
