package org.candour.web.meetings;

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

/** An item of ordinary business as a line of the agenda. */
public final class BusinessPanel {
  private BusinessPanel() {}

  /** Returns the URL of the meeting's page with this item open. */
  public static String url(Caller caller, String body, String meeting, String item) {
    return MeetingPage.address(caller, body, meeting) + Urls.of("business", item);
  }

  static AgendaEntry entry(BusinessView view, BusinessView.Item item, int number) {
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
                view.publicity(item),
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
    return new AgendaEntry(
        item.item().id(),
        number,
        item.title(),
        url(view.caller(), view.meeting().body(), view.meeting().meeting(), item.item().id()),
        labels,
        item.status(),
        agreed ? "green" : "grey",
        false);
  }
}
