package org.candour.casework.moves;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.request.Request;
import org.candour.casework.store.moves.Trials.TrialRow;

/**
 * Builds a user's view of a dry run, limited to the cases they can access.
 *
 * @param asked whether the user is an approver, who sees all findings, with the dates of
 *     inaccessible cases but not their references
 */
record TrialViews(Request request, Predicate<String> opens, boolean asked) {
  private static final Comparator<Optional<LocalDate>> BY_DAY =
      Comparator.comparing(day -> day.orElse(LocalDate.MAX));

  TrialView of(TrialRow row) {
    Found found = Found.read(row.found()).without(moved(row));
    return new TrialView(
        row.tried(),
        row.state(),
        row.textHash(),
        request.data().names().getOrDefault(row.person().value(), row.person().value()),
        row.startedAt(),
        row.cases(),
        row.done(),
        found.there(),
        found.same().size(),
        others(found),
        found.changes().stream()
            .map(this::change)
            .filter(change -> change.count() > 0)
            .sorted(
                Comparator.comparing((TrialView.ChangeView change) -> !change.overdue())
                    .thenComparing(change -> -change.count()))
            .toList(),
        found.staying().stream()
            .map(
                its ->
                    new TrialView.StayView(
                        its.says(),
                        its.remedy(),
                        open(its.hits()).map(Found.Hit::reference).sorted().toList(),
                        (int) closed(its.hits()).count()))
            .filter(stay -> !stay.references().isEmpty() || stay.unnamed() > 0)
            .toList());
  }

  /** Returns the cases already migrated to the version under test, including since the run. */
  private Set<String> moved(TrialRow row) {
    return TrialService.number(row.tried())
        .map(version -> request.tx().moves().moved(request.partnership(), version))
        .orElse(Set.of());
  }

  private int others(Found found) {
    Set<String> others = new HashSet<>();
    Stream.concat(
            found.changes().stream().map(Found.Change::hits),
            found.staying().stream().map(Found.Staying::hits))
        .flatMap(List::stream)
        .map(Found.Hit::id)
        .filter(id -> !opens.test(id))
        .forEach(others::add);
    return others.size();
  }

  private Stream<Found.Hit> open(List<Found.Hit> hits) {
    return hits.stream().filter(hit -> opens.test(hit.id()));
  }

  private Stream<Found.Hit> closed(List<Found.Hit> hits) {
    return hits.stream().filter(hit -> asked && !opens.test(hit.id()));
  }

  /** Groups the inaccessible cases by dates, earliest first. */
  private List<TrialView.Unnamed> unnamed(List<Found.Hit> hits) {
    Map<List<Optional<LocalDate>>, Long> byDays =
        closed(hits)
            .collect(
                Collectors.groupingBy(hit -> List.of(hit.from(), hit.to()), Collectors.counting()));
    return byDays.entrySet().stream()
        .map(
            its ->
                new TrialView.Unnamed(
                    its.getValue().intValue(), its.getKey().get(0), its.getKey().get(1)))
        .sorted(
            Comparator.comparing(TrialView.Unnamed::from, BY_DAY)
                .thenComparing(TrialView.Unnamed::to, BY_DAY))
        .toList();
  }

  private TrialView.ChangeView change(Found.Change change) {
    Found.What what = change.what();
    return new TrialView.ChangeView(
        what.kind(),
        what.review(),
        what.step(),
        what.rule(),
        what.owes(),
        what.by(),
        what.overdue(),
        open(change.hits())
            .map(hit -> new TrialView.TriedCase(hit.reference(), hit.from(), hit.to()))
            .sorted(Comparator.comparing(TrialView.TriedCase::reference))
            .toList(),
        unnamed(change.hits()));
  }
}
