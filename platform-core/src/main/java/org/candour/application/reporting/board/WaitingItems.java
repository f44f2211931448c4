package org.candour.application.reporting.board;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.application.common.tasks.PartnershipTasks;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.late.Boards;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/** Finds what waits for the reader or, for those who serve and scrutinise it, for the board. */
final class WaitingItems {

  private static final int MAX_CHANGES = 5;
  private static final int RECENT_DAYS = 90;

  private final RequestContext request;
  private final ReviewSummaries summaries;
  private final Framework framework;
  private final Predicate<Owner> isWanted;

  WaitingItems(RequestContext request, ReviewSummaries summaries, Predicate<Owner> isWanted) {
    this.request = request;
    this.summaries = summaries;
    this.isWanted = isWanted;
    framework = request.framework();
  }

  static WaitingItems forReader(RequestContext request, ReviewSummaries summaries) {
    Framework framework = request.framework();
    Owner.ResolutionContext seats = request.seats();
    Set<String> boards =
        request.caller().canSeeAccessLog() || new BoardPaper(request).takesChairText()
            ? Boards.ownerCodes(framework)
            : Set.of();
    Map<String, Boolean> wanted = new HashMap<>();
    return new WaitingItems(
        request,
        summaries,
        owner ->
            wanted.computeIfAbsent(
                owner.code(),
                code ->
                    boards.contains(code)
                        || owner.isHeldBy(request.person(), summaries.day(), seats)));
  }

  /** A decision that can be made now. */
  record Decision(
      ReviewSummary review,
      Step step,
      String name,
      Optional<LocalDate> due,
      boolean target,
      LocalDate since) {

    OwingParty owner() {
      return OwingParty.of(step.owner());
    }

    boolean isOverdue(LocalDate day) {
      return !target && due.filter(day::isAfter).isPresent();
    }

    /** Returns its due date or, without one, how long it has waited. */
    String when(LocalDate day) {
      String label = isOverdue(day) ? "Was due " : "Due ";
      return due.map(date -> (target ? "Target " : label) + LateBlocks.shortDate(date))
          .orElseGet(() -> since.isBefore(day) ? "Waiting " + SummaryLine.time(since, day) : "");
    }

    /** Whether a task of some late work is this decision. */
    boolean covers(LateItem item, LateItem.Line task) {
      return review.reference().equals(item.reference())
          && review.review().equals(item.id())
          && step.taskName().equals(task.name());
    }

    String detail() {
      return due.map(day -> "Due " + LondonTime.format(day) + ".").orElse("");
    }

    BoardOverview.Item item(MatterTitles titles) {
      return new BoardOverview.Item(
          step.signsOffDocument() ? "To sign off" : "To decide",
          titles.name(review) + ": " + Sentence.uncapitalise(name),
          (titles.summaries().nameOf(review) + ". " + detail()).strip());
    }
  }

  /** Returns the next meeting that can make all these decisions. */
  Optional<BoardOverview.Meeting> nextMeeting(List<Decision> decisions) {
    return request
        .tx()
        .meetings()
        .upcoming(request.partnership(), LondonTime.startOf(summaries.day()))
        .stream()
        .filter(
            meeting -> {
              Owner body = new Owner.OfBody(meeting.body(), meeting.body());
              return isWanted.test(body)
                  && decisions.stream()
                      .allMatch(decision -> decision.step().owner().code().equals(body.code()));
            })
        .min(Comparator.comparing(MeetingRow::startsAt))
        .map(
            meeting ->
                new BoardOverview.Meeting(
                    request.bodyName(meeting.body()), LondonTime.dayOf(meeting.startsAt())));
  }

  /** Returns the requests to close a late action, if the board's decisions are wanted. */
  Stream<ClosureDecision> closures(LateList late) {
    return Boards.approvers(framework).anyMatch(isWanted)
        ? ClosureDecision.in(late, summaries)
        : Stream.empty();
  }

  /**
   * Returns the challenges that are waiting for an answer. A decision that was sent back is left to
   * the list of decisions, if it is there.
   */
  Stream<AwaitedAnswer> answers(LateList late, List<Decision> decisions) {
    return AwaitedAnswer.in(late, framework, isWanted)
        .filter(
            answer ->
                decisions.stream()
                    .noneMatch(
                        decision ->
                            decision.review().reference().equals(answer.review().reference())
                                && decision.step().id().equals(answer.task().step())));
  }

  /** Returns the decisions that can be made now in some records, most urgent first. */
  List<Decision> decisionsIn(Predicate<ReviewSummary> wanted) {
    List<ReviewType> types =
        framework.pathways().stream()
            .filter(type -> wantedSteps(type).findAny().isPresent())
            .toList();
    Set<String> typeIds = types.stream().map(ReviewType::id).collect(Collectors.toSet());
    Map<SummaryRepository.ReviewKey, ReviewSummary> open =
        summaries.includingConflicts().stream()
            .filter(row -> !row.imported() && row.isRunning() && wanted.test(row))
            .filter(row -> typeIds.contains(row.type()))
            .collect(
                Collectors.toMap(
                    row -> new SummaryRepository.ReviewKey(row.subject(), row.review()),
                    row -> row));
    List<String> cases =
        open.keySet().stream().map(SummaryRepository.ReviewKey::caseId).distinct().toList();
    Map<String, List<Task>> tasks =
        PartnershipTasks.of(request)
            .atSteps(
                cases,
                types.stream()
                    .flatMap(this::wantedSteps)
                    .map(Step::id)
                    .collect(Collectors.toSet()));
    record Waiting(ReviewSummary review, Task task) {}
    return open.values().stream()
        .flatMap(
            review ->
                tasks.getOrDefault(review.subject(), List.of()).stream()
                    .filter(
                        task ->
                            task.review().equals(review.review())
                                && task.kind().isStep()
                                && task.kind() != Task.Kind.BOOK_AHEAD)
                    .map(task -> new Waiting(review, task)))
        .sorted(
            Comparator.comparing((Waiting item) -> item.task().dueBefore().orElse(Instant.MAX))
                .thenComparing(item -> item.review().reference())
                .thenComparing(item -> item.task().review()))
        .flatMap(item -> decision(item.review(), item.task()).stream())
        .distinct()
        .toList();
  }

  private Optional<Decision> decision(ReviewSummary review, Task task) {
    return framework
        .pathway(review.type())
        .flatMap(
            type -> wantedSteps(type).filter(step -> step.id().equals(task.step())).findFirst())
        .map(
            step ->
                new Decision(
                    review,
                    step,
                    ReviewProgressWords.nameOf(framework, review, step),
                    task.lastDay(),
                    task.isTarget(),
                    task.timing().since()));
  }

  private Stream<Step> wantedSteps(ReviewType type) {
    return type.steps().stream()
        .filter(step -> !(step instanceof Step.Obligation) && isWanted.test(step.owner()));
  }

  /** Returns the partnership's overdue actions as one item. */
  Optional<BoardOverview.Item> overdueActions(List<CountedRow> overdue) {
    long imported = overdue.stream().filter(row -> row.action().orElseThrow().imported()).count();
    return overdue.stream()
        .map(CountedRow::day)
        .min(Comparator.naturalOrder())
        .map(
            oldest ->
                new BoardOverview.Item(
                    "To challenge",
                    Plural.count(overdue.size(), "overdue action"),
                    Plural.choose(overdue.size(), "It", "The oldest")
                        + " was due on "
                        + LondonTime.format(oldest)
                        + "."
                        + (imported == 0
                            ? ""
                            : " This includes " + imported + " from imported history.")));
  }

  List<BoardOverview.Item> changes() {
    Milestones recent = new Milestones(summaries.day().minusDays(RECENT_DAYS), new ArrayList<>());
    for (ReviewSummary review : summaries.reviews()) {
      if (summaries.canOpen(review)) {
        recent.add(review, Optional.of(review.referred()), "Referred: " + review.typeName());
        recent.add(
            review,
            review.decision().flatMap(ReviewSummary.Decision::since),
            "Decided: " + review.decision().map(ReviewSummary.Decision::label).orElse(""));
        recent.add(review, review.signedOff(), "Report signed off");
        recent.add(review, review.published(), "Report published");
        recent.add(review, review.route().withdrawn(), "Report withdrawn");
      }
    }
    return recent.found().stream()
        .sorted(Map.Entry.<LocalDate, BoardOverview.Item>comparingByKey().reversed())
        .limit(MAX_CHANGES)
        .map(Map.Entry::getValue)
        .toList();
  }

  private record Milestones(LocalDate since, List<Map.Entry<LocalDate, BoardOverview.Item>> found) {
    void add(ReviewSummary review, Optional<LocalDate> day, String detail) {
      day.filter(since::isBefore)
          .ifPresent(
              when ->
                  found.add(
                      Map.entry(
                          when,
                          new BoardOverview.Item(
                              LondonTime.format(when), review.reference(), detail))));
    }
  }
}
