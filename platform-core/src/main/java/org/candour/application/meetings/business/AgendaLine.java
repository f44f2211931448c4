package org.candour.application.meetings.business;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/** One numbered item of a meeting's agenda: ordinary business, or a decision in a case. */
public sealed interface AgendaLine {
  String id();

  /** Returns the number, such as "2" or "2a", which is the same for every reader. */
  String number();

  /** An item of ordinary business. */
  record OfBusiness(String number, BusinessView.Item item) implements AgendaLine {
    @Override
    public String id() {
      return item.item().id();
    }
  }

  /** A decision in a case or matter. */
  record OfCase(String number, ItemStanding item, MeetingView.CaseLabel label)
      implements AgendaLine {
    @Override
    public String id() {
      return item.item();
    }
  }

  /**
   * Returns the items that the viewer may see, in order. Any other leaves a gap in the numbers.
   *
   * @param business empty if the viewer has no part in the group's ordinary business
   */
  static List<AgendaLine> all(MeetingView meeting, Optional<BusinessView> business) {
    List<AgendaLine> lines = new ArrayList<>();
    for (AgendaOrder.Position position : meeting.order().positions()) {
      business
          .flatMap(view -> view.item(position.item()))
          .ifPresent(item -> lines.add(new OfBusiness(position.number(), item)));
      meeting
          .status()
          .item(position.item())
          .flatMap(
              item -> meeting.label(item).map(label -> new OfCase(position.number(), item, label)))
          .ifPresent(lines::add);
    }
    return lines;
  }
}
