package org.candour.application.reporting.late;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.meetings.DueDuty;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reporting.summary.UnfinishedWork;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/**
 * Lists everything that is late, delayed, postponed or dropped today, whatever its year or stage.
 *
 * <p>A case in which the reader has a conflict of interest, or that they are auditing blind, is
 * neither listed nor counted. Even a row without a name would reveal its status.
 */
public record LateListQuery(RequestContext request) {
  private static final Set<HomeList> EVERY_LIST = Set.of(HomeList.values());

  /** Returns the list for a page. Each text is searched for the details of its own case. */
  public LateList forReader() {
    return list(Optional.empty(), SearchScope.Others.NONE);
  }

  /** Returns the list for the board or one group. Its text is searched for anyone in any case. */
  public LateList forPaper(Optional<String> group) {
    return list(group, SearchScope.Others.PEOPLE);
  }

  /** Counts the reader's list from projections, without opening a case. */
  public LateCounts counts() {
    return counts(EVERY_LIST);
  }

  /** The same, skipping the lists that are known to be empty. */
  public LateCounts counts(Set<HomeList> withRows) {
    return outline(withRows).counts();
  }

  /** The counts, and each overdue review as its case's id and its own, joined by a slash. */
  public record Outline(LateCounts counts, Set<String> overdueReviews) {}

  public Outline outline(Set<HomeList> withRows) {
    UnfinishedWork unfinished = unfinished(withRows);
    List<LateWork> found = find(unfinished, withRows, this::lastBoardMeeting);
    Map<String, String> caseIds =
        unfinished.cases().keySet().stream()
            .collect(Collectors.toMap(CaseRow::reference, CaseRow::id));
    return new Outline(
        new LateCounts(
            found.stream()
                .collect(
                    Collectors.groupingBy(
                        work -> new LateCounts.Key(work.kind(), work.standing()),
                        Collectors.counting()))),
        found.stream()
            .filter(
                work ->
                    work instanceof LateReview
                        && work.kind() == LateItem.Kind.REVIEW
                        && work.standing() == LateItem.Standing.OVERDUE)
            .map(work -> caseIds.get(work.reference()) + "/" + work.id())
            .collect(Collectors.toSet()));
  }

  private LateList list(Optional<String> group, SearchScope.Others others) {
    record Row(LateWork work, Set<String> groups, Optional<LateWork.Wording> wording) {}
    UnfinishedWork unfinished = unfinished(EVERY_LIST);
    Optional<LocalDate> since = lastBoardMeeting();
    LateSources sources = new LateSources(request, unfinished);
    AnsweringGroups answering = new AnsweringGroups(request.caller().framework());
    List<Row> rows = new ArrayList<>();
    List<LateWork> found = find(unfinished, EVERY_LIST, () -> since);
    sources.read(found);
    for (LateWork work : found) {
      Set<String> groups = work.groups(answering, sources);
      if (group.map(groups::contains).orElse(true)) {
        rows.add(new Row(work, groups, work.wording(answering, sources)));
      }
    }
    sources.logAccess();
    QuoteCheck check =
        new QuoteCheck(
            request,
            rows.stream().flatMap(row -> row.wording().stream()).flatMap(LateWork.Wording::quotes),
            others);
    return new LateList(
        today(),
        since,
        rows.stream().map(row -> item(row.work(), row.groups(), row.wording(), check)).toList());
  }

  private static LateItem item(
      LateWork work, Set<String> groups, Optional<LateWork.Wording> wording, QuoteCheck check) {
    return new LateItem(
        work.kind(),
        work.id(),
        wording.map(words -> check.print(words.title())).orElse(""),
        work.reference(),
        wording.map(words -> check.print(words.source())).orElse(work.reference()),
        wording.map(LateWork.Wording::owner).orElse(""),
        groups,
        work.dates(),
        work.standing(),
        wording.map(LateWork.Wording::status).orElseGet(work::status),
        wording
            .map(
                words ->
                    (Sentence.withFullStop(check.print(words.reason())) + " " + words.note())
                        .strip())
            .orElse(""),
        wording.map(LateWork.Wording::path).filter(path -> !path.isEmpty()));
  }

  private UnfinishedWork unfinished(Set<HomeList> withRows) {
    Set<String> excluded =
        withRows.contains(HomeList.EXCLUSIONS)
            ? Set.copyOf(
                request.tx().parties().casesExcluding(request.partnership(), request.person()))
            : Set.of();
    return new ReviewSummaryQuery(request)
        .readUnfinished(excluded, withRows.contains(HomeList.IMPORTED_HISTORY));
  }

  private List<LateWork> find(
      UnfinishedWork unfinished,
      Set<HomeList> withRows,
      Supplier<Optional<LocalDate>> droppedSince) {
    List<LateWork> found = new ArrayList<>(actions(unfinished, droppedSince));
    unfinished
        .cases()
        .forEach(
            (row, summary) -> {
              LateReferral.withoutReview(row, summary, request.now()).ifPresent(found::add);
              summary
                  .reviews()
                  .forEach(
                      review ->
                          LateReview.of(review, summary.deadlines(), request.now())
                              .ifPresent(found::add));
            });
    unfinished
        .imported()
        .forEach(review -> LatePastReview.of(review, request).ifPresent(found::add));
    DueDuty.overdue(request).forEach(due -> found.add(new LateDuty(due)));
    if (withRows.contains(HomeList.PUBLIC_REFERRALS)) {
      LateReferral.waiting(request).forEach(found::add);
    }
    return found;
  }

  private List<LateAction> actions(
      UnfinishedWork unfinished, Supplier<Optional<LocalDate>> droppedSince) {
    List<LateAction> actions =
        Stream.concat(
                unfinished.cases().values().stream().flatMap(summary -> summary.reviews().stream()),
                unfinished.imported().stream())
            .flatMap(review -> LateAction.in(review, today()))
            .toList();
    if (actions.stream().noneMatch(late -> late.standing() == LateItem.Standing.DROPPED)) {
      return actions;
    }
    LocalDate since = droppedSince.get().orElse(LocalDate.MIN);
    return actions.stream()
        .filter(late -> late.action().dropped().filter(since::isAfter).isEmpty())
        .toList();
  }

  /** A meeting today has yet to see the list. If there are several boards, each must have met. */
  private Optional<LocalDate> lastBoardMeeting() {
    List<Optional<Instant>> meetings =
        Boards.of(request.caller().framework()).stream()
            .map(
                body ->
                    request
                        .tx()
                        .meetings()
                        .lastBefore(request.partnership(), body, LondonTime.startOf(today())))
            .toList();
    return meetings.stream().anyMatch(Optional::isEmpty)
        ? Optional.empty()
        : meetings.stream()
            .flatMap(Optional::stream)
            .min(Comparator.naturalOrder())
            .map(LondonTime::dayOf);
  }

  private LocalDate today() {
    return LondonTime.dayOf(request.now());
  }
}
