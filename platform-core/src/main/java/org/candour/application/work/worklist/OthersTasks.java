package org.candour.application.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.VisibleHistory;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.actions.ActionFilter;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.reviews.actions.AssignedActionQuery;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.validation.Authority;
import org.jspecify.annotations.Nullable;

/**
 * The ready tasks that people outside the business unit owe: those of cases, actions, imported
 * actions and recurring duties. It is empty for a caller who is not in the unit.
 */
public final class OthersTasks {
  private static final Comparator<Found> SOONEST =
      Comparator.comparing(each -> each.row().timing().dueBefore().orElse(Instant.MAX));

  /** A row with the id of its case, and the action that it stands for. */
  public record Found(ListedTask row, Optional<String> caseId, Optional<ActionItem> action) {}

  private final TaskQuery query;
  private final RequestContext request;
  private final List<DueRow> recurring;
  private final Set<PersonId> members;
  private final Set<String> unit;
  private @Nullable List<Found> few;
  private Optional<Instant> fewBefore = Optional.empty();

  OthersTasks(TaskQuery query, List<DueRow> recurring) {
    this.query = query;
    this.request = query.request();
    this.recurring = recurring;
    this.members = request.authority().businessUnitMembers();
    this.unit = unitCodes(request.authority());
  }

  /**
   * Returns the codes under which the unit owes work. A vacant post's work is left to be chased.
   */
  private static Set<String> unitCodes(Authority authority) {
    Set<String> codes = new TreeSet<>(Set.of(TaskOwner.BUSINESS_UNIT.code()));
    for (PersonId member : authority.businessUnitMembers()) {
      codes.add(TaskOwner.codeOf(member));
      codes.add(Owner.FamilyContact.of(member).code());
      authority.postsOf(member).stream()
          .filter(post -> authority.isBusinessUnit(new HoldsPost(post)))
          .forEach(post -> codes.add(new Owner.HolderOf(post, post).code()));
    }
    return codes;
  }

  /** Counts those that are overdue, stopping at {@code maximum}. */
  public long countOverdue(long maximum) {
    return count(DueFilter.overdueAt(request.now()), maximum);
  }

  /** Matches what is late, or is due by the end of a day. */
  public static DueFilter until(LocalDate last) {
    return DueFilter.between(Optional.empty(), Optional.of(LondonTime.endOf(last).plusMillis(1)));
  }

  /** Counts those that {@link #rows} finds, stopping at {@code maximum}. */
  public long count(DueFilter dates, long maximum) {
    if (!request.caller().inBusinessUnit()) {
      return 0;
    }
    long inCases =
        request
            .repository(TaskRepository.class)
            .countOfOthers(
                request.partnership(), query.scope(), unit, dates, request.now(), maximum);
    return Math.min(maximum, inCases + few(dates).count());
  }

  /**
   * Returns a part of the list: the soonest first, then the undated. Only these rows' text is read.
   *
   * @param dates leaves out the undated unless it has no bounds
   */
  public List<ListedTask> rows(DueFilter dates, long skip, int maximum) {
    return find(dates, skip, maximum).stream().map(Found::row).toList();
  }

  /** The same as {@link #rows}, with what is needed to find their contacts. */
  public List<Found> find(DueFilter dates, long skip, int maximum) {
    return worded(withoutText(dates, skip, maximum));
  }

  /** The same without reading the text of actions, for a page that only counts them by kind. */
  public List<Found> withoutText(DueFilter dates, long skip, int maximum) {
    if (!request.caller().inBusinessUnit()) {
      return List.of();
    }
    int upTo = (int) Math.min(Integer.MAX_VALUE, skip + maximum);
    List<OpenTaskItem> inCases =
        request
            .repository(TaskRepository.class)
            .ofOthers(request.partnership(), query.scope(), unit, dates, request.now(), upTo);
    return Stream.concat(inCases.stream().map(this::found), few(dates))
        .sorted(SOONEST)
        .skip(skip)
        .limit(maximum)
        .toList();
  }

  /** Returns all of those in a case that the caller has opened, soonest first. */
  public List<Found> in(RequestContext.OpenedCase opened) {
    if (!request.caller().inBusinessUnit()) {
      return List.of();
    }
    CaseRow row = opened.row();
    Stream<Found> tasks =
        request.load(row).derived().tasks().stream()
            .filter(task -> task.isCurrent(request.now()))
            .filter(
                task ->
                    task.kind() == Task.Kind.RECORD_REPLY || !unit.contains(task.owner().code()))
            .map(
                task ->
                    found(
                        new OpenTaskItem(
                            row.id(), row.reference(), row.kind(), row.about(), task)));
    Stream<Found> actions =
        new AssignedActionQuery(request)
            .in(opened, this::isOthers).entrySet().stream()
                .map(action -> found(action.getKey(), action.getValue().what(), row.about()));
    return Stream.concat(tasks, actions).sorted(SOONEST).toList();
  }

  /** Returns those that have no case and meet a condition, which is tested without their text. */
  public List<Found> withoutCase(Predicate<ListedTask> wanted) {
    return request.caller().inBusinessUnit()
        ? worded(withoutCase(DueFilter.all()).filter(each -> wanted.test(each.row())).toList())
        : List.of();
  }

  private Found found(OpenTaskItem item) {
    return new Found(
        query.rows(List.of(item)).get(0), Optional.of(item.caseId()), Optional.empty());
  }

  private Found found(ActionItem item, String text, CaseSubject about) {
    return new Found(
        TaskRowMapper.of(item, text, about, request),
        Optional.of(item.row().caseId()),
        Optional.of(item));
  }

  private boolean isOthers(ActionItem item) {
    return item.row().state().isOpen() && item.row().person().filter(members::contains).isEmpty();
  }

  /** Returns the rows that are not paged in the database. A second count reads none again. */
  private Stream<Found> few(DueFilter dates) {
    if (few == null
        || !(fewBefore.isEmpty()
            || dates.before().filter(end -> !end.isAfter(fewBefore.get())).isPresent())) {
      fewBefore = dates.before();
      ActionFilter open = ActionFilter.open();
      Stream<Found> actions =
          new AssignedActionQuery(request, query.scope())
              .list(fewBefore.map(LondonTime::dayOf).map(open::before).orElse(open)).stream()
                  .filter(this::isOthers)
                  .map(item -> found(item, "An action", CaseSubject.unknown()));
      few = Stream.concat(actions, withoutCase(dates)).toList();
    }
    return few.stream().filter(each -> matches(dates, each.row()));
  }

  private Stream<Found> withoutCase(DueFilter dates) {
    TaskRowMapper mapper = new TaskRowMapper(request, unit);
    Stream<ListedTask> duties =
        recurring.stream()
            .filter(row -> mapper.isOthersRecurring(row, members))
            .map(row -> mapper.of(new DueItem("", Optional.empty(), row)));
    List<PastReview> imported =
        history().withOpenActions(request.partnership(), dates.before().map(LondonTime::dayOf));
    return Stream.concat(duties, importedActions(new VisibleHistory(request).among(imported)))
        .map(row -> new Found(row, Optional.empty(), Optional.empty()));
  }

  private Stream<ListedTask> importedActions(List<PastReview> reviews) {
    return reviews.stream()
        .flatMap(
            review ->
                review.openActions().stream().map(item -> TaskRowMapper.of(review, item, request)));
  }

  /** Reads the text of the actions among these, and logs the access. */
  private List<Found> worded(List<Found> shown) {
    Map<ActionItem, AssignedActionQuery.Summary> actions =
        new AssignedActionQuery(request, query.scope())
            .summarise(shown.stream().flatMap(each -> each.action().stream()).toList());
    List<String> reviews =
        shown.stream()
            .map(Found::row)
            .filter(row -> row.isFrom(ListedTask.Source.IMPORTED_ACTION))
            .map(row -> row.task().orElseThrow().review())
            .distinct()
            .toList();
    Map<String, ListedTask> imported = new HashMap<>();
    if (!reviews.isEmpty()) {
      request.logPaper("Imported history", Ids.ofPartnership(request.partnership()));
      importedActions(history().byIds(request.partnership(), reviews))
          .forEach(row -> imported.put(row.path(), row));
    }
    return shown.stream()
        .map(
            each ->
                each.action()
                    .map(actions::get)
                    .map(text -> found(each.action().orElseThrow(), text.what(), text.about()))
                    .orElseGet(
                        () ->
                            new Found(
                                imported.getOrDefault(each.row().path(), each.row()),
                                each.caseId(),
                                each.action())))
        .toList();
  }

  private HistoryRepository history() {
    return request.repository(HistoryRepository.class);
  }

  private static boolean matches(DueFilter dates, ListedTask row) {
    return row.timing()
        .dueBefore()
        .map(
            due ->
                dates.from().filter(due::isBefore).isEmpty()
                    && dates.before().map(due::isBefore).orElse(true))
        .orElse(dates.equals(DueFilter.all()));
  }
}
