package org.candour.web.people;

import java.util.Comparator;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.web.cases.EntryErasurePolicy;
import org.candour.web.cases.HistoryItem;
import org.candour.web.common.Link;

/** View model of a partnership's journal, newest first. */
public record PeopleHistoryPage(List<Link> tabs, boolean chainHolds, List<HistoryItem> events) {
  static PeopleHistoryPage of(PeopleHistory history, Caller caller) {
    PartnershipEntryFormatter formatter = history.entryFormatter();
    return new PeopleHistoryPage(
        PeopleUrls.tabs(caller, history.people(), "/history"),
        history.chainHolds(),
        history.entries().stream()
            .sorted(Comparator.comparing(JournalEntry::sequence).reversed())
            .map(formatter::of)
            .map(entry -> new HistoryItem(entry, links(entry, history.people().manages(), caller)))
            .toList());
  }

  private static HistoryItem.Links links(
      FormattedEntry formattedEntry, boolean manages, Caller caller) {
    JournalEntry entry = formattedEntry.entry();
    boolean withdrawable =
        entry.event() instanceof Appointed || entry.event() instanceof AppointmentEnded;
    return new HistoryItem.Links(
        manages && withdrawable && formattedEntry.later().isEmpty()
            ? PeopleUrls.withdraw(caller, entry.sequence())
            : "",
        EntryErasurePolicy.canErase(caller, entry)
            ? PeopleUrls.erase(caller, entry.sequence())
            : "",
        "",
        "",
        "");
  }
}
