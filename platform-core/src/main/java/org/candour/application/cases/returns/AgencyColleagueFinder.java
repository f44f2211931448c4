package org.candour.application.cases.returns;

import java.util.Comparator;
import java.util.List;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessRules;
import org.candour.engine.validation.Authority;

/** Finds the other people who represent an agency and have access to the case. */
record AgencyColleagueFinder(RequestContext request, RequestContext.OpenedCase opened) {
  List<PersonId> of(String agency) {
    Authority authority = opened.caseFile().authorityAt(request.now());
    return request.data().names().keySet().stream()
        .map(PersonId::new)
        .filter(person -> !person.equals(request.person()))
        .filter(person -> authority.represents(person, agency) && !authority.isBusinessUnit(person))
        .filter(new AccessRules(opened.caseFile(), opened.assessment()).admittedForAgency())
        .sorted(Comparator.comparing(PersonId::value))
        .toList();
  }
}
