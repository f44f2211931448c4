package org.candour.web.people;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.engine.people.Held;
import org.candour.engine.people.InvitedPerson;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.shared.Link;
import org.candour.wording.NameOrder;

/**
 * The people of a partnership: those who hold something today, and the others.
 *
 * @param left what is due and has nobody to do it
 * @param add where a person is invited; empty for those who may not
 * @param here where invitations are sent again and withdrawn
 * @param accounts accounts that are waiting for confirmation
 * @param invited who has not come in yet
 * @param tried who came in by a link that somebody else tried lately
 */
public record PeoplePage(
    List<Link> tabs,
    String add,
    LeftPart left,
    List<Row> holding,
    List<Row> others,
    String here,
    String key,
    List<AccountRequestCard> accounts,
    List<InvitedRow> invited,
    List<Tried> tried,
    ErrorSummary wrong) {
  /** How long an attempt to reuse an invitation link is reported. */
  private static final Duration LATELY = Duration.ofDays(30);

  /** An attempt by another account to use this person's link after it was used. */
  public record Tried(Link person, String when) {}

  /** One person and their appointments. */
  public record Row(
      String name, String href, List<Span> now, List<Span> later, List<Span> earlier) {}

  /** One appointment. */
  public record Span(String what, String agency, String when) {}

  static PeoplePage of(PeopleView view, LeftPart left, Caller caller) {
    List<Row> all =
        view.roster().people().stream()
            .filter(person -> !InvitedPerson.is(person))
            .map(person -> row(person, new Spans(view), caller))
            .sorted(Comparator.comparing(Row::name, NameOrder.UK))
            .toList();
    return new PeoplePage(
        PeopleAddress.tabs(caller, view, ""),
        view.manages() ? PeopleAddress.people(caller) + "/invite" : "",
        left,
        all.stream().filter(r -> !r.now().isEmpty()).toList(),
        all.stream().filter(r -> r.now().isEmpty()).toList(),
        PeopleAddress.people(caller) + "/invited",
        UUID.randomUUID().toString(),
        AccountRequestCard.pending(view, caller),
        invited(view, caller),
        tried(view, caller),
        ErrorSummary.of(List.of()));
  }

  /** Returns the pending invitations, which only users who can invite may see. */
  private static List<InvitedRow> invited(PeopleView view, Caller caller) {
    return view.manages()
        ? view.roster().people().stream()
            .flatMap(person -> new Spans(view).invited(person, caller).stream())
            .sorted(Comparator.comparing(InvitedRow::name, NameOrder.UK))
            .toList()
        : List.of();
  }

  private static List<Tried> tried(PeopleView view, Caller caller) {
    return view.tried().entrySet().stream()
        .filter(one -> one.getValue().plus(LATELY).isAfter(view.now()))
        .map(
            one ->
                new Tried(
                    Link.to(
                        new Spans(view).name(one.getKey()),
                        PeopleAddress.person(caller, one.getKey())),
                    Civil.words(one.getValue())))
        .toList();
  }

  /** Returns a copy that shows the errors from a refused action. */
  PeoplePage failing(List<FieldError> against) {
    return new PeoplePage(
        tabs,
        add,
        left,
        holding,
        others,
        here,
        key,
        accounts,
        invited,
        tried,
        ErrorSummary.of(against));
  }

  private static Row row(PersonId person, Spans spans, Caller caller) {
    return new Row(
        spans.name(person),
        PeopleAddress.person(caller, person),
        of(person, spans, Spans.Time.NOW),
        of(person, spans, Spans.Time.LATER),
        of(person, spans, Spans.Time.EARLIER));
  }

  private static List<Span> of(PersonId person, Spans spans, Spans.Time time) {
    return spans.of(person).stream()
        .filter(h -> spans.of(h.appointment()) == time)
        .map(h -> span(h, spans))
        .toList();
  }

  static Span span(Held held, Spans spans) {
    return new Span(spans.what(held), spans.agency(held), spans.when(held.appointment()));
  }
}
