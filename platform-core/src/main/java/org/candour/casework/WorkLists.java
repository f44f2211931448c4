package org.candour.casework;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.policy.Approvers;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Request;
import org.candour.casework.search.SearchCandidates;
import org.candour.casework.store.CaseFilter;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.DueFilter;
import org.candour.casework.store.DueItem;
import org.candour.casework.store.OpenTo;
import org.candour.casework.store.PageOfCases;
import org.candour.casework.store.Store;
import org.candour.casework.store.Store.ChangedCases;
import org.candour.criteria.Facts;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.StandingDuty;
import org.candour.pathway.Step;
import org.candour.tenancy.PartnershipId;
import org.candour.time.At;
import org.candour.time.Civil;

/**
 * Builds the list pages from projections, with one SQL statement per list regardless of the number
 * of cases.
 */
record WorkLists(Request request) {
  private static final Duration BACK = Duration.ofDays(31);

  /** How far ahead a deadline counts as due soon. */
  static final Duration SOON = Duration.ofDays(7);

  private static final Duration AHEAD = Duration.ofDays(366);

  private PartnershipId p() {
    return request.partnership();
  }

  static Lists.Work nothing() {
    return new Lists.Work(
        new Lists.Counts(0, 0, 0),
        new Lists.Page<>(List.of(), 1, DueItem.PAGE, 0),
        List.of(),
        List.of(),
        List.of());
  }

  static Lists.Page<Lists.CaseRow> noCases() {
    return new Lists.Page<>(List.of(), 1, PageOfCases.SIZE, 0);
  }

  /** Returns the work list for API clients. The counts cover all users' work and are exact. */
  Lists.Work work(boolean mineOnly, int page) {
    Set<String> mine = mine();
    WorkRows rows = new WorkRows(request, mine);
    OpenTo to = to();
    DueFilter wanted = wanted(new Lists.Wanted(mineOnly, Lists.Wanted.Due.ALL), mine);
    return work(
        new Lists.Counts(
            request.tx().cases().list(p(), to, CaseFilter.status("open"), 1).total(),
            request.tx().dueDates().count(p(), to, DueFilter.overdueAt(request.now())),
            request.tx().dueDates().count(p(), to, soon())),
        new Lists.Page<>(
            request.tx().dueDates().list(p(), to, wanted, page).stream().map(rows::of).toList(),
            page,
            DueItem.PAGE,
            request.tx().dueDates().count(p(), to, wanted)));
  }

  /**
   * Returns the work list with capped counts, so that the query time does not grow with the data.
   */
  Lists.Work capped(boolean mineOnly, int page) {
    Set<String> mine = mine();
    WorkRows rows = new WorkRows(request, mine);
    OpenTo to = to();
    DueFilter wanted = wanted(new Lists.Wanted(mineOnly, Lists.Wanted.Due.ALL), mine);
    Store.DueDates due = request.tx().dueDates();
    long most = Math.max(Lists.COUNTED, (page + 1L) * DueItem.PAGE);
    long counted = due.countUpTo(p(), to, wanted, most + 1);
    return work(
        new Lists.Counts(
            request.tx().cases().countUpTo(p(), to, CaseFilter.status("open"), Lists.COUNTED + 1L),
            due.countUpTo(p(), to, DueFilter.overdueAt(request.now()), Lists.COUNTED + 1L),
            due.countUpTo(p(), to, soon(), Lists.COUNTED + 1L)),
        new Lists.Page<>(
            due.list(p(), to, wanted, page).stream().map(rows::of).toList(),
            page,
            DueItem.PAGE,
            Math.min(counted, most),
            counted > most));
  }

  /** Assembles the work list from the given counts and deadlines. */
  Lists.Work work(Lists.Counts counts, Lists.Page<Lists.WorkRow> due) {
    return new Lists.Work(
        counts,
        due,
        meetings().stream()
            .filter(m -> !m.startsAt().last().isBefore(request.now()))
            .limit(5)
            .toList(),
        request.caller().runs() ? requests(to()) : List.of(),
        new ToConfirmList(request).all(),
        new Approvers(request).toApprove());
  }

  DueFilter wanted(Lists.Wanted which, Set<String> mine) {
    DueFilter due =
        switch (which.due()) {
          case ALL -> DueFilter.all();
          case OVERDUE -> DueFilter.overdueAt(request.now());
          case WEEK -> soon();
        };
    return which.mine() ? due.owedBy(mine) : due;
  }

  /**
   * Returns the next batch of deadlines from an instant onwards.
   *
   * @param since empty to start at the earliest
   * @param before the number of matching rows to skip
   */
  List<Lists.WorkRow> next(Lists.Wanted which, Optional<Instant> since, long before, int most) {
    Set<String> mine = mine();
    WorkRows rows = new WorkRows(request, mine);
    DueFilter all = wanted(which, mine);
    return request
        .tx()
        .dueDates()
        .next(p(), to(), since.map(all::since).orElse(all), before, most)
        .stream()
        .map(rows::of)
        .toList();
  }

  List<Lists.WorkRow> owedBy(Set<String> owners) {
    WorkRows rows = new WorkRows(request, Set.of());
    return request
        .tx()
        .dueDates()
        .next(p(), to(), DueFilter.all().owedBy(owners), 0, Integer.MAX_VALUE)
        .stream()
        .map(rows::of)
        .toList();
  }

  /** Returns the caller's access scope. */
  OpenTo to() {
    OpenTo to = new SearchCandidates(request).scope();
    return to.everyCase() ? to : to.owing(mine());
  }

  private List<Lists.RequestRow> requests(OpenTo to) {
    Map<String, String> names = request.data().names();
    return request.tx().parties().waiting(p(), to, Integer.MAX_VALUE).stream()
        .map(
            row ->
                new Lists.RequestRow(
                    row.caseReference(),
                    names.getOrDefault(row.person().value(), row.person().value()),
                    new At(row.askedAt())))
        .toList();
  }

  DueFilter soon() {
    return DueFilter.between(Optional.of(request.now()), Optional.of(request.now().plus(SOON)));
  }

  /**
   * Returns the owner codes under which the caller is responsible for work: their agencies, and
   * every owner in any framework version that they act for today.
   */
  Set<String> mine() {
    Owner.Seats seats =
        request
            .caller()
            .framework()
            .seats(request.data().appointments().at(request.now()), Facts.none());
    LocalDate today = Civil.dayOf(request.now());
    Set<String> mine = new HashSet<>();
    request.caller().agencies().forEach(a -> mine.add("agency:" + a));
    if (request.caller().runs()) {
      mine.add(JournalWriter.UNIT);
    }
    request.data().history().versions().stream()
        .flatMap(
            version ->
                Stream.concat(
                    comingRound(version),
                    version.pathways().stream()
                        .flatMap(type -> type.steps().stream())
                        .map(Step::owner)))
        .distinct() // most steps share a few owners
        .filter(owner -> owner.isHeldBy(request.person(), today, seats))
        .forEach(owner -> mine.add(owner.code()));
    return mine;
  }

  /** Returns the owners of recurring duties and meetings outside any review. */
  private static Stream<Owner> comingRound(Framework framework) {
    return Stream.concat(
        framework.duties().values().stream().map(StandingDuty::owner),
        framework.bodies().values().stream()
            .filter(its -> !its.meetings().isEmpty())
            .map(its -> new Owner.OfBody(its.body().id(), its.body().name())));
  }

  private CaseFilter byReference(String text) {
    return text.isBlank()
        ? CaseFilter.all()
        : new CaseFilter(
            Optional.empty(), Optional.empty(), Optional.of(request.data().referenceMeant(text)));
  }

  /**
   * A batch of cases, newest first.
   *
   * @param last the id of the last case in the batch
   */
  record SomeCases(List<Lists.CaseRow> rows, String last) {}

  /** Returns the cases older than the one with the given id, or the newest if the id is empty. */
  SomeCases older(String text, String id, int most) {
    List<CaseRow> rows = request.tx().cases().older(p(), to(), byReference(text), id, most);
    return new SomeCases(
        rows(rows, Map.of()), rows.isEmpty() ? id : rows.get(rows.size() - 1).id());
  }

  Lists.Page<Lists.CaseRow> cases(String text, int page) {
    PageOfCases rows = request.tx().cases().list(p(), to(), byReference(text), page);
    return new Lists.Page<>(
        rows(rows.rows(), Map.of()), rows.number(), PageOfCases.SIZE, rows.total());
  }

  /** The maximum number of changed cases in one response. */
  private static final int AT_ONCE = 100;

  Lists.Marked<Lists.Page<Lists.CaseRow>> marked(String text, int page) {
    ChangedCases newest = request.tx().changes().newest(p());
    return new Lists.Marked<>(
        cases(text, page), ChangeMark.at(newest.upTo(), to(), newest.began()).words(), false);
  }

  Lists.Marked<List<Lists.CaseRow>> changed(ChangeMark since) {
    OpenTo to = to();
    ChangeMark today = ChangeMark.at(0, to, request.tx().changes().newest(p()).began());
    ChangedCases changed = request.tx().changes().since(p(), to, since.from(today), AT_ONCE);
    return new Lists.Marked<>(
        rows(changed.rows(), Map.of()),
        ChangeMark.at(changed.upTo(), to, changed.began()).words(),
        changed.more());
  }

  /** The cases whose reference begins with the text; empty if the text is to be searched for. */
  Optional<Lists.Page<Lists.CaseRow>> lookUp(String text, int page) {
    return Optional.of(cases(text, page))
        .filter(rows -> rows.total() > 0 || text.isBlank() || request.data().isReference(text));
  }

  /**
   * Converts cases to list rows, each with the next deadline that the user may see.
   *
   * @param found what a search matched, by case id
   */
  List<Lists.CaseRow> rows(List<CaseRow> cases, Map<String, Lists.Found> found) {
    boolean seesAll = request.caller().seesReadings();
    Map<String, Instant> visible =
        seesAll
            ? Map.of()
            : request.tx().dueDates().earliest(p(), to(), cases.stream().map(CaseRow::id).toList());
    return cases.stream()
        .map(
            row ->
                row(
                    row,
                    seesAll ? row.nextDueAt() : Optional.ofNullable(visible.get(row.id())),
                    Optional.ofNullable(found.get(row.id()))))
        .toList();
  }

  private Lists.CaseRow row(CaseRow row, Optional<Instant> nextDue, Optional<Lists.Found> found) {
    String type =
        Optional.ofNullable(request.caller().framework().reviews().get(row.kind()))
            .map(ReviewType::name)
            .orElse(
                row.kind().equals(JournalWriter.NO_REVIEW) ? "No review has begun" : row.kind());
    return new Lists.CaseRow(
        row.reference(),
        "Case " + row.reference(),
        type,
        row.status(),
        new At(row.openedAt()),
        nextDue,
        WorkRows.initials(request, row.about()),
        found);
  }

  List<Lists.MeetingRow> meetings() {
    return request
        .tx()
        .meetings()
        .between(p(), to(), request.now().minus(BACK), request.now().plus(AHEAD))
        .stream()
        .filter(m -> !m.calledOff())
        .map(
            m ->
                new Lists.MeetingRow(
                    m.body(),
                    request.bodyName(m.body()),
                    m.meeting(),
                    m.starts(),
                    m.items(),
                    request.data().calendar().closed(Civil.dayOf(m.startsAt()))))
        .toList();
  }
}
