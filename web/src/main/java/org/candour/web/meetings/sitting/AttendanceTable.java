package org.candour.web.meetings.sitting;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Seat;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.meetings.MeetingArrivals;
import org.candour.web.meetings.MeetingPage;

/**
 * The attendance table: who is there, who chairs and who has declared.
 *
 * @param shown each field with the value that the record or the replies give it, which the form
 *     sends back so that only the user's own changes are saved
 * @param suggested whether the rows follow the replies, because nothing has been saved yet
 * @param statements what ticking a declaration confirms; none if nobody can be ticked
 * @param others the people who can be added
 * @param asksFromStart whether a change could also apply to a decision recorded earlier today
 * @param departureTimes when someone may have left; none if it makes no difference
 * @param noDepartureTime the label of not choosing one
 * @param standIns those who would count only once appointed, with a link if the user can do that
 */
public record AttendanceTable(
    List<Row> rows,
    List<String> shown,
    boolean suggested,
    List<String> statements,
    List<Option> others,
    List<Option> classes,
    List<MeetingArrivals.Row> arrivals,
    boolean asksFromStart,
    List<Option> departureTimes,
    String noDepartureTime,
    List<Link> standIns,
    String peopleUrl) {

  /**
   * One person.
   *
   * @param field the name of the field for where they are
   * @param canDeclare whether the user may record their outstanding declarations
   * @param interests their declarations, in words
   * @param withdraws the items that they take no part in, in words; empty if there are none
   */
  public record Row(
      String person,
      String name,
      String role,
      String field,
      List<Pick> places,
      boolean mayChair,
      boolean chairs,
      boolean canDeclare,
      String interests,
      String withdraws) {}

  /** Whether a row offers both to undo an absence and to record that the person has just joined. */
  public boolean offersUndo() {
    return rows.stream()
        .flatMap(row -> row.places().stream())
        .anyMatch(place -> place.value().equals(Whereabouts.JOINED.code()));
  }

  static AttendanceTable of(MeetingScreen screen, FormData data) {
    MeetingView view = screen.view();
    Roll roll = new Roll(screen);
    String chair = roll.chair().map(PersonId::value).orElse("");
    String picked =
        data.text(AttendanceForm.CHAIR).isEmpty() ? chair : data.text(AttendanceForm.CHAIR);
    List<Row> rows = new ArrayList<>();
    List<String> shown = new ArrayList<>(List.of(AttendanceForm.CHAIR + "=" + chair));
    for (Candidate candidate : roll.listed()) {
      PersonId person = new PersonId(candidate.person());
      String field = AttendanceForm.WHERE + candidate.person();
      Whereabouts recorded = roll.whereabouts(person);
      Whereabouts selected = Whereabouts.of(data.text(field)).orElse(recorded);
      boolean undeclared = !view.undeclaredCases(person).isEmpty();
      shown.add(field + "=" + recorded.code());
      rows.add(
          new Row(
              candidate.person(),
              candidate.name(),
              role(roll, candidate),
              field,
              roll.choices(person).stream()
                  .map(place -> new Pick(place.code(), place.label(), place == selected))
                  .toList(),
              roll.mayChair(person) || picked.equals(candidate.person()),
              picked.equals(candidate.person()),
              undeclared && view.canDeclareForOthers(),
              undeclared ? "Not declared yet" : declared(view, person),
              withdraws(screen, person)));
    }
    return new AttendanceTable(
        rows,
        shown,
        !view.status().attended(),
        rows.stream().anyMatch(Row::canDeclare)
            ? view.caller().framework().access().declarations().values().stream()
                .map(CaseAccessRules.Declaration::name)
                .toList()
            : List.of(),
        view.maySit().stream()
            .map(
                candidate ->
                    new Option(candidate.person(), candidate.name() + ", " + candidate.capacity()))
            .toList(),
        Stream.of(AttendanceClass.values())
            .map(capacity -> new Option(capacity.name(), MeetingArrivals.label(capacity)))
            .toList(),
        new MeetingArrivals(view, MeetingPage.address(view)).list(),
        !view.isOver(screen.now())
            && view.canDeclareForOthers()
            && screen.agenda().stream()
                .anyMatch(entry -> entry.isListed() && !entry.status().isEmpty()),
        new DepartureTimes(screen).options(),
        view.isOver(screen.now()) ? "Select a time" : "Just now",
        standIns(screen, data),
        view.caller().canManageAccounts() ? Urls.inPartnership(view.caller(), "people") : "");
  }

  /** Finds the people with no place who are being added, or are there while the quorum is short. */
  private static List<Link> standIns(MeetingScreen screen, FormData data) {
    MeetingView view = screen.view();
    if (view.seats().stream().noneMatch(Seat::deputyAllowed)) {
      return List.of();
    }
    boolean shortOfQuorum = !screen.sitting().quorum().allows();
    return view.maySit().stream()
        .filter(candidate -> candidate.seats().isEmpty())
        .filter(
            candidate ->
                data.is(AttendanceForm.ADDED, candidate.person())
                    || (shortOfQuorum
                        && Roll.findPresent(view, new PersonId(candidate.person()))
                            .filter(attendee -> hasPlaceFor(attendee, view))
                            .isPresent()))
        .map(
            candidate ->
                Link.to(
                    candidate.name(),
                    view.caller().canManageAccounts()
                        ? Urls.inPartnership(view.caller(), "people", "appoint")
                            + "?who="
                            + Urls.encode(candidate.person())
                        : ""))
        .toList();
  }

  private static boolean hasPlaceFor(Attendee attendee, MeetingView view) {
    return attendee.agency().isPresent()
        && view.seats().stream()
            .anyMatch(
                seat ->
                    seat.deputyAllowed()
                        && seat.counts()
                        && (seat.agency().isEmpty() || seat.agency().equals(attendee.agency())));
  }

  private static String role(Roll roll, Candidate candidate) {
    MeetingView view = roll.screen().view();
    PersonId person = new PersonId(candidate.person());
    List<String> parts = new ArrayList<>(List.of(candidate.capacity()));
    if (candidate.seats().isEmpty() && !candidate.capacity().contains(candidate.agency())) {
      parts.add(candidate.agency());
    }
    roll.deputisesFor(person)
        .ifPresent(member -> parts.add("deputy for " + PersonNames.nameOf(view.names(), member)));
    Roll.findPresent(view, person)
        .map(Attendee::as)
        .filter(capacity -> !capacity.seated())
        .ifPresent(capacity -> parts.add(capacity.displayText()));

    return String.join(", ", parts);
  }

  /** Only of a member who is present is it known that nothing is outstanding. */
  private static String declared(MeetingView view, PersonId person) {
    boolean asked =
        !view.cases().isEmpty() && !view.caller().framework().access().declarations().isEmpty();
    return asked
            && Roll.findPresent(view, person).filter(attendee -> attendee.as().seated()).isPresent()
        ? "None"
        : "";
  }

  private static String withdraws(MeetingScreen screen, PersonId person) {
    List<String> numbers =
        screen.agenda().stream()
            .filter(entry -> entry.isListed() && !screen.sitting(entry).includes(person))
            .map(AgendaEntry::number)
            .toList();
    return numbers.isEmpty() || Roll.findPresent(screen.view(), person).isEmpty()
        ? ""
        : "Withdraws from "
            + Plural.choose(numbers.size(), "item ", "items ")
            + Sentence.and(numbers);
  }
}
