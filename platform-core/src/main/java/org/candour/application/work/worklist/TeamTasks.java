package org.candour.application.work.worklist;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListRows.Page;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.LeadRepository;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.TaskOwner;

/**
 * The business unit's tasks, for one of its members. Team has them all. Mine leaves out what a
 * colleague is there to do, but never what is due by the end of today.
 */
public final class TeamTasks {
  /** Which of the two lists is wanted. */
  public enum Whose {
    MINE,
    TEAM;

    public Whose other() {
      return this == MINE ? TEAM : MINE;
    }
  }

  private final RequestContext request;
  private final TaskQuery.Sources sources;
  private final TaskQuery.ShortLists few;
  private final Officers officers;
  private final AccessScope team;

  /** Whether any case is closed to a colleague, without which no row needs checking. */
  private final boolean anyConflict;

  /** The colleague who acts for each owner that the caller does not act for. */
  private final Map<String, PersonId> colleagueOf = new HashMap<>();

  private final Set<String> posts = new HashSet<>();
  private final AccessScope.LeftToColleagues left;
  private final Map<String, Officer> leadsOfCasesLeft = new HashMap<>();

  TeamTasks(TaskQuery query, TaskQuery.Sources sources, TaskQuery.ShortLists few) {
    this.request = query.request();
    this.sources = sources;
    this.officers = new Officers(request);
    List<PersonId> colleagues =
        officers.colleagues().stream().sorted(Comparator.comparing(PersonId::value)).toList();
    colleagues.forEach(this::addOwnersOf);
    this.few =
        few.with(
            colleagues.stream()
                .flatMap(colleague -> IncomingTasks.sentTo(colleague, query.request()))
                .toList());
    Set<String> own = query.scope().responsibleParty();
    colleagueOf.keySet().removeAll(own);
    this.team =
        query
            .scope()
            .owing(
                Stream.concat(own.stream(), colleagueOf.keySet().stream())
                    .collect(Collectors.toSet()));
    Map<String, Set<String>> cases = new HashMap<>();
    for (LeadRepository.LedCase led : officers.leftToColleagues()) {
      Officer lead = officers.inCase(led.lead(), led.reference()).orElseThrow();
      leadsOfCasesLeft.put(led.reference(), lead);
      ownersLedBy(lead)
          .forEach(owner -> cases.computeIfAbsent(owner, any -> new HashSet<>()).add(led.id()));
    }
    Set<String> closed = officers.closedToColleagues();
    this.anyConflict = !closed.isEmpty();
    this.left =
        new AccessScope.LeftToColleagues(
            cases,
            colleagueOf.keySet().stream().filter(this::isLeft).collect(Collectors.toSet()),
            closed,
            LondonTime.endOf(request.today()).plusSeconds(1));
  }

  private void addOwnersOf(PersonId colleague) {
    colleagueOf.put(TaskOwner.codeOf(colleague), colleague);
    colleagueOf.put(Owner.FamilyContact.of(colleague).code(), colleague);
    for (String post : unitPostsOf(colleague)) {
      posts.add(post);
      colleagueOf.putIfAbsent(post, colleague);
    }
  }

  /** Returns the owner codes of the business unit's posts that a member holds. */
  private List<String> unitPostsOf(PersonId member) {
    return request.authority().postsOf(member).stream()
        .filter(post -> request.authority().isBusinessUnit(new HoldsPost(post)))
        .map(post -> new Owner.HolderOf(post, post).code())
        .toList();
  }

  /**
   * Returns the owners whose tasks in a case go to its lead. A post's tasks do so only if whoever
   * does the lead's work today holds it, as when a policy has one post for the whole unit.
   */
  private Set<String> ownersLedBy(Officer lead) {
    Set<String> owners = new HashSet<>(unitPostsOf(lead.atWork().orElse(lead.person())));
    owners.add(TaskOwner.BUSINESS_UNIT.code());
    return owners;
  }

  /** A task that the policy gives to a post stays with that post, even while its holder is away. */
  private boolean isLeft(String owner) {
    return posts.contains(owner)
        || Optional.ofNullable(colleagueOf.get(owner))
            .flatMap(officers::of)
            .filter(colleague -> !colleague.sharesWorkWith(request.person()))
            .isPresent();
  }

  public MergedTasks list(Whose whose) {
    return query(whose)
        .merged(sources(whose).recurring(), whose == Whose.TEAM ? few : few.only(this::isMine));
  }

  /** Returns the start of a list for the home page: at least {@code size} rows. */
  public Page<ListedTask> pressing(Whose whose, int size) {
    return query(whose).pressing(list(whose), sources(whose), size);
  }

  /** Counts a list; empty if it has more tasks than are counted. */
  public Optional<Long> count(Whose whose) {
    return Optional.of(list(whose).total()).filter(all -> !all.more()).map(Page::total);
  }

  /** Counts the overdue tasks, which are in both lists. */
  public long countOverdue() {
    return list(Whose.TEAM).count(ListRows.WorkFilter.Due.OVERDUE);
  }

  /**
   * Says whose each of these rows is. It leaves out those that are everyone's.
   *
   * @param leads the lead officers of their cases, by reference
   */
  public Map<ListedTask, Officer> officersOf(List<ListedTask> rows, Map<String, Officer> leads) {
    Map<ListedTask, Officer> found = new HashMap<>();
    for (ListedTask row : rows) {
      leadOf(row, leads).or(() -> ownerOf(row)).ifPresent(officer -> found.put(row, officer));
    }
    return found;
  }

  private Optional<Officer> ownerOf(ListedTask row) {
    String code = row.task().map(task -> task.owner().code()).orElse("");
    if (row.task()
        .map(task -> task.owner().is(request.person()))
        .orElse(row.kind().isSentByName())) {
      return officers.of(request.person());
    }
    return Optional.ofNullable(colleagueOf.get(code))
        .filter(colleague -> !anyConflict || officers.canOpen(colleague, row.reference()))
        .flatMap(colleague -> officers.inCase(colleague, row.reference()))
        .map(
            colleague ->
                posts.contains(code)
                    ? new Officer(colleague.person(), colleague.name(), Optional.empty())
                    : colleague);
  }

  /** A to-do whose owner cannot open its case is everyone's, whoever leads. */
  private Optional<Officer> leadOf(ListedTask row, Map<String, Officer> leads) {
    return Optional.ofNullable(leads.get(row.reference()))
        .filter(lead -> !row.isFrom(ListedTask.Source.TO_DO))
        .filter(
            lead ->
                row.task()
                    .filter(task -> ownersLedBy(lead).contains(task.owner().code()))
                    .isPresent());
  }

  private boolean isMine(ListedTask row) {
    if (row.timing().dueBefore().filter(this::isForEveryone).isPresent()) {
      return true;
    }
    return leadOf(row, leadsOfCasesLeft).isEmpty()
        && ownerOf(row).map(owner -> owner.sharesWorkWith(request.person())).orElse(true);
  }

  private boolean isForEveryone(Instant dueBefore) {
    return DueDates.hasPassed(dueBefore, LondonTime.endOf(request.today()));
  }

  private TaskQuery query(Whose whose) {
    return new TaskQuery(request, whose == Whose.TEAM ? team : team.leaving(left));
  }

  private TaskQuery.Sources sources(Whose whose) {
    return new TaskQuery.Sources(
        sources.recurring().stream()
            .filter(
                row ->
                    whose == Whose.TEAM
                        || isForEveryone(row.dueAt())
                        || !left.owners().contains(row.responsibleParty()))
            .toList(),
        sources.withRows(),
        sources.cache(),
        sources.mailServer());
  }
}
