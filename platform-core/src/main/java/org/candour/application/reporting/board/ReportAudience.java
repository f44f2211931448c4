package org.candour.application.reporting.board;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaries.Access;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Facts;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.validation.Authority;

/**
 * Narrows a highlight report to what all its readers may see, because each of them gets the copy
 * that was sent. It quotes no case, and does not list itself.
 *
 * @param closed the ids of the cases that are closed to one of its readers
 */
record ReportAudience(RequestContext request, ReviewType report, Set<String> closed) {

  static ReportAudience of(RequestContext request, ReviewType report) {
    Authority authority =
        Authority.at(request.now(), request.data().history(), request.data().appointments());
    Owner.ResolutionContext seats = authority.seats(request.framework(), Facts.none());
    return new ReportAudience(
        request,
        report,
        request.data().appointments().all().stream()
            .map(Appointment::person)
            .distinct()
            .filter(
                person ->
                    authority.isBusinessUnit(person)
                        || authority.isScrutineer(person)
                        || report.steps().stream()
                            .anyMatch(
                                step -> step.owner().isHeldBy(person, authority.day(), seats)))
            .flatMap(
                person ->
                    request.tx().parties().casesExcluding(request.partnership(), person).stream())
            .collect(Collectors.toSet()));
  }

  /** Returns the caller as the only reader, whose own access already leaves out any conflict. */
  static ReportAudience ofCaller(RequestContext request, ReviewType report) {
    return new ReportAudience(request, report, Set.of());
  }

  /** Returns the sender's records, with the access that every reader has. */
  ReviewSummaries narrow(ReviewSummaries own) {
    Map<String, CaseListings.Listed> running =
        request
            .listings()
            .of(
                own.includingConflicts().stream()
                    .filter(row -> !row.imported() && row.isRunning())
                    .map(ReviewSummary::subject)
                    .toList());
    return new ReviewSummaries(
        own.day(),
        own.includingConflicts(),
        row -> {
          boolean blind =
              Optional.ofNullable(running.get(row.subject()))
                  .filter(listed -> listed.access().blind())
                  .isPresent();
          if (blind || closed.contains(row.subject()) || row.type().equals(report.id())) {
            return Access.CONFLICT;
          }
          return own.canSee(row) && row.kind() != ReviewSummary.Kind.MATTER
              ? Access.COUNTED
              : own.access(row);
        });
  }

  /** Applies the access from {@link #narrow(ReviewSummaries)} to the sender's list. */
  LateList narrow(LateList own, ReviewSummaries shared) {
    Map<String, Access> access = new HashMap<>();
    shared.includingConflicts().stream()
        .filter(row -> !row.imported())
        .forEach(row -> access.put(row.reference(), shared.access(row)));
    return new LateList(
        own.day(),
        own.droppedSince(),
        own.items().stream()
            .filter(
                item -> access.get(item.reference()) != Access.CONFLICT && !isDutyToSendIt(item))
            .map(
                item ->
                    access.get(item.reference()) == Access.OPEN ? item : item.withoutTypedText())
            .toList());
  }

  private boolean isDutyToSendIt(LateItem item) {
    return item.kind() == LateItem.Kind.RECURRING_TASK
        && Optional.ofNullable(request.framework().duties().get(item.id()))
            .flatMap(RecurringDuty::opens)
            .equals(Optional.of(report.id()));
  }
}
