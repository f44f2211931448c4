package org.candour.application.board;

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
import org.candour.application.figures.CountedRow;
import org.candour.application.request.RequestContext;
import org.candour.application.store.MeetingRow;
import org.candour.application.store.progress.OpenTaskItem;
import org.candour.application.store.progress.OpenTaskRow;
import org.candour.application.store.progress.ProgressRepository;
import org.candour.application.store.summary.SummaryRepository;
import org.candour.application.summary.ReviewSummaries;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;

/** Finds what waits for the reader or, for those who serve and scrutinise it, for the board. */
final class WaitingItems {

  private static final int MAX_CHANGES = 5;
  private static final int RECENT_DAYS = 90;

  private final RequestContext request;
  private final ReviewSummaries summaries;
  private final Framework framework;
  private final Predicate<Owner> isWanted;

  WaitingItems(RequestContext request, ReviewSummaries summaries) {
    this.request = request;
    this.summaries = summaries;
    framework = request.caller().framework();
    Owner.ResolutionContext seats =
        framework.seats(request.data().appointments().at(request.now()), Facts.none());
    Set<String> boards = request.caller().maySeeAccessLog() ? approversOfAnnualReports() : Set.of();
    Map<String, Boolean> wanted = new HashMap<>();
    isWanted =
        owner ->
            wanted.computeIfAbsent(
                owner.code(),
                code ->
                    boards.contains(code)
                        || owner.isHeldBy(request.person(), summaries.day(), seats));
  }

  /** A policy does not say which body is its board, but the board approves the annual report. */
  private Set<String> approversOfAnnualReports() {
    return framework.matterTypes().stream()
        .filter(
            type -> type.steps().stream().anyMatch(step -> PublicationRules.of(step).isPresent()))
        .flatMap(
            type ->
                PeriodReportTemplate.of(type)
                    .flatMap(report -> ReviewDocument.find(type, report.document()))
                    .stream())
        .flatMap(document -> document.signOffs().stream())
        .map(step -> step.owner().code())
        .collect(Collectors.toSet());
  }

  Optional<BoardOverview.Meeting> nextMeeting() {
    return request
        .tx()
        .meetings()
        .upcoming(request.partnership(), LondonTime.startOf(summaries.day()))
        .stream()
        .filter(meeting -> isWanted.test(new Owner.OfBody(meeting.body(), meeting.body())))
        .min(Comparator.comparing(MeetingRow::startsAt))
        .map(
            meeting ->
                new BoardOverview.Meeting(
                    request.bodyName(meeting.body()), LondonTime.dayOf(meeting.startsAt())));
  }

  /** Returns the decisions that can be made now, most urgent first. */
  List<BoardOverview.Item> decisions() {
    Map<SummaryRepository.ReviewKey, ReviewSummary> open =
        summaries.counted().stream()
            .filter(row -> !row.imported() && row.isRunning() && summaries.mayOpen(row))
            .collect(
                Collectors.toMap(
                    row -> new SummaryRepository.ReviewKey(row.subject(), row.review()),
                    row -> row));
    List<String> cases =
        open.keySet().stream().map(SummaryRepository.ReviewKey::caseId).distinct().toList();
    return request
        .tx()
        .repository(ProgressRepository.class)
        .tasksOf(request.partnership(), cases)
        .stream()
        .sorted(
            Comparator.comparing((OpenTaskItem task) -> task.row().dueAt().orElse(Instant.MAX))
                .thenComparing(OpenTaskItem::reference))
        .flatMap(
            task ->
                Stream.ofNullable(
                        open.get(
                            new SummaryRepository.ReviewKey(task.caseId(), task.row().review())))
                    .flatMap(row -> decision(row, task.row()).stream()))
        .toList();
  }

  private Optional<BoardOverview.Item> decision(ReviewSummary review, OpenTaskRow task) {
    return framework
        .pathway(review.type())
        .flatMap(type -> type.step(task.step()))
        .filter(step -> !(step instanceof Step.Obligation) && isWanted.test(step.owner()))
        .map(
            step -> {
              boolean signOff =
                  step.asks().stream().anyMatch(ask -> ask.document().signsOff().isPresent());
              int made = review.recommendations().size();
              String detail =
                  review
                          .position()
                          .map(ReviewSummary.Position::phase)
                          .filter(phase -> review.kind() != ReviewSummary.Kind.MATTER)
                          .orElse(review.typeName())
                      + "."
                      + (signOff && made > 0
                          ? " It makes " + Plural.of(made, "recommendation") + "."
                          : "")
                      + task.dueAt()
                          .map(due -> " Due " + LondonTime.format(LondonTime.lastDay(due)) + ".")
                          .orElse("");
              return new BoardOverview.Item(
                  signOff ? "To sign off" : "To decide",
                  review.reference() + ": " + Sentence.uncapitalise(task.name()),
                  detail,
                  review.path());
            });
  }

  /** Returns the overdue actions that the reader can open, as one item. */
  Optional<BoardOverview.Item> overdueActions() {
    List<ReviewSummary> open = summaries.counted().stream().filter(summaries::mayOpen).toList();
    List<CountedRow> overdue =
        CountedRow.actions(
            open, action -> action.due().filter(due -> action.isOverdue(summaries.day())));
    String scope =
        open.size() == summaries.counted().size()
            ? ""
            : " This counts only the cases that you can open.";
    return overdue.stream()
        .map(CountedRow::day)
        .min(Comparator.naturalOrder())
        .map(
            oldest ->
                new BoardOverview.Item(
                    "To challenge",
                    Plural.of(overdue.size(), "overdue action"),
                    (overdue.size() == 1 ? "It" : "The oldest")
                        + " was due in "
                        + ReportPeriod.monthOf(oldest)
                        + "."
                        + scope,
                    "actions?which=overdue"));
  }

  List<BoardOverview.Item> changes() {
    Milestones recent = new Milestones(summaries.day().minusDays(RECENT_DAYS), new ArrayList<>());
    for (ReviewSummary review : summaries.reviews()) {
      if (summaries.mayOpen(review)) {
        recent.add(review, Optional.of(review.received()), "Referred: " + review.typeName());
        recent.add(
            review,
            review.decided(),
            "Decided: " + review.decision().map(ReviewSummary.Decision::label).orElse(""));
        recent.add(review, review.signedOff(), "Report signed off");
        recent.add(review, review.published(), "Report published");
      }
    }
    return recent.found().stream()
        .sorted(Map.Entry.<LocalDate, BoardOverview.Item>comparingByKey().reversed())
        .limit(MAX_CHANGES)
        .map(Map.Entry::getValue)
        .toList();
  }

  private record Milestones(LocalDate since, List<Map.Entry<LocalDate, BoardOverview.Item>> found) {
    void add(ReviewSummary review, Optional<LocalDate> day, String what) {
      day.filter(since::isBefore)
          .ifPresent(
              when ->
                  found.add(
                      Map.entry(
                          when,
                          new BoardOverview.Item(
                              LondonTime.format(when), review.reference(), what, review.path()))));
    }
  }
}
