package org.candour.web.cases;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.application.work.worklist.CaseListFilter;
import org.candour.application.work.worklist.CaseOrder;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.progress.ProgressOptions;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Question.Pick;

/** View model of the case list's filters. Their options come from the framework in force. */
public record CaseListFilters(
    List<Pick> statuses,
    List<Pick> types,
    List<Pick> stages,
    List<OutcomeGroup> outcomes,
    List<Pick> orders,
    boolean applied,
    boolean sorted) {

  /** The outcomes of one review type. Their values are written "type:option". */
  public record OutcomeGroup(String type, List<Pick> options) {}

  /** Parses the query parameters. An outcome names its own review type. */
  static CaseListFilter parse(String status, String type, String stage, String outcome) {
    int colon = outcome.indexOf(':');
    return new CaseListFilter(
        status,
        new ReviewFilter(
            colon < 0 ? type : outcome.substring(0, colon), stage, outcome.substring(colon + 1)));
  }

  /** Formats a filter as a query string that ends with "&", or is empty. */
  static String query(CaseListFilter filter) {
    ReviewFilter reviews = filter.reviews();
    return parameter("status", filter.status())
        + parameter("type", reviews.type())
        + parameter("stage", reviews.stage())
        + parameter("outcome", reviews.outcome());
  }

  /** Formats a filter and an order in the same way. */
  static String query(CaseListFilter filter, CaseOrder order) {
    return query(filter) + parameter("sort", order == CaseOrder.ADDED ? "" : order.code());
  }

  private static String parameter(String name, String value) {
    return value.isEmpty() ? "" : name + "=" + Urls.encode(value) + "&";
  }

  /** An agency contact reads no review in full, and so can filter only by status. */
  static CaseListFilters of(Caller caller, CaseListFilter filter, CaseOrder order) {
    Collection<ReviewType> types =
        caller.role() == PrimaryRole.AGENCY_CONTACT
            ? List.of()
            : caller.framework().offeredCaseTypes();
    ReviewFilter chosen = filter.reviews();
    return new CaseListFilters(
        CaseListFilter.STATUSES.stream()
            .map(status -> pick(status.id(), status.label(), filter.status()))
            .toList(),
        types.stream().map(type -> pick(type.id(), type.name(), chosen.type())).toList(),
        types.stream()
            .flatMap(type -> ProgressOptions.stages(type).stream())
            .distinct()
            .map(stage -> pick(stage, stage, chosen.stage()))
            .toList(),
        types.stream()
            .map(type -> outcomes(type, chosen))
            .filter(group -> !group.options().isEmpty())
            .toList(),
        Stream.of(CaseOrder.values())
            .map(each -> pick(each.code(), each.label(), order.code()))
            .toList(),
        !filter.isEmpty(),
        order != CaseOrder.ADDED);
  }

  private static OutcomeGroup outcomes(ReviewType type, ReviewFilter chosen) {
    return new OutcomeGroup(
        type.name(),
        ProgressOptions.outcomes(type).stream()
            .map(
                option ->
                    pick(
                        type.id() + ":" + option.id(),
                        option.label(),
                        chosen.type() + ":" + chosen.outcome()))
            .toList());
  }

  private static Pick pick(String value, String label, String chosen) {
    return new Pick(value, label, value.equals(chosen));
  }
}
