package org.candour.application.policy.casemigration;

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
import org.candour.application.common.request.RequestContext;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.engine.dryrun.CaseDifference;

/**
 * Builds a user's view of a dry run, limited to the cases they can access.
 *
 * @param approver whether the user is an approver, who sees all findings, with the dates of
 *     inaccessible cases but not their references
 */
record DryRunViewBuilder(RequestContext request, Predicate<String> canOpen, boolean approver) {
  private static final Comparator<Optional<LocalDate>> BY_DAY =
      Comparator.comparing(day -> day.orElse(LocalDate.MAX));

  DryRunView of(TrialRow row) {
    TrialFindings found = TrialFindings.read(row.found()).without(moved(row));
    return new DryRunView(
        row.tried(),
        row.state(),
        row.textHash(),
        request.data().nameOf(row.person()),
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
                Comparator.comparing(
                        (DryRunView.ChangeView change) ->
                            change.kind() != CaseDifference.Kind.NO_QUORUM)
                    .thenComparing(change -> !change.overdue())
                    .thenComparing(change -> -change.count()))
            .toList(),
        found.staying().stream()
            .map(
                staying ->
                    new DryRunView.StayView(
                        staying.says(),
                        staying.remedy(),
                        accessible(staying.hits())
                            .map(TrialFindings.Hit::reference)
                            .sorted()
                            .toList(),
                        (int) inaccessible(staying.hits()).count()))
            .filter(stay -> !stay.references().isEmpty() || stay.unnamed() > 0)
            .toList());
  }

  /** Returns the cases already migrated to the version under test, including since the run. */
  private Set<String> moved(TrialRow row) {
    return DryRunService.number(row.tried())
        .map(
            version ->
                request
                    .repository(CaseMigrationRepository.class)
                    .moved(request.partnership(), version))
        .orElse(Set.of());
  }

  private int others(TrialFindings found) {
    Set<String> others = new HashSet<>();
    Stream.concat(
            found.changes().stream().map(TrialFindings.Change::hits),
            found.staying().stream().map(TrialFindings.Staying::hits))
        .flatMap(List::stream)
        .map(TrialFindings.Hit::id)
        .filter(id -> !canOpen.test(id))
        .forEach(others::add);
    return others.size();
  }

  private Stream<TrialFindings.Hit> accessible(List<TrialFindings.Hit> hits) {
    return hits.stream().filter(hit -> canOpen.test(hit.id()));
  }

  private Stream<TrialFindings.Hit> inaccessible(List<TrialFindings.Hit> hits) {
    return hits.stream().filter(hit -> approver && !canOpen.test(hit.id()));
  }

  /** Groups the inaccessible cases by dates, earliest first. */
  private List<DryRunView.Unnamed> unnamed(List<TrialFindings.Hit> hits) {
    Map<List<Optional<LocalDate>>, Long> byDays =
        inaccessible(hits)
            .collect(
                Collectors.groupingBy(hit -> List.of(hit.from(), hit.to()), Collectors.counting()));
    return byDays.entrySet().stream()
        .map(
            entry ->
                new DryRunView.Unnamed(
                    entry.getValue().intValue(), entry.getKey().get(0), entry.getKey().get(1)))
        .sorted(
            Comparator.comparing(DryRunView.Unnamed::from, BY_DAY)
                .thenComparing(DryRunView.Unnamed::to, BY_DAY))
        .toList();
  }

  private DryRunView.ChangeView change(TrialFindings.Change change) {
    TrialFindings.Difference difference = change.what();
    return new DryRunView.ChangeView(
        difference.kind(),
        difference.review(),
        difference.step(),
        difference.rule(),
        difference.owes(),
        difference.by(),
        difference.overdue(),
        accessible(change.hits())
            .map(hit -> new DryRunView.TriedCase(hit.reference(), hit.from(), hit.to()))
            .sorted(Comparator.comparing(DryRunView.TriedCase::reference))
            .toList(),
        unnamed(change.hits()));
  }
}
