package org.candour.web.cases.overview;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReportTask;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.OverviewTask;
import org.candour.web.cases.ToDo;
import org.candour.web.cases.ToDoListBuilder;
import org.candour.web.cases.returns.ReturnUrls;
import org.candour.web.common.Urls;
import org.candour.web.reviews.reports.ReportSummary;

/** Lists the open tasks of one review as its reader meets them: their own, and other people's. */
record OverviewTaskBuilder(CaseView view, ReviewStatus review, String base) {
  private static final int LONGEST_AGENCY_NAME = 60;

  List<OverviewTask> tasks(ReviewProgress progress) {
    List<ToDoListBuilder.RequiredTask> own =
        new ToDoListBuilder(review, view, CaseHeader.stepsUrl(base, review.review()), now())
            .required()
            .toList();
    List<OverviewTask> tasks = new ArrayList<>(report(progress).stream().toList());
    boolean unsigned = !tasks.isEmpty();
    for (ReviewProgress.Task task : progress.tasks()) {
      if (!task.isOverdue() && awaitsFirstReturn(task.status().step())) {
        continue;
      }
      if (unsigned && !task.isOverdue() && sendsReport(task)) {
        tasks.add(
            task(
                task.name(),
                "",
                "When the report has been signed off",
                task.deadline(),
                OverviewTask.Priority.NORMAL));
        continue;
      }
      Optional<ToDoListBuilder.RequiredTask> mine =
          own.stream().filter(t -> t.step().equals(task.status().step().id())).findFirst();
      if (isAboutReturns(task) && (view.caller().canManageCases() || mine.isEmpty())) {
        tasks.add(returns(task, progress));
      } else if (mine.isPresent()) {
        tasks.add(notYet(task).orElseGet(() -> own(mine.get(), task.deadline())));
      } else {
        tasks.add(others(task));
      }
    }
    own.stream()
        .filter(
            mine ->
                progress.tasks().stream()
                    .noneMatch(t -> t.status().step().id().equals(mine.step())))
        .forEach(mine -> tasks.add(own(mine, Optional.empty())));
    return tasks;
  }

  /**
   * Whether a step works on returns of which none has arrived. Such a step is the duty that comes
   * directly after the returns, in their stage, and opens with them.
   */
  private boolean awaitsFirstReturn(Step step) {
    List<Step> steps = review.type().steps();
    int index = steps.indexOf(step);
    if (index < 1 || !(step instanceof Step.Obligation) || step.owner() instanceof Owner.ByAgency) {
      return false;
    }
    Step returns = steps.get(index - 1);
    return returns.owner() instanceof Owner.ByAgency
        && step.labels().stage().isPresent()
        && step.labels().stage().equals(returns.labels().stage())
        && step.guard().prerequisites().toList().equals(returns.guard().prerequisites().toList())
        && review
            .step(returns.id())
            .filter(
                status -> status.state() == StepStatus.State.OPEN && status.byAgency().isEmpty())
            .isPresent();
  }

  /** The review's report is a task from the decision until it is signed off or has been sent. */
  private Optional<OverviewTask> report(ReviewProgress progress) {
    Optional<ReportSummary> summary =
        ReportSummary.of(view, review).filter(report -> !report.signedOff());
    if (summary.isEmpty()) {
      return Optional.empty();
    }
    Optional<ReviewProgress.Task> sending =
        progress.tasks().stream().filter(this::sendsReport).findFirst();
    Optional<StepDeadline> deadline = sending.flatMap(ReviewProgress.Task::deadline);
    PersonId reader = view.caller().user().person();
    Optional<ReportTask> assigned =
        ReportTask.of(view.reference(), view.assessment(), view.history(), review.review(), reader);
    if (assigned.isPresent()) {
      return Optional.of(
          task(
              assigned.get().name(),
              summary.get().href(),
              "",
              deadline,
              OverviewTask.Priority.NORMAL));
    }
    Optional<String> name = ReportTask.outstanding(review, view.history());
    if (sending.isEmpty() || name.isEmpty()) {
      return Optional.empty();
    }
    Optional<PersonId> chair = ReportStatus.of(review.review(), view.history()).awaitedChair();
    boolean mine = chair.isEmpty() && view.caller().canManageCases();
    String owner =
        chair
            .map(person -> PersonNames.nameOf(view.names(), person, "the chair"))
            .orElse("the business unit");
    return Optional.of(
        task(
            name.get(),
            mine ? summary.get().href() : "",
            mine ? "It has been drafted from the case record" : "For " + owner,
            deadline,
            OverviewTask.Priority.NORMAL));
  }

  private boolean sendsReport(ReviewProgress.Task task) {
    return review
        .type()
        .report()
        .filter(report -> report.sentAt().contains(task.status().step().id()))
        .isPresent();
  }

  private boolean isAboutReturns(ReviewProgress.Task task) {
    return task.status().step().owner() instanceof Owner.ByAgency && !review.type().isOfCase();
  }

  private OverviewTask own(ToDoListBuilder.RequiredTask task, Optional<StepDeadline> deadline) {
    ToDo todo = task.todo();
    return task(
        todo.name(),
        todo.href(),
        todo.hint(),
        task.preparing() ? Optional.empty() : deadline,
        priority(task));
  }

  private OverviewTask.Priority priority(ToDoListBuilder.RequiredTask task) {
    if (task.todo().href().startsWith(ReturnUrls.request(view, review.review()))) {
      return OverviewTask.Priority.REQUEST;
    }
    return task.booking() ? OverviewTask.Priority.BOOKING : OverviewTask.Priority.NORMAL;
  }

  /** A duty whose window has not opened is listed, but not offered as the next task. */
  private Optional<OverviewTask> notYet(ReviewProgress.Task task) {
    return task.deadline()
        .filter(deadline -> task.status().step() instanceof Step.Obligation)
        .flatMap(StepDeadline::opens)
        .filter(opens -> opens.tooEarly(new AtInstant(now())))
        .map(
            opens ->
                task(
                    task.name(),
                    "",
                    "Cannot start until " + opens.displayText(),
                    task.deadline(),
                    OverviewTask.Priority.NORMAL));
  }

  private OverviewTask others(ReviewProgress.Task task) {
    String owner =
        task.status()
            .takenBy(view.assessment().facts())
            .map(by -> "For " + by.displayText())
            .orElse("");
    return task(
        task.name(),
        settlementUrl(task.status()),
        owner,
        task.deadline(),
        OverviewTask.Priority.NORMAL);
  }

  /** The business unit records how a disagreement was settled outside the service. */
  private String settlementUrl(StepStatus step) {
    String id = step.step().id();
    return view.caller().canActForOthers()
            && review.offers().stream()
                .anyMatch(
                    offer -> offer.act() == Act.SETTLE_DISAGREEMENT && offer.step().equals(id))
        ? CaseHeader.stepsUrl(base, review.review()) + Urls.of(id, "settle-disagreement")
        : "";
  }

  /** The business unit requests returns and chases them; otherwise it waits like everyone else. */
  private OverviewTask returns(ReviewProgress.Task task, ReviewProgress progress) {
    StepStatus step = task.status();
    boolean canRequest = view.caller().canManageCases();
    if (step.agencies().isEmpty()) {
      boolean staged =
          progress.outcome().isEmpty()
              || progress
                  .currentStage()
                  .filter(stage -> stage.contains(step.step().id()))
                  .isPresent();
      return task(
          progress.outcome().isEmpty()
              ? "Request agency returns"
              : "Select agencies: " + step.step().name(),
          canRequest ? ReturnUrls.request(view, review.review(), step.step().id()) : "",
          "No agencies have been asked yet",
          Optional.empty(),
          staged ? OverviewTask.Priority.REQUEST : OverviewTask.Priority.NORMAL);
    }
    List<String> late =
        step.due().stream()
            .filter(due -> due.state() == StepDeadline.State.OVERDUE)
            .flatMap(due -> due.agency().stream())
            .distinct()
            .toList();
    if (canRequest && !late.isEmpty()) {
      return task(
          Plural.choose(
              late.size(), "Chase the overdue return", "Chase " + late.size() + " overdue returns"),
          ReturnUrls.chase(view, review.review(), step.step().id(), late.toArray(String[]::new)),
          "Waiting for " + describe(late),
          task.deadline(),
          OverviewTask.Priority.OVERDUE);
    }
    List<String> outstanding =
        step.agencies().stream().filter(agency -> !step.byAgency().containsKey(agency)).toList();
    return task(
        "Waiting for " + describe(outstanding),
        "",
        step.step().name(),
        task.deadline(),
        OverviewTask.Priority.WAITING);
  }

  private String describe(List<String> agencies) {
    if (agencies.size() != 1) {
      return agencies.size() + " agencies";
    }
    String name = FrameworkNames.agency(view.framework(), agencies.get(0));
    return name.length() <= LONGEST_AGENCY_NAME ? name : "1 agency";
  }

  private OverviewTask task(
      String name,
      String href,
      String detail,
      Optional<StepDeadline> deadline,
      OverviewTask.Priority priority) {
    LocalDate today = LondonTime.dayOf(now());
    Optional<String> late = deadline.flatMap(due -> due.late(now()));
    Optional<LocalDate> day = deadline.flatMap(StepDeadline::day);
    return new OverviewTask(
        name,
        href,
        detail,
        late.map(by -> Sentence.capitalise(by) + " overdue")
            .or(() -> day.map(due -> CaseDates.due(due, today)))
            .orElse(""),
        day.map(
                due ->
                    (due.isBefore(today) ? "It was due on " : "It is due by ")
                        + CaseDates.full(due, today)
                        + ".")
            .orElse(""),
        late.isPresent(),
        late.isPresent() && priority != OverviewTask.Priority.REQUEST
            ? OverviewTask.Priority.OVERDUE
            : priority);
  }

  private Instant now() {
    return view.assessment().about();
  }
}
