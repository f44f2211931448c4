package org.candour.application.cases.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.PartyRow;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.Parties;

/** Finds an agency's most recent contact among the newest cases the caller can access. */
final class RecentContactFinder {
  private static final int CASES = 20;

  private final RequestContext request;
  private final List<Set<String>> read = new ArrayList<>();
  private Optional<List<CaseRow>> newest = Optional.empty();

  RecentContactFinder(RequestContext request) {
    this.request = request;
  }

  Optional<PersonId> of(String agency, List<PersonId> people) {
    for (int i = 0; i < newest().size(); i++) {
      Set<String> parties = parties(i);
      Optional<PersonId> contact =
          people.stream()
              .filter(person -> parties.contains(Parties.contact(agency, person)))
              .findFirst();
      if (contact.isPresent()) {
        return contact;
      }
    }
    return Optional.empty();
  }

  private List<CaseRow> newest() {
    List<CaseRow> rows =
        newest.orElseGet(
            () ->
                request
                    .tx()
                    .cases()
                    .list(request.partnership(), to(), CaseFilter.all(), 1)
                    .rows()
                    .stream()
                    .limit(CASES)
                    .toList());
    newest = Optional.of(rows);
    return rows;
  }

  private AccessScope to() {
    return AccessScope.of(request.accessProfile());
  }

  /** Loads each case at most once, and only if the newer cases had no matching contact. */
  private Set<String> parties(int index) {
    if (index == read.size()) {
      read.add(
          request
              .tx()
              .parties()
              .of(request.partnership(), newest().get(index).id())
              .parties()
              .stream()
              .map(PartyRow::party)
              .collect(Collectors.toSet()));
    }
    return read.get(index);
  }
}
