package org.candour.web.people;

import java.util.Comparator;
import java.util.List;
import org.candour.casework.record.PeopleHistory;
import org.candour.casework.request.Caller;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.web.cases.Erasable;
import org.candour.web.cases.Event;
import org.candour.web.shared.Link;
import org.candour.wording.EntryWords;
import org.candour.wording.PeopleEntryWords;

/** View model of a partnership's journal, newest first. */
public record PeopleHistoryPage(List<Link> tabs, boolean chainHolds, List<Event> events) {
  static PeopleHistoryPage of(PeopleHistory history, Caller caller) {
    PeopleEntryWords words = history.words();
    return new PeopleHistoryPage(
        PeopleAddress.tabs(caller, history.people(), "/history"),
        history.chainHolds(),
        history.entries().stream()
            .sorted(Comparator.comparing(Entry::place).reversed())
            .map(words::of)
            .map(entry -> new Event(entry, links(entry, history.people().manages(), caller)))
            .toList());
  }

  private static Event.Links links(EntryWords its, boolean manages, Caller caller) {
    Entry entry = its.entry();
    boolean may = entry.what() instanceof Appointed || entry.what() instanceof AppointmentEnded;
    return new Event.Links(
        manages && may && its.later().isEmpty()
            ? PeopleAddress.withdraw(caller, entry.place())
            : "",
        Erasable.by(caller, entry) ? PeopleAddress.erase(caller, entry.place()) : "",
        "");
  }
}
