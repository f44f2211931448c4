package org.candour.application.work.home;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.work.worklist.WorkListQueries;

/**
 * A case on the home page of an agency contact or a reviewer.
 *
 * @param returned when their agency last sent a return in it, if it has
 * @param contact whom the case's own page tells them to ring
 */
public record OwnCase(
    String reference, Optional<LocalDate> returned, Optional<BusinessUnitContact> contact) {
  private static final int NEWEST = 5;

  /** Reads the case of their first task, and their newest cases. */
  static List<OwnCase> read(RequestContext request, WorkListQueries lists, List<ListedTask> tasks) {
    List<String> ids =
        Stream.concat(
                tasks.stream()
                    .filter(task -> task.isFrom(ListedTask.Source.CASE))
                    .limit(1)
                    .flatMap(task -> request.data().caseOf(task.reference()).stream()),
                lists.newest(NEWEST).stream())
            .map(CaseRow::id)
            .distinct()
            .toList();
    Map<String, CaseListings.Listed> listings = request.listings().of(ids);
    List<CaseListings.Listed> cases =
        ids.stream()
            .flatMap(id -> Stream.ofNullable(listings.get(id)))
            .filter(request.listings()::opens)
            .toList();
    Map<String, BusinessUnitContact> contacts = BusinessUnitContact.findAll(request, cases);
    return cases.stream()
        .map(
            listed ->
                new OwnCase(
                    listed.row().reference(),
                    returned(request, listed),
                    Optional.ofNullable(contacts.get(listed.row().reference()))))
        .toList();
  }

  private static Optional<LocalDate> returned(RequestContext request, CaseListings.Listed listed) {
    // Working for the agency is not enough: they must be able to read its return.
    if (request.listings().awaitsDeclaration(listed)
        || listed.access().onlyLeadsContact(request.accessProfile())) {
      return Optional.empty();
    }
    return listed.listing().returned().entrySet().stream()
        .filter(sent -> request.authority().represents(request.person(), sent.getKey()))
        .map(Map.Entry::getValue)
        .max(LocalDate::compareTo);
  }
}
