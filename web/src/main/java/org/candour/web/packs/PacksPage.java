package org.candour.web.packs;

import java.util.List;
import org.candour.application.packs.PackListView;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.ReasonView;

/**
 * View model of the packs of a meeting or a review, with the button to create one.
 *
 * @param fresh the number of papers added since the last pack
 * @param makes whether the user may create one
 * @param making whether one is being built
 * @param against the reasons why creating one was just refused
 */
public record PacksPage(
    String of,
    String address,
    List<Line> packs,
    int fresh,
    boolean makes,
    boolean making,
    List<ReasonView> against) {

  public record Line(String name, String href, String says) {}

  static PacksPage of(PackListView view, PackPageLayout frame, List<Reason> against) {
    return new PacksPage(
        view.title(),
        frame.address(),
        view.packs().stream().map(pack -> line(pack, frame)).toList(),
        view.fresh(),
        view.makes(),
        view.packs().stream().anyMatch(pack -> pack.pages() == 0),
        ReasonView.of(against));
  }

  private static Line line(PackListView.Line pack, PackPageLayout frame) {
    return new Line(
        name(pack.number()),
        frame.address() + "/" + pack.number(),
        (pack.pages() == 0 ? "Being made. " : pages(pack.pages()) + ". ")
            + "Put together "
            + LondonTime.format(pack.made())
            + ", by "
            + pack.by()
            + ".");
  }

  static String name(int number) {
    return number == 1 ? "The pack" : "Supplement " + (number - 1);
  }

  static String pages(int pages) {
    return pages == 1 ? "1 page" : pages + " pages";
  }
}
