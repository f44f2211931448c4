package org.candour.web.work.waiting;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.work.waiting.TaskContact;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.ContactCard;
import org.candour.web.common.Link;
import org.candour.web.people.PeopleUrls;

/**
 * One contact under "Waiting for others", with the tasks that they owe. Absent texts are empty.
 *
 * @param note what else must be said of the contact, such as that they are only invited
 * @param telephone the link that dials their number, or else the link that adds one
 * @param controls what the reader can do about these tasks
 */
public record WaitingRow(
    String organisation,
    String who,
    String note,
    List<Link> telephone,
    List<WaitingLine> lines,
    List<Control> controls) {
  /**
   * A link at the end of the row.
   *
   * @param about the rest of its name, for a screen reader
   */
  public record Control(String text, String about, String href) {}

  private record Key(String organisation, Optional<PersonId> person, String fix) {}

  /**
   * Makes one row for each contact, in the order of their first tasks.
   *
   * @param from the reference of the case whose page shows them; empty on the list of all cases
   */
  public static List<WaitingRow> of(
      List<WaitingItem> items, Caller caller, Instant now, String from) {
    Map<Key, List<WaitingItem>> byContact = new LinkedHashMap<>();
    for (WaitingItem item : items) {
      Key key =
          new Key(
              item.organisation(),
              item.contact().map(TaskContact::person),
              item.contact().isPresent() ? "" : firstLink(caller, item));
      byContact.computeIfAbsent(key, first -> new ArrayList<>()).add(item);
    }
    return byContact.values().stream().map(owed -> row(owed, caller, now, from)).toList();
  }

  private static String firstLink(Caller caller, WaitingItem item) {
    return item.isOutsideReply()
        ? WaitingUrls.task(caller, item)
        : WaitingUrls.addContact(caller, item);
  }

  private static WaitingRow row(List<WaitingItem> owed, Caller caller, Instant now, String from) {
    WaitingItem first = owed.get(0);
    List<String> ids = owed.stream().map(WaitingItem::id).toList();
    Control call =
        new Control("Record a call", "with " + first.who(), WaitingUrls.call(caller, ids, from));
    List<Control> controls;
    if (first.contact().isPresent()) {
      List<String> live =
          owed.stream().filter(item -> !item.task().isPaused()).map(WaitingItem::id).toList();
      String remind = WaitingUrls.remind(caller, live, from);
      controls =
          live.isEmpty()
              ? List.of(call)
              : List.of(new Control("Send a reminder", "to " + first.who(), remind), call);
    } else if (first.isOutsideReply()) {
      controls =
          List.of(
              new Control("Record the reply", "from " + first.who(), firstLink(caller, first)),
              call);
    } else {
      Control add =
          new Control("Add a contact", "for " + first.who(), WaitingUrls.addContact(caller, first));
      controls = first.mainNumber().isPresent() ? List.of(add, call) : List.of(add);
    }
    return new WaitingRow(
        first.organisation(),
        first
            .contact()
            .map(TaskContact::name)
            .orElse(first.isOutsideReply() ? "Not emailed by Candour" : "No contact"),
        first.contact().map(WaitingRow::note).orElse(""),
        first
            .contact()
            .map(contact -> telephone(contact, caller))
            .orElse(first.mainNumber().map(WaitingRow::dial))
            .stream()
            .toList(),
        owed.stream().map(item -> WaitingLine.of(item, caller, now)).toList(),
        caller.canChangeCases() ? controls : List.of());
  }

  private static Link dial(String number) {
    return Link.to(number, new ContactCard("", "", number).dial());
  }

  private static String note(TaskContact contact) {
    if (contact.invited()) {
      return "Has yet to accept their invitation";
    }
    return contact.hasAddress() ? "" : "No email address";
  }

  private static Optional<Link> telephone(TaskContact contact, Caller caller) {
    return contact
        .telephone()
        .map(WaitingRow::dial)
        .or(
            () ->
                Optional.of(
                        Link.to(
                            "Add a number", PeopleUrls.contactDetails(caller, contact.person())))
                    .filter(link -> caller.canChangeCases() && !contact.invited()));
  }
}
