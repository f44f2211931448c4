package org.candour.application.work.home;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.tasks.UnheldWork;
import org.candour.engine.tasks.Vacancies;

/** Finds the agencies and roles that have work and no one to do it, without assessing a case. */
public record UnheldWorkQuery(RequestContext request, AccessScope scope) {
  /** The most tasks, actions and replies that are read. Others appear as these are put right. */
  private static final int MOST = 10;

  /**
   * An owner that has no one, and the references of cases in which it has work.
   *
   * @param onlyLearning whether all of that work is to pass on bulletins or invitations
   */
  public record Found(
      TaskOwner owner, boolean invited, List<String> references, boolean onlyLearning) {}

  List<Found> find() {
    if (!request.caller().canChangeCases()) {
      return List.of();
    }
    Vacancies vacancies = new Vacancies(request.authority(), request.framework());
    Map<String, List<TaskRepository.Owed>> byOwner =
        request
            .repository(TaskRepository.class)
            .owedBy(
                request.partnership(),
                Optional.of(scope),
                vacantOwners(vacancies).codes(),
                request.now(),
                MOST)
            .stream()
            .filter(
                owed ->
                    owed.source() != UnheldWork.Source.ACTION
                        || owed.owner().agency().filter(vacancies::takesActions).isEmpty())
            .collect(Collectors.groupingBy(owed -> owed.owner().code()));
    return byOwner.values().stream()
        .map(work -> found(work, vacancies))
        .sorted(Comparator.comparing(found -> found.owner().label()))
        .toList();
  }

  private record VacantOwners(Set<String> codes) {}

  /** They depend only on the policy, the people and the day, but take a look at every role. */
  private VacantOwners vacantOwners(Vacancies vacancies) {
    return request
        .data()
        .recentResult(
            List.of(VacantOwners.class, request.today()),
            request.now(),
            VacantOwners.class,
            () -> new VacantOwners(Set.copyOf(vacancies.ownerCodes())));
  }

  private static Found found(List<TaskRepository.Owed> work, Vacancies vacancies) {
    TaskOwner stored = work.get(0).owner();
    TaskOwner owner = stored.agency().map(vacancies::agency).orElse(stored);
    return new Found(
        owner,
        vacancies.isInvited(owner),
        work.stream().map(TaskRepository.Owed::reference).distinct().sorted().toList(),
        work.stream().allMatch(owed -> owed.source() == UnheldWork.Source.LEARNING));
  }
}
