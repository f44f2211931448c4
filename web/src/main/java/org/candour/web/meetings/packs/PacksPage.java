package org.candour.web.meetings.packs;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.packs.PackCover;
import org.candour.application.meetings.packs.PackListView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.ProtectionLinks;
import org.candour.web.common.Link;
import org.candour.web.meetings.MeetingPage;

/**
 * View model of the one page on which a pack is listed, prepared and sent.
 *
 * @param canCreate whether the user may create one
 * @param creating whether one is being built
 * @param meetingPack the URL of the meeting's pack, which takes over from a review's own; empty if
 *     there is none
 * @param protections a link to the protections of each case that withholds text
 * @param sending what sending does; none unless the user may send a meeting's pack
 */
public record PacksPage(
    String of,
    String address,
    List<Line> packs,
    boolean canCreate,
    boolean creating,
    String meetingPack,
    List<Link> protections,
    List<SendPackPanel> sending) {

  public record Line(String name, String href, String message) {}

  static PacksPage of(PackListView view, PackPageLayout layout, Optional<SendPackPanel> sending) {
    return new PacksPage(
        view.title(),
        layout.address(),
        view.packs().stream().map(pack -> line(pack, layout)).toList(),
        view.canCreate(),
        view.packs().stream().anyMatch(pack -> pack.pages() == 0),
        meetingPack(view).orElse(""),
        view.protectedCases().stream()
            .map(reference -> Link.to(reference, ProtectionLinks.url(view.caller(), reference)))
            .toList(),
        sending.stream().toList());
  }

  /** Returns the URL of the pack of the review's latest meeting. */
  static Optional<String> meetingPack(PackListView view) {
    return view.inCase().stream()
        .flatMap(inCase -> inCase.meetings().stream())
        .filter(meeting -> meeting.review().equals(view.of().about()))
        .max(Comparator.comparing(meeting -> meeting.startsAt().start()))
        .map(
            meeting ->
                MeetingPage.address(view.caller(), meeting.body(), meeting.meeting()) + "/packs");
  }

  private static Line line(PackListView.Line pack, PackPageLayout layout) {
    return new Line(
        PackCover.name(pack.number()),
        layout.address() + "/" + pack.number(),
        (pack.pages() == 0 ? "Being created. " : pages(pack.pages()) + ". ")
            + "Created "
            + LondonTime.format(pack.made())
            + ", by "
            + pack.by()
            + "."
            + pack.sent().map(at -> " Sent " + LondonTime.format(at) + ".").orElse(""));
  }

  static String pages(int pages) {
    return Plural.count(pages, "page");
  }
}
