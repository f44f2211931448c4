package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.candour.body.appointment.Covering;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.engine.people.Held;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Reach;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.wording.PeopleEntryWords;

/**
 * One person with everything they hold, held or are to hold.
 *
 * @param signIn what the sign-in calls them; empty for those who do not appoint
 * @param address their work email address; empty where none is known, and for those who do not
 *     appoint
 * @param telephone for those who appoint, and for themself
 * @param cover who covers for them and when, in a sentence
 * @param reach where that is changed; empty for those who may not
 * @param invited how their invitation stands while they have not come in; none for others
 * @param here where that is sent again and withdrawn
 * @param appoint where they are appointed to something; empty for those who may not
 * @param rename where their name is changed; empty for those who may not
 * @param retention where it is said how long they are kept; empty but for the business unit
 * @param self whether this is who looks
 * @param left what nobody carries any more since an appointment of theirs has just ended
 */
public record PersonPage(
    String name,
    String signIn,
    String address,
    String telephone,
    String cover,
    String reach,
    List<InvitedRow> invited,
    String here,
    String key,
    String appoint,
    String rename,
    String retention,
    boolean self,
    LeftPart left,
    List<Section> sections) {
  /** Those of one time. */
  public record Section(String title, String none, List<Row> rows) {}

  /**
   * One appointment with what may be done with it.
   *
   * @param end where it is ended; empty where it is over
   * @param withdraw where it is taken back
   */
  public record Row(PeoplePage.Span span, String because, String end, String withdraw) {}

  static PersonPage of(PersonId person, PeopleView view, LeftPart left, Caller caller) {
    boolean self = caller.who().person().equals(person);
    boolean manages = view.manages();
    Spans spans = new Spans(view);
    boolean waits = InvitedPerson.is(person);
    Reach reach = view.roster().reach(person);
    return new PersonPage(
        spans.name(person),
        manages && !waits ? person.value() : "",
        manages ? view.roster().address(person).orElse("") : "",
        manages || self ? reach.telephone().orElse("") : "",
        reach
            .cover()
            .filter(its -> !its.until().isBefore(Civil.dayOf(view.now())))
            .map(its -> cover(its, spans))
            .orElse(""),
        (manages || self) && !waits ? PeopleAddress.reach(caller, person) : "",
        manages ? spans.invited(person, caller).stream().toList() : List.of(),
        PeopleAddress.people(caller) + "/invited",
        UUID.randomUUID().toString(),
        manages && !self ? PeopleAddress.appoint(caller, person) : "",
        manages ? PeopleAddress.name(caller, person) : "",
        caller.runs() ? PeopleAddress.retention(caller, person) : "",
        self,
        left,
        List.of(
            section("Today", waits ? "" : "Nothing today.", Spans.Time.NOW, person, spans, caller),
            section(
                waits ? "Once they have come in" : "Later",
                "",
                Spans.Time.LATER,
                person,
                spans,
                caller),
            section("Earlier", "", Spans.Time.EARLIER, person, spans, caller)));
  }

  private static String cover(Covering its, Spans spans) {
    return spans.name(its.by())
        + " covers for them from "
        + Civil.words(its.from())
        + " until "
        + Civil.words(its.until())
        + ".";
  }

  private static Section section(
      String title, String none, Spans.Time time, PersonId person, Spans spans, Caller caller) {
    List<Row> rows = new ArrayList<>();
    for (Held held : spans.of(person)) {
      if (spans.of(held.appointment()) == time) {
        rows.add(row(held, time, spans, caller));
      }
    }
    return new Section(title, none, rows);
  }

  private static Row row(Held held, Spans.Time time, Spans spans, Caller caller) {
    boolean may = spans.view().manages();
    return new Row(
        PeoplePage.span(held, spans),
        held.ended().map(e -> PeopleEntryWords.because(e.because())).orElse(""),
        may && time == Spans.Time.NOW ? PeopleAddress.end(caller, held.id()) : "",
        may ? PeopleAddress.withdraw(caller, held.place()) : "");
  }
}
