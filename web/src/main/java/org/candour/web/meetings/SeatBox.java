package org.candour.web.meetings;

import java.util.List;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.Seat;
import org.candour.domain.quorum.QuorumRequirement;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.rule.Plural;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * One box of the seat diagram: a quorum requirement or a seat of the body.
 *
 * @param look the style: here or gone for a requirement, taken or free for a seat
 */
public record SeatBox(String name, String look, String text) {

  static List<SeatBox> of(ItemStanding item, MeetingView view) {
    return view.seats().stream().map(s -> seat(s, item)).toList();
  }

  /** Returns the quorum requirements; none if the framework sets no quorum. */
  static List<SeatBox> needs(ItemStanding item) {
    return item.quorum().state() == QuorumVerdict.State.NOT_SET
        ? List.of()
        : item.quorum().needs().stream().map(SeatBox::need).toList();
  }

  private static SeatBox need(QuorumRequirement need) {
    String presence = need.met() ? "Present" : "Not present";
    String text =
        Plural.choose(
            need.needed(), presence, need.presentCount() + " of " + need.needed() + " present");
    return new SeatBox(need.label(), need.met() ? "here" : "gone", text);
  }

  private static String empty(Seat seat) {
    return seat.onlyWhen().isPresent() ? "Not present (some cases only)" : "Not present";
  }

  private static SeatBox seat(Seat seat, ItemStanding item) {
    List<Attendee> holders =
        item.sitting().present().stream()
            .filter(a -> a.seat().filter(seat.id()::equals).isPresent())
            .toList();
    String online =
        holders.stream().allMatch(a -> a.mode() == MeetingMode.REMOTE)
            ? "Present online"
            : "Present";
    return new SeatBox(
        seat.name(),
        holders.isEmpty() ? "free" : "taken",
        holders.isEmpty() ? empty(seat) : online);
  }
}
