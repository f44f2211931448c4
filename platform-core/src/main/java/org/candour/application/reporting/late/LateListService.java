package org.candour.application.reporting.late;

import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.figures.FigureQuery;

/** Serves the list of late work to those who have the partnership's figures. */
public record LateListService(QueryRunner queries) {
  public Optional<LateList> list(TenantUser user) {
    return list(user, (request, late) -> late);
  }

  /** Reads the list, and adds to it in the same transaction. */
  public <T> Optional<T> list(TenantUser user, BiFunction<RequestContext, LateList, T> then) {
    return queries.find(
        user,
        ReadKind.COMPARISON,
        request ->
            ifAllowed(request)
                .map(
                    query -> {
                      request.accessLog().logComparison(request.caller());
                      return then.apply(request, query.forReader());
                    }));
  }

  public Optional<LateCounts> counts(TenantUser user) {
    return queries.find(user, request -> ifAllowed(request).map(LateListQuery::counts));
  }

  private static Optional<LateListQuery> ifAllowed(RequestContext request) {
    return new FigureQuery(request).isAllowed()
        ? Optional.of(new LateListQuery(request))
        : Optional.empty();
  }
}
