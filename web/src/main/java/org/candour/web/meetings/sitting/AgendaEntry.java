package org.candour.web.meetings.sitting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.AgendaLine;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.rule.Plural;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.retention.RetentionStatus;
import org.candour.web.common.Urls;
import org.candour.web.meetings.MeetingPage;

/**
 * A line of a meeting's agenda.
 *
 * @param number such as "2" or "2a"; empty if it has been removed
 * @param url the meeting's page with this item open
 * @param status how it ended; empty until it has been taken
 */
public record AgendaEntry(
    String id,
    String number,
    String title,
    String url,
    String detail,
    String status,
    String colour,
    boolean isCase) {

  /** Returns the items in the order of the pack and the minutes, and then any that were removed. */
  static List<AgendaEntry> all(MeetingView view, Optional<BusinessView> business) {
    List<AgendaEntry> entries = new ArrayList<>();
    for (AgendaLine line : AgendaLine.all(view, business)) {
      if (line instanceof AgendaLine.OfCase inCase) {
        entries.add(of(view, inCase));
      } else if (line instanceof AgendaLine.OfBusiness ordinary) {
        entries.add(of(business.orElseThrow(), ordinary.item(), line.number()));
      }
    }
    business.ifPresent(
        ordinary ->
            ordinary.items().stream()
                .filter(item -> item.item().hasOutcome(ItemOutcome.REMOVED))
                .forEach(item -> entries.add(of(ordinary, item, ""))));
    return entries;
  }

  /** Returns the item that the page opens on: a case to decide, or else whatever comes next. */
  static Optional<AgendaEntry> next(List<AgendaEntry> entries) {
    List<AgendaEntry> untaken = entries.stream().filter(entry -> entry.status().isEmpty()).toList();
    return Stream.of(
            untaken.stream().filter(AgendaEntry::isCase),
            entries.stream().filter(AgendaEntry::isCase).filter(entry -> untaken.isEmpty()),
            untaken.stream(),
            entries.stream().filter(AgendaEntry::isListed))
        .flatMap(candidates -> candidates)
        .findFirst();
  }

  private static AgendaEntry of(MeetingView view, AgendaLine.OfCase line) {
    ItemStanding item = line.item();
    MeetingView.CaseLabel label = line.label();
    Optional<String> subject = Optional.ofNullable(view.caseItems().subjects().get(item.item()));
    String outcome = CaseItemPanel.outcome(view, item);
    boolean doubted =
        !view.caseItems().outcomeWarnings().getOrDefault(item.item(), List.of()).isEmpty();
    String settled = item.isDeferred() ? "Deferred" : "Concluded";
    String status = doubted ? "Awaiting confirmation" : settled;
    String colour = item.isDeferred() ? "grey" : "green";
    return new AgendaEntry(
        item.item(),
        line.number(),
        subject.orElse(label.title()),
        MeetingPage.address(view) + Urls.of("items", item.item()),
        (outcome.isEmpty() ? label.stepName() : outcome)
            + (subject.isPresent() ? ", " + label.reference() : ""),
        outcome.isEmpty() ? "" : status,
        doubted ? "yellow" : colour,
        true);
  }

  private static AgendaEntry of(BusinessView view, BusinessView.Item item, String number) {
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
            .map(
                closed ->
                    closed.outcome() == ItemOutcome.NOTED || closed.outcome() == ItemOutcome.AGREED)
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
        MeetingPage.businessUrl(
            view.caller(), view.meeting().body(), view.meeting().meeting(), item.item().id()),
        labels,
        item.status(),
        agreed ? "green" : "grey",
        false);
  }

  boolean isListed() {
    return !number.isEmpty();
  }

  public String numbered() {
    return number.isEmpty() ? title : number + ". " + title;
  }
}
