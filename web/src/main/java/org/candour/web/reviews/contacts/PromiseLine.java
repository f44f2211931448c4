package org.candour.web.reviews.contacts;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Promise;
import org.candour.web.cases.DueLabel;

/**
 * A promise in a list.
 *
 * @param outcome what was done about it; empty while it is open
 * @param closeUrl empty if it cannot be closed
 */
public record PromiseLine(String text, String to, String outcome, DueLabel tag, String closeUrl) {

  /** Lists open promises first, soonest first. */
  static List<PromiseLine> of(ContactsView view, Predicate<Promise> wanted) {
    return view.contacts().promises().stream()
        .filter(wanted)
        .sorted(
            Comparator.comparing((Promise promise) -> !promise.isOpen()).thenComparing(Promise::by))
        .map(promise -> line(view, promise))
        .toList();
  }

  private static PromiseLine line(ContactsView view, Promise promise) {
    String name =
        view.contacts()
            .person(promise.member())
            .map(Contact::name)
            .orElse("a person no longer listed");
    DueLabel tag =
        promise.isOpen()
            ? DueLabel.of(LondonTime.endOf(promise.by()), view.caseView().assessment().about())
            : DueLabel.done("Closed");
    if (promise.isOpen() && view.caseView().contactPause().isPresent()) {
      tag = tag.paused();
    }
    return new PromiseLine(
        promise.text().displayText(),
        "To " + name + ", by " + LondonTime.format(promise.by()),
        promise.outcome().map(Value::displayText).orElse(""),
        tag,
        promise.isOpen() && view.isEditable() ? ContactUrls.promise(view, promise) : "");
  }
}
