package org.candour.casework.access;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.body.appointment.Appointment;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.access.AccessView.Answering;
import org.candour.casework.access.AccessView.StandsIn;
import org.candour.casework.request.Capacity;
import org.candour.casework.request.Request;
import org.candour.engine.Engine;
import org.candour.engine.access.Parties;
import org.candour.engine.involved.AccessManager;
import org.candour.engine.involved.AccessRecord;
import org.candour.engine.involved.AccessRecord.Part;
import org.candour.engine.involved.StandIns;
import org.candour.engine.ruling.Authority;
import org.candour.tenancy.PersonId;
import org.candour.wording.NameOrder;

/** Builds the view of each agency's representatives in a case, for the users who name them. */
record AgencyViews(Request request, Request.Opened opened) {
  private static final Comparator<Answering> BY_NAME =
      Comparator.comparing(Answering::name, NameOrder.UK);

  /** Returns the agencies for which the person may name representatives. */
  List<AgencyAnswers> namedBy(PersonId person) {
    Authority authority = authority();
    return shown(
        new AccessManager(request.caller().framework(), authority, opened.assessment(), person)
            .namesFor(opened.caseFile()),
        authority.runs(person));
  }

  /** Returns every agency, whether or not it is involved in the case yet. */
  List<AgencyAnswers> all() {
    return shown(request.caller().framework().agencies().keySet(), true);
  }

  private List<AgencyAnswers> shown(Set<String> agencies, boolean proposes) {
    Parties parties = Engine.parties(opened.caseFile(), opened.assessment());
    Optional<LastContacts> last =
        Optional.of(new LastContacts(request)).filter(contacts -> proposes);
    return agencies.stream()
        .map(agency -> of(agency, parties, last))
        .sorted(Comparator.comparing(AgencyAnswers::name, NameOrder.UK))
        .toList();
  }

  private Authority authority() {
    return Authority.at(request.now(), request.data().history(), request.data().appointments());
  }

  private AgencyAnswers of(String agency, Parties parties, Optional<LastContacts> last) {
    AccessRecord record = Engine.access(opened.caseFile());
    Part part = record.part(agency);
    List<PersonId> people = peopleOf(agency);
    List<PersonId> free =
        people.stream()
            .filter(p -> !part.people().contains(p) && !record.excluded().containsKey(p))
            .toList();
    Set<String> codes = parties.standInsFor(agency);
    List<PersonId> standIns =
        free.stream().filter(p -> standing(p).stream().anyMatch(codes::contains)).toList();
    return new AgencyAnswers(
        agency,
        request.caller().framework().register().agencyName(agency),
        shown(part.people().stream(), part, people)
            .sorted(Comparator.comparing(Answering::contact).reversed().thenComparing(BY_NAME))
            .toList(),
        shown(standIns.stream(), part, people).sorted(BY_NAME).toList(),
        shown(free.stream(), part, people).sorted(BY_NAME).toList(),
        part.contact().isPresent()
            ? Optional.empty()
            : last.flatMap(of -> proposed(agency, people, standIns, of)).map(PersonId::value),
        last.isPresent());
  }

  /**
   * Suggests a contact: the one set by the policy, otherwise the most recent contact, otherwise the
   * sole stand-in.
   */
  private Optional<PersonId> proposed(
      String agency, List<PersonId> people, List<PersonId> standIns, LastContacts last) {
    Set<PersonId> contacts = new StandIns(authority()).contacts(agency);
    return people.stream()
        .filter(contacts::contains)
        .findFirst()
        .or(() -> last.of(agency, people))
        .or(() -> standIns.size() == 1 ? Optional.of(standIns.get(0)) : Optional.empty());
  }

  private Set<String> standing(PersonId person) {
    return Engine.standing(
            request.data().history(), request.data().appointments(), person, request.now())
        .parties();
  }

  /** Returns the people with a role at the agency today. Scrutineers represent no agency. */
  private List<PersonId> peopleOf(String agency) {
    Authority authority = authority();
    return authority
        .held()
        .on(authority.day())
        .filter(a -> a.agency().equals(agency))
        .map(Appointment::person)
        .distinct()
        .filter(person -> !authority.scrutinises(person))
        .toList();
  }

  private Stream<Answering> shown(Stream<PersonId> some, Part part, List<PersonId> people) {
    LocalDate day = authority().day();
    return some.map(
        person ->
            new Answering(
                person.value(),
                name(person),
                Capacity.of(person, request.data(), request.caller().framework(), day),
                part.contact().equals(Optional.of(person)),
                !people.contains(person),
                request.caller().runs() ? request.data().telephone(person) : Optional.empty(),
                request
                    .data()
                    .cover(person, day)
                    .map(its -> new StandsIn(its.by().value(), name(its.by()), its.until()))));
  }

  private String name(PersonId person) {
    return request.data().names().getOrDefault(person.value(), person.value());
  }
}
