package org.candour.application.work.home;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.validation.KnownEntry;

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
    return Stream.concat(
            tasks.stream()
                .filter(task -> task.isFrom(ListedTask.Source.CASE))
                .map(ListedTask::reference)
                .limit(1),
            lists.newestReferences(NEWEST).stream())
        .distinct()
        .flatMap(
            reference ->
                request.open(reference).stream()
                    .map(
                        opened ->
                            new OwnCase(
                                reference,
                                returned(request, opened),
                                BusinessUnitContact.find(request, Optional.of(opened.caseFile())))))
        .toList();
  }

  private static Optional<LocalDate> returned(
      RequestContext request, RequestContext.OpenedCase opened) {
    // Working for the agency is not enough: they must be able to read its return.
    return AccessEngine.visibleTo(
            opened.caseFile(), opened.assessment(), opened.assessment(), request.person())
        .journal()
        .active()
        .filter(known -> isOwnReturn(known, request, opened))
        .map(known -> known.happened().day())
        .max(LocalDate::compareTo);
  }

  private static boolean isOwnReturn(
      KnownEntry known, RequestContext request, RequestContext.OpenedCase opened) {
    return known.event() instanceof ProgressEvent.StepDone done
        && done.agency()
            .filter(request.caller().agencies()::contains)
            .flatMap(
                agency ->
                    AgencyReturn.find(opened.assessment(), done.review(), done.step(), agency))
            .filter(
                sent ->
                    sent.review().type().asksForReturn(sent.duty()) && sent.status().isAnswered())
            .isPresent();
  }
}
