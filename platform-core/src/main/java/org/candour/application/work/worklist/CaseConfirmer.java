package org.candour.application.work.worklist;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Batches;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.work.search.SearchCandidates;

/**
 * Keeps the candidates of a search that match in the user's own view of them. Views are built in
 * batches, one transaction each, which bounds memory. The same transaction writes each match to the
 * case's access log.
 */
record CaseConfirmer(QueryRunner queries, TenantUser user) {
  private static final int VIEW_BATCH = 50;

  record Match(CaseRow row, ListRows.Found found) {}

  /** One way in which a case may match, and the cases that are worth trying in that way. */
  record Way(Predicate<CaseRow> isCandidate, Function<CaseView, Optional<ListRows.Found>> finder) {}

  /** A match, with the position of its way. */
  private record Ranked(int way, Match match) {}

  /**
   * Returns the first {@code limit} matches: those of the first way, then those of the next. A case
   * is viewed once, however many ways it is tried in.
   */
  List<Match> confirm(List<CaseRow> cases, List<Way> ways, long limit) {
    List<Ranked> matches = new ArrayList<>();
    List<CaseRow> candidates = cases.stream().filter(row -> isCandidate(row, ways)).toList();
    for (List<CaseRow> batch : Batches.of(candidates, VIEW_BATCH)) {
      List<Way> wanted =
          IntStream.range(0, ways.size())
              .takeWhile(way -> countUpTo(way, matches) < limit)
              .mapToObj(ways::get)
              .toList();
      List<CaseRow> rows = batch.stream().filter(row -> isCandidate(row, wanted)).toList();
      // A match in a later way does not end the search, because one in the first may displace it.
      long most = wanted.size() == 1 ? limit - countUpTo(0, matches) : VIEW_BATCH;
      if (!rows.isEmpty()) {
        queries
            .read(user, request -> confirm(request, rows, wanted, most))
            .ifPresent(matches::addAll);
      }
    }
    return matches.stream()
        .sorted(Comparator.comparingInt(Ranked::way))
        .limit(Math.max(0, limit))
        .map(Ranked::match)
        .toList();
  }

  private static boolean isCandidate(CaseRow row, List<Way> ways) {
    return ways.stream().anyMatch(way -> way.isCandidate().test(row));
  }

  private static long countUpTo(int way, List<Ranked> matches) {
    return matches.stream().filter(match -> match.way() <= way).count();
  }

  private static List<Ranked> confirm(
      RequestContext request, List<CaseRow> rows, List<Way> ways, long most) {
    // The rows come from an earlier transaction, and a row's tag selects the cached journal.
    Map<String, CaseRow> current =
        request
            .tx()
            .cases()
            .byIds(request.partnership(), rows.stream().map(CaseRow::id).toList())
            .stream()
            .collect(Collectors.toMap(CaseRow::id, Function.identity()));
    List<Ranked> matches =
        rows.stream()
            .flatMap(
                row ->
                    Optional.ofNullable(current.get(row.id()))
                        .flatMap(new SearchCandidates(request)::viewOfCurrent)
                        .flatMap(view -> firstWay(row, view, ways))
                        .stream())
            .limit(most)
            .toList();
    if (!matches.isEmpty()) {
      List<String> ids = matches.stream().map(ranked -> ranked.match().row().id()).toList();
      request.accessLog().logAccesses(request.caller(), ReadKind.SEARCH, ids);
    }
    return matches;
  }

  private static Optional<Ranked> firstWay(CaseRow row, CaseView view, List<Way> ways) {
    for (int way = 0; way < ways.size(); way++) {
      if (ways.get(way).isCandidate().test(row)) {
        Optional<ListRows.Found> found = ways.get(way).finder().apply(view);
        if (found.isPresent()) {
          return Optional.of(new Ranked(way, new Match(row, found.get())));
        }
      }
    }
    return Optional.empty();
  }
}
