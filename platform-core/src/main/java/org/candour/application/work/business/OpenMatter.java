package org.candour.application.work.business;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueRow;
import org.candour.application.meetings.DueDuty;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.DutyWork;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.reports.PeriodReportStatus;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/** Places and describes one open matter, using only what the reader may see of it. */
record OpenMatter(
    RequestContext request,
    BusinessOwners owners,
    RequestContext.OpenedCase opened,
    VisibleCase visible,
    MatterView matter) {

  /** Empty if it is closed, or the reader has no access. */
  static Optional<OpenMatter> of(RequestContext request, BusinessOwners owners, CaseRow row) {
    return request
        .open(row)
        .flatMap(
            opened -> {
              VisibleCase visible =
                  AccessEngine.visibleTo(opened.caseFile(), opened.assessment(), request.person());
              // The next step is the matter's, so the reader's own tasks get no precedence.
              List<VisibleTask> tasks =
                  VisibleTask.in(opened.caseFile(), opened.assessment(), visible, request.person())
                      .stream()
                      .filter(
                          shown ->
                              shown.task().kind() != Task.Kind.SEND_PACK
                                  && shown.task().kind() != Task.Kind.WRITE_SECTION)
                      .map(shown -> new VisibleTask(shown.task(), false))
                      .toList();
              return MatterView.of(visible.assessment(), visible.journal(), tasks)
                  .filter(MatterView::open)
                  .map(matter -> new OpenMatter(request, owners, opened, visible, matter));
            });
  }

  /** Returns the body that has a decision to take now, or else the matter's owner. */
  BusinessGroup group() {
    return decision()
        .flatMap(this::decider)
        .or(() -> new MatterAnswers(visible.journal(), request.now()).group().flatMap(owners::body))
        .orElseGet(() -> owners.of(matter.type()));
  }

  /** Whether it is the work under way for this deadline of a recurring task. */
  boolean carriesOut(DueRow deadline) {
    return DueDuty.isCarriedOut(
        owners.framework(),
        deadline,
        matter.type().id(),
        DutyWork.of(visible.assessment(), visible.journal()));
  }

  /**
   * Returns its row, which takes the date of its recurring task if that is overdue or its next step
   * has none.
   */
  OpenItem item(Optional<OpenItem.Due> recurring) {
    LocalDate today = request.today();
    return new OpenItem(
        report().isPresent() ? OpenItem.Kind.REPORT : OpenItem.Kind.MATTER,
        matter.reference(),
        matter.title(),
        Stream.of(kind(), amount(), origin(), progress())
            .flatMap(Optional::stream)
            .collect(Collectors.joining(". ")),
        recurring
            .filter(OpenItem.Due::overdue)
            .or(
                () ->
                    matter
                        .nextTask()
                        .flatMap(task -> task.timing().due())
                        .map(due -> OpenItem.Due.of(due.before(), due.target(), request)))
            .or(this::firstActionDue)
            .or(() -> recurring),
        decision()
            .flatMap(StepStatus::planned)
            .map(EventTime::day)
            .filter(day -> !day.isBefore(today)));
  }

  private ReviewStatus review() {
    return visible.assessment().matter().orElseThrow();
  }

  private boolean readsInFull() {
    return !visible.limited().contains(review().review());
  }

  private Optional<StepStatus> nextStep() {
    return matter.nextTask().flatMap(task -> review().step(task.step()));
  }

  private Optional<PeriodReportStatus> report() {
    return PeriodReportStatus.of(visible.assessment(), visible.journal());
  }

  private Optional<StepStatus> decision() {
    return review().steps().stream()
        .filter(
            step ->
                !(step.step() instanceof Step.Obligation)
                    && ReviewProgress.isActionable(step)
                    && decider(step).isPresent())
        .findFirst();
  }

  private Optional<BusinessGroup> decider(StepStatus step) {
    return step.takenBy(visible.assessment().facts()).flatMap(owners::bodyOf);
  }

  private Optional<String> kind() {
    String name = matter.type().name();
    return matter
        .score()
        .map(score -> name + ", score " + score)
        .or(() -> Optional.of(name).filter(kind -> !matter.title().startsWith(kind)));
  }

  private Optional<String> amount() {
    return matter.answers().stream()
        .flatMap(answer -> answer.field().total(answer.value()).stream())
        .findFirst()
        .map(total -> total.displayText() + " in total");
  }

  private Optional<String> origin() {
    BusinessGroup owner = owners.of(matter.type());
    return decision()
        .flatMap(this::decider)
        .filter(group -> !group.equals(owner))
        .map(group -> "From the " + owner.name());
  }

  private Optional<String> progress() {
    return sectionsWritten()
        .or(() -> ScrutinyAuditService.progress(request, opened))
        .or(this::agenciesAwaited)
        .or(() -> matter.nextTask().filter(task -> !awaitsMeeting(task)).map(this::describe))
        .or(
            () ->
                Optional.of(matter.openActions())
                    .filter(count -> count > 0)
                    .map(count -> Plural.count(count, "open action")));
  }

  private Optional<String> sectionsWritten() {
    return report()
        .filter(report -> !report.sent() && readsInFull())
        .map(
            report -> {
              List<PeriodReportTemplate.Section> sections = report.template().sections();
              return sections.stream()
                      .filter(section -> !report.text(section.id()).isEmpty())
                      .count()
                  + " of "
                  + Plural.count(sections.size(), "section")
                  + " written"
                  + matter.nextTask().map(task -> ". With " + ownerOf(task)).orElse("");
            });
  }

  private Optional<String> agenciesAwaited() {
    return nextStep()
        .filter(
            step ->
                readsInFull()
                    && step.step().owner() instanceof Owner.ByAgency
                    && !step.awaited().isEmpty())
        .map(
            step ->
                "Waiting for "
                    + step.awaited().size()
                    + " of "
                    + Plural.count(step.agencies().size(), "agency", "agencies"));
  }

  /** The row gives the meeting's date instead. */
  private boolean awaitsMeeting(Task task) {
    return task.kind() == Task.Kind.DECIDE_AT_MEETING && task.isAhead(request.now());
  }

  private String describe(Task task) {
    // An older framework may name the step only as a noun.
    if (nextStep().filter(step -> step.step().name().equals(task.name())).isPresent()) {
      return task.name() + ": with " + ownerOf(task);
    }
    return Sentence.capitalise(ownerOf(task)) + " to " + Sentence.uncapitalise(task.name());
  }

  private String ownerOf(Task task) {
    Optional<Owner> party = nextStep().flatMap(step -> step.takenBy(visible.assessment().facts()));
    // Booking a body's meeting or chasing its returns really is the business unit's work.
    boolean isStepItself =
        switch (task.kind()) {
          case DO, APPROVE, PREPARE_REPORT, DECIDE_AT_MEETING -> true;
          default -> false;
        };
    return party
        .filter(owner -> isStepItself && task.owner().isBusinessUnit())
        .filter(Owner.OfBody.class::isInstance)
        .map(owners::nameOf)
        .orElseGet(() -> owners.nameOf(task.owner(), party));
  }

  private Optional<OpenItem.Due> firstActionDue() {
    return visible.assessment().plan().actions().stream()
        .filter(action -> matter.nextTask().isEmpty() && action.state().isOpen())
        .map(ActionStatus::by)
        .min(Comparator.naturalOrder())
        .map(day -> OpenItem.Due.of(LondonTime.endOf(day), false, request));
  }
}
