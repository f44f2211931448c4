package org.candour.application.work.home;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.work.worklist.TaskPaths;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Sentence;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.tasks.UnheldWork;
import org.candour.engine.tasks.Vacancies;

/** Finds the agencies and roles that have work and no one to do it, without assessing a case. */
public record UnheldWorkQuery(RequestContext request, AccessScope scope) {
  /** The most tasks, actions and replies that are read. Others appear as these are put right. */
  private static final int MOST = 10;

  /** Returns a task to find someone for each. Passing on learning holds up no case, so has none. */
  List<ListedTask> tasks() {
    if (!request.caller().canChangeCases()) {
      return List.of();
    }
    Vacancies vacancies = new Vacancies(request.authority(), request.framework());
    Map<String, List<TaskRepository.Owed>> byOwner =
        new TaskQuery(request, scope)
            .owedBy(vacantOwners(vacancies).codes(), MOST).stream()
                .filter(
                    owed ->
                        owed.source() != UnheldWork.Source.ACTION
                            || owed.owner().agency().filter(vacancies::takesActions).isEmpty())
                .filter(owed -> owed.source() != UnheldWork.Source.LEARNING)
                .collect(Collectors.groupingBy(owed -> owed.owner().code()));
    return byOwner.values().stream()
        .map(work -> task(work, vacancies))
        .sorted(Comparator.comparing(ListedTask::name))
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

  private ListedTask task(List<TaskRepository.Owed> work, Vacancies vacancies) {
    TaskOwner stored = work.get(0).owner();
    TaskOwner owner = stored.agency().map(vacancies::agency).orElse(stored);
    boolean invited = vacancies.isInvited(owner);
    List<String> references =
        work.stream().map(TaskRepository.Owed::reference).distinct().sorted().toList();
    String name =
        invited
            ? "Check the invitation for "
            : owner.agency().isPresent() ? "Add a contact for " : "Appoint ";
    return new ListedTask(
        ListedTask.Kind.PEOPLE,
        name + owner.name(),
        "No one can do their work in " + Sentence.and(references),
        path(owner, references.get(0)),
        ListedTask.Timing.WAITING);
  }

  private String path(TaskOwner owner, String reference) {
    String inCase = TaskPaths.of("cases", reference);
    boolean forOneReview =
        request.framework().posts().values().stream()
            .anyMatch(
                post ->
                    post.perReview()
                        && new Owner.HolderOf(post.id(), "").code().equals(owner.code()));
    return owner
        .agency()
        .map(agency -> inCase + "/contact?organisation=" + TaskPaths.encode(agency))
        .orElse(forOneReview ? inCase + "/reviewer" : "/people");
  }
}
