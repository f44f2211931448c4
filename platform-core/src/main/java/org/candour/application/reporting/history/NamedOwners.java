package org.candour.application.reporting.history;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.validation.Authority;

/**
 * Finds the person whom an imported action names.
 *
 * @param byName the people who have joined and have a role today, by normalised name
 */
record NamedOwners(Map<String, List<PersonId>> byName, Authority authority) {
  static NamedOwners of(RequestContext request) {
    Authority authority =
        Authority.at(request.now(), request.data().history(), request.data().appointments());
    Map<String, String> names = request.data().names();
    return new NamedOwners(
        request
            .data()
            .appointments()
            .on(authority.day())
            .map(Appointment::person)
            .distinct()
            .filter(person -> !InvitedPerson.isProvisional(person))
            .collect(
                Collectors.groupingBy(
                    person -> ImportColumn.normaliseValue(PersonNames.nameOf(names, person)))),
        authority);
  }

  /** Returns the name that was kept in an action's notes. */
  static Optional<String> nameIn(String notes) {
    String label = HistoryColumns.PERSON_LABEL + ": ";
    return notes
        .lines()
        .filter(line -> line.startsWith(label))
        .reduce((earlier, later) -> later)
        .map(line -> line.substring(label.length()));
  }

  /** Returns the agency's person of that name, if it has exactly one. */
  Optional<PersonId> find(String name, String agency) {
    List<PersonId> found =
        byName.getOrDefault(ImportColumn.normaliseValue(name), List.of()).stream()
            .filter(person -> authority.represents(person, agency))
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }
}
