package org.candour.casework.returns;

import java.util.Comparator;
import java.util.List;
import org.candour.casework.request.Request;
import org.candour.engine.Engine;
import org.candour.engine.ruling.Authority;
import org.candour.tenancy.PersonId;

/** Finds the other people who represent an agency and have access to the case. */
record Colleagues(Request request, Request.Opened opened) {
  List<PersonId> of(String agency) {
    Authority authority =
        Authority.at(
            request.now(), opened.caseFile().frameworks(), opened.caseFile().appointments());
    return request.data().names().keySet().stream()
        .map(PersonId::new)
        .filter(person -> !person.equals(request.caller().who().person()))
        .filter(person -> authority.speaksFor(person, agency) && !authority.runs(person))
        .filter(person -> Engine.opens(opened.caseFile(), opened.assessment(), person).open())
        .sorted(Comparator.comparing(PersonId::value))
        .toList();
  }
}
