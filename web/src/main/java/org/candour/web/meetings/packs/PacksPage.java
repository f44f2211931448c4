package org.candour.web.meetings.packs;

import java.util.List;
import org.candour.application.meetings.packs.PackCover;
import org.candour.application.meetings.packs.PackListView;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.ReasonView;

/**
 * View model of the packs of a meeting or a review, with the button to create one.
 *
 * @param newPapers the number of papers added since the last pack
 * @param canCreate whether the user may create one
 * @param creating whether one is being built
 * @param unsent whether the user has yet to send the latest pack to the members
 * @param refusals the reasons why creating one was just refused
 */
public record PacksPage(
    String of,
    String address,
    List<Line> packs,
    int newPapers,
    boolean canCreate,
    boolean creating,
    boolean unsent,
    List<ReasonView> refusals) {

  public record Line(String name, String href, String message) {}

  static PacksPage of(PackListView view, PackPageLayout layout, List<Reason> refusals) {
    return new PacksPage(
        view.title(),
        layout.address(),
        view.packs().stream().map(pack -> line(pack, layout)).toList(),
        view.newParts(),
        view.canCreate(),
        view.packs().stream().anyMatch(pack -> pack.pages() == 0),
        layout.canSend()
            && view.packs().stream().anyMatch(pack -> pack.pages() > 0 && pack.sent().isEmpty()),
        ReasonView.of(refusals));
  }

  private static Line line(PackListView.Line pack, PackPageLayout layout) {
    return new Line(
        name(pack.number()),
        layout.address() + "/" + pack.number(),
        (pack.pages() == 0 ? "Being created. " : pages(pack.pages()) + ". ")
            + "Created "
            + LondonTime.format(pack.made())
            + ", by "
            + pack.by()
            + "."
            + pack.sent().map(at -> " Sent " + LondonTime.format(at) + ".").orElse(""));
  }

  static String name(int number) {
    return PackCover.name(number);
  }

  static String pages(int pages) {
    return Plural.count(pages, "page");
  }
}
