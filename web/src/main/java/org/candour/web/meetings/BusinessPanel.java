package org.candour.web.meetings;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.rule.Plural;
import org.candour.engine.retention.RetentionStatus;
import org.candour.web.common.Urls;

/**
 * The ordinary business on a meeting's page.
 *
 * @param addUrl where to add an item; empty if the user may not
 * @param publicUrl the page for the stream, questions and publication; empty for a private body
 * @param hidden the number of items that the user cannot see
 */
public record BusinessPanel(
    List<Part> parts, List<Line> removed, int hidden, String addUrl, String publicUrl) {

  /** The public or the exempt part. The heading is empty if the body meets in private. */
  public record Part(String heading, List<Line> lines) {}

  /** An item. Its status is empty until it is taken. */
  public record Line(String title, String href, String labels, String status, String colour) {}

  static BusinessPanel of(BusinessView view) {
    String meeting =
        MeetingPage.address(view.caller(), view.meeting().body(), view.meeting().meeting());
    List<Part> parts =
        view.meetsInPublic()
            ? List.of(
                part("In public", view, true),
                part("Exempt, with the public excluded", view, false))
            : List.of(new Part("", view.agenda().stream().map(item -> line(view, item)).toList()));
    return new BusinessPanel(
        parts.stream().filter(part -> !part.lines().isEmpty()).toList(),
        view.items().stream()
            .filter(item -> item.item().hasOutcome(ItemOutcome.REMOVED))
            .map(item -> line(view, item))
            .toList(),
        view.hidden(),
        view.canContribute() ? meeting + "/add-item" : "",
        view.meetsInPublic() ? meeting + "/public" : "");
  }

  /** Returns the URL of an item. */
  public static String url(Caller caller, String body, String meeting, String item) {
    return MeetingPage.address(caller, body, meeting) + Urls.of("business", item);
  }

  private static Part part(String heading, BusinessView view, boolean inPublic) {
    return new Part(
        heading,
        view.agenda().stream()
            .filter(item -> item.item().details().inPublic() == inPublic)
            .map(item -> line(view, item))
            .toList());
  }

  private static Line line(BusinessView view, BusinessView.Item item) {
    int papers =
        (int)
            item.item().papers().stream()
                .filter(entry -> !RetentionStatus.personal(entry).isEmpty())
                .filter(
                    entry -> entry.event().attachedFile().flatMap(AttachedFile::replaces).isEmpty())
                .count();
    String labels =
        Stream.of(
                item.origin(),
                view.kind(item),
                item.item().details().inPublic() ? "" : view.publicity(item),
                papers == 0 ? "" : Plural.count(papers, "paper"))
            .filter(label -> !label.isEmpty())
            .collect(Collectors.joining(" · "));
    boolean agreed =
        item.item()
            .closed()
            .map(closed -> closed.outcome() == ItemOutcome.NOTED)
            .or(
                () ->
                    item.item().events(MotionPut.class).stream()
                        .map(MotionPut::carried)
                        .reduce((earlier, later) -> later))
            .orElse(false);
    return new Line(
        item.title(),
        url(view.caller(), view.meeting().body(), view.meeting().meeting(), item.item().id()),
        labels,
        item.status(),
        agreed ? "green" : "grey");
  }
}
