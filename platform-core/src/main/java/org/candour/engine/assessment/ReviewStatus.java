package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.PolicyGap;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;

/**
 * The status of one review.
 *
 * @param version the framework version that it uses
 * @param opened when its referral was received
 * @param tests each criteria test with its detailed result; they are advisory only
 * @param offers the available actions, with any reasons that block them
 * @param closed the outcome that ended it permanently; empty while more can be done
 * @param ended the same, or its last step once none is outstanding; in that case the review reopens
 *     if another step opens
 * @param prohibited what may not be done in it, given the case's facts
 * @param namedOn the day on which each agency was named as involved
 * @param withoutReport the steps that were recorded as signing off or publishing a report that is
 *     missing
 * @param former how it stood before it last moved to another version or was sent back from outside
 * @param lateWork the deadlines that it missed in work that was then reopened or given up
 * @param heldOpenBy the gap in its policy that its outcome has reached, so that it cannot end
 * @param owesActionsSince when it adopted a recommendation that still needs an action or a reason,
 *     if no step is left to ask for one
 * @param disclosedName the name that its outcome gave it, for a reader who may know that name but
 *     is not shown all its steps
 */
public record ReviewStatus(
    String review,
    ReviewType type,
    int version,
    EventTime opened,
    String agency,
    List<TestReport> tests,
    List<StepStatus> steps,
    List<Offer> offers,
    Optional<ReviewEnding> closed,
    Optional<ReviewEnding> ended,
    List<Reason> prohibited,
    Map<String, LocalDate> namedOn,
    Set<String> withoutReport,
    List<Delay> delays,
    Optional<FormerVersion> former,
    List<StepDeadline> lateWork,
    Optional<PolicyGap> heldOpenBy,
    Optional<LocalDate> owesActionsSince,
    Optional<String> disclosedName) {
  public ReviewStatus {
    tests = LazyList.orCopy(tests);
    steps = List.copyOf(steps);
    offers = LazyList.orCopy(offers);
    prohibited = List.copyOf(prohibited);
    namedOn = Map.copyOf(namedOn);
    withoutReport = Set.copyOf(withoutReport);
    delays = List.copyOf(delays);
    lateWork = LazyList.orCopy(lateWork);
  }

  /**
   * Returns the steps that were completed or missed in its {@link #former} state, and have since
   * gone or been reopened.
   */
  public List<StepStatus> retired() {
    return former.map(FormerVersion::retired).orElse(List.of());
  }

  /**
   * Returns the {@link #lateWork} that no finished or retired step accounts for. Returns that came
   * late against one date are listed once, as they are for a completed step.
   */
  public List<StepDeadline> lateWorkBeyondSteps() {
    List<StepDeadline> shown =
        Stream.concat(steps.stream(), retired().stream())
            .flatMap(StepStatus::occurrences)
            .flatMap(step -> step.due().stream())
            .filter(due -> due.wasLate() || due.state() == StepDeadline.State.MET)
            .toList();
    Set<List<?>> dates = new HashSet<>();
    List<StepDeadline> beyond = new ArrayList<>();
    for (StepDeadline late : lateWork) {
      if (shown.stream().noneMatch(due -> due.covers(late))
          && (late.met().isEmpty() || dates.add(List.of(late.step(), late.dueBefore())))) {
        beyond.add(late);
      }
    }
    return beyond;
  }

  /** Returns what was already settled under the earliest version that had settled it. */
  public <T> Optional<T> settledEarlier(Function<ReviewStatus, Optional<T>> settled) {
    return former
        .map(FormerVersion::review)
        .flatMap(was -> was.settledEarlier(settled).or(() -> settled.apply(was)));
  }

  /** Returns the delay that has not ended. */
  public Optional<Delay> delay() {
    return Delay.open(delays);
  }

  /** Whether it was replaced by another review, or opened by mistake. */
  public boolean isSetAside() {
    return closed.filter(ending -> ending.by().isEmpty()).isPresent();
  }

  /** Whether it is a review with work outstanding. */
  public boolean canBeDelayed() {
    return !type.isOfCase() && !type.isMatter() && ended.isEmpty() && !isFinished();
  }

  /** Whether no step is outstanding, and no work is owed for which its policy lacks a step. */
  public boolean isFinished() {
    return heldOpenBy.isEmpty()
        && owesActionsSince.isEmpty()
        && steps.stream().allMatch(StepStatus::isDone);
  }

  /** Whether it appoints a reviewer, and a step of theirs or a sign-off is still outstanding. */
  public boolean needsReviewer() {
    Optional<String> post = type.appointingStep().flatMap(Step.Obligation::appoints);
    return post.isPresent()
        && steps.stream()
            .filter(status -> !status.isDone())
            .map(StepStatus::step)
            .anyMatch(
                step ->
                    step.signsOffDocument()
                        || (step.owner() instanceof Owner.HolderOf holder
                            && holder.post().equals(post.get())));
  }

  public ReviewStatus lackingReportAt(Set<String> recorded) {
    return with(tests, steps, offers, recorded, lateWork);
  }

  public ReviewStatus withOffers(List<Offer> offers) {
    return with(tests, steps, offers, withoutReport, lateWork);
  }

  /** Returns a copy that notes deadlines whose responsible role is vacant. */
  public ReviewStatus owedBy(OwnerVacancyCheck vacancies) {
    return with(
        steps.stream()
            .map(
                s ->
                    s.due().isEmpty()
                        ? s
                        : s.withDeadlines(s.due().stream().map(d -> d.owedBy(vacancies)).toList()))
            .toList());
  }

  /** Returns a copy in which no step is required any longer, for this reason. */
  ReviewStatus withNothingOwed(Reason reason) {
    return with(steps.stream()
            .map(
                s ->
                    s.isDone()
                        ? s
                        : StepStatus.withoutDetails(
                                s.step(), StepStatus.State.NOT_ASKED, List.of(reason))
                            .answeredBy(s.byAgency()))
            .toList())
        .released();
  }

  private ReviewStatus released() {
    return new ReviewStatus(
        review,
        type,
        version,
        opened,
        agency,
        tests,
        steps,
        List.of(),
        closed,
        ended,
        prohibited,
        namedOn,
        withoutReport,
        delays.stream().filter(delay -> !delay.isOpen()).toList(),
        former,
        lateWork,
        Optional.empty(),
        Optional.empty(),
        disclosedName);
  }

  /** Returns a copy with the blocks from the case's disagreements applied. */
  public ReviewStatus blockedBy(DisagreementBlocks blocks) {
    if (blocks.isEmpty()) {
      return this;
    }
    List<StepStatus> held =
        steps.stream()
            .map(s -> s.isDone() ? s : s.waitingFor(blocks.against(review, s, Optional.empty())))
            .toList();
    return with(held);
  }

  ReviewStatus without(List<HiddenStep> unseen) {
    Set<String> gone =
        unseen.stream()
            .filter(u -> u.review().equals(review))
            .map(u -> u.step().id())
            .collect(Collectors.toSet());
    return with(
        tests,
        steps.stream().filter(status -> !gone.contains(status.step().id())).toList(),
        offers.stream().filter(offer -> !gone.contains(offer.step())).toList(),
        withoutReport,
        new LazyList<>(() -> lateWork.stream().filter(due -> !gone.contains(due.step())).toList()));
  }

  ReviewStatus withheld(Optional<String> name) {
    return blank(review, type, version, opened, agency, name);
  }

  /** Returns a review with no steps, in which nothing has happened. */
  public static ReviewStatus blank(
      String review, ReviewType type, int version, EventTime opened, String agency) {
    return blank(review, type, version, opened, agency, Optional.empty());
  }

  private static ReviewStatus blank(
      String review,
      ReviewType type,
      int version,
      EventTime opened,
      String agency,
      Optional<String> name) {
    return new ReviewStatus(
        review,
        type,
        version,
        opened,
        agency,
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Map.of(),
        Set.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        name);
  }

  public ReviewStatus with(List<StepStatus> steps) {
    return with(tests, steps, offers, withoutReport, lateWork);
  }

  public ReviewStatus with(List<StepStatus> steps, FormerVersion former) {
    return with(tests, steps, offers, withoutReport, lateWork, Optional.of(former));
  }

  private ReviewStatus with(
      List<TestReport> tests,
      List<StepStatus> steps,
      List<Offer> offers,
      Set<String> withoutReport,
      List<StepDeadline> lateWork) {
    return with(tests, steps, offers, withoutReport, lateWork, former);
  }

  private ReviewStatus with(
      List<TestReport> tests,
      List<StepStatus> steps,
      List<Offer> offers,
      Set<String> withoutReport,
      List<StepDeadline> lateWork,
      Optional<FormerVersion> former) {
    return new ReviewStatus(
        review,
        type,
        version,
        opened,
        agency,
        tests,
        steps,
        offers,
        closed,
        ended,
        prohibited,
        namedOn,
        withoutReport,
        delays,
        former,
        lateWork,
        heldOpenBy,
        owesActionsSince,
        disclosedName);
  }

  ReviewStatus testedOn(Facts facts) {
    return with(tests(type, facts), steps, offers, withoutReport, lateWork);
  }

  /** Returns the steps that send its report, if it has one. */
  public Stream<StepStatus> sendingSteps() {
    return type.report().stream().flatMap(this::stepsSending);
  }

  public Stream<StepStatus> stepsSending(ReportTemplate report) {
    return report.sentAt().stream().flatMap(id -> step(id).stream());
  }

  public Optional<StepStatus> step(String id) {
    // Only a status that was filtered for a reader needs searching.
    int position = type.positionOf(id);
    if (position >= 0 && position < steps.size() && steps.get(position).step().id().equals(id)) {
      return Optional.of(steps.get(position));
    }
    for (StepStatus status : steps) {
      if (status.step().id().equals(id)) {
        return Optional.of(status);
      }
    }
    return Optional.empty();
  }

  /** Returns the steps in the order of the diagram, for a list that people see. */
  public List<StepStatus> stepsAsDrawn() {
    return statusesOf(PathwayLayout.of(type).steps());
  }

  /** Returns the statuses of those of the steps that it includes. */
  public List<StepStatus> statusesOf(List<? extends Step> wanted) {
    List<StepStatus> statuses = new ArrayList<>(wanted.size());
    for (Step step : wanted) {
      step(step.id()).ifPresent(statuses::add);
    }
    return statuses;
  }

  /**
   * Returns the day since which a step has been waiting for an owner: when the last thing that it
   * depends on happened.
   *
   * @param owner the owner's code
   */
  public LocalDate waitingSince(Step step, String owner) {
    List<LocalDate> days = new ArrayList<>(List.of(opened.day()));
    Consumer<String> addDayMet =
        id -> step(id).flatMap(StepStatus::met).ifPresent(met -> days.add(met.day()));
    for (StepGuard.After after : step.guard().prerequisites().toList()) {
      addDayMet.accept(after.step());
      if (step(after.step()).flatMap(StepStatus::met).isEmpty()) {
        // It was skipped, so the wait began with whatever came before it.
        type.steps().stream()
            .map(Step::id)
            .filter(id -> type.precedes(id, after.step()))
            .forEach(addDayMet);
      }
    }
    if (OutsideApproval.repliedAt(type, step.id()).isEmpty()) {
      // An outside body has had the document since it was sent, whatever the policy was then.
      former.flatMap(was -> was.dayAdded(step.id())).ifPresent(days::add);
    }
    if (step instanceof Step.Endorsement endorsement) {
      addDayMet.accept(endorsement.of());
    }
    if (step.owner() instanceof Owner.EachInvolvedAgency) {
      String agency = owner.startsWith("agency:") ? owner.substring("agency:".length()) : owner;
      Optional.ofNullable(namedOn.get(agency)).ifPresent(days::add);
    }
    return Collections.max(days);
  }

  /** Returns the deadlines of all steps. */
  public List<StepDeadline> due() {
    List<StepDeadline> all = new ArrayList<>();
    steps.forEach(step -> all.addAll(step.due()));
    return List.copyOf(all);
  }

  /** A criteria test of the review type, with its result. */
  public record TestReport(WeightedCriterion test, Finding finding) {}

  public static List<TestReport> tests(ReviewType type, Facts facts) {
    return new LazyList<>(
        () ->
            type.tests().stream()
                .map(t -> new TestReport(t, t.criterion().evaluate(facts)))
                .toList());
  }

  /** Returns why the returns of the given step cannot be requested now; empty if they can. */
  public List<Reason> requestBlockers(String returnsStep) {
    List<StepStatus> requests = requestsFor(returnsStep).toList();
    if (requests.stream()
        .anyMatch(status -> status.state() == StepStatus.State.OPEN || status.isDone())) {
      return List.of();
    }
    Optional<StepStatus> returns = step(returnsStep);
    if (returns.filter(status -> status.state() == StepStatus.State.NOT_ASKED).isPresent()) {
      return List.of(
          Reason.integrity("step", "Returns are not needed, so they cannot be requested."));
    }
    return Stream.concat(requests.stream(), returns.stream())
        .filter(status -> status.state() == StepStatus.State.WAITS)
        .findFirst()
        .map(StepStatus::waitsFor)
        .orElse(List.of());
  }

  /**
   * Whether an agency that is named now would owe a step. That ends with the decision that the step
   * is needed for, or with the sending of a report that could still use its return.
   */
  public boolean takesMoreAgencies(StepStatus returns) {
    boolean decided =
        returns
            .step()
            .guard()
            .neededUntil()
            .flatMap(this::step)
            .flatMap(StepStatus::met)
            .isPresent();
    List<StepStatus> sending =
        type.report().stream()
            .flatMap(report -> report.sentAt().stream())
            .flatMap(id -> step(id).stream())
            .toList();
    boolean awaitsReport =
        sending.stream().noneMatch(status -> status.met().isPresent())
            && !sending.stream().allMatch(StepStatus::isDone);
    return returns.state() != StepStatus.State.NOT_ASKED && (!decided || awaitsReport);
  }

  /** Returns the open step that is completed by requesting the returns of the given step. */
  public Optional<StepStatus> openRequestFor(String returnsStep) {
    return requestsFor(returnsStep)
        .filter(status -> status.state() == StepStatus.State.OPEN)
        .findFirst();
  }

  /** Returns the steps that request the returns of another. */
  public Stream<StepStatus> requestsFor(String returnsStep) {
    return steps().stream()
        .filter(
            status ->
                status.step() instanceof Step.Obligation duty
                    && duty.requests().equals(Optional.of(returnsStep)));
  }

  /**
   * Returns the decisions whose outcome a step passes on. Earlier ones, such as a panel's
   * recommendation to the chair, are deliberations.
   */
  public List<StepStatus> decisionsBefore(Step step) {
    List<StepStatus> made =
        steps.stream()
            .filter(other -> other.step() instanceof Step.Decision)
            .filter(other -> other.state() == StepStatus.State.MET)
            .filter(other -> type.precedes(other.step().id(), step.id()))
            .toList();
    return made.stream()
        .filter(
            decision ->
                made.stream()
                    .noneMatch(later -> type.precedes(decision.step().id(), later.step().id())))
        .toList();
  }

  /** Whether a step that is taken blind to another, or that other, has yet to be done. */
  public boolean hasBlindStepOutstanding() {
    return type.blind().entrySet().stream()
        .flatMap(blind -> Stream.concat(Stream.of(blind.getKey()), blind.getValue().stream()))
        .flatMap(id -> step(id).stream())
        .anyMatch(step -> !step.isDone());
  }

  /**
   * Returns the agencies that the business unit may leave out as it requests a step's returns:
   * those that are asked only because the policy asks every agency.
   */
  public Set<String> mayBeLeftOut(StepStatus status) {
    if (!status.step().letsAgenciesBeLeftOut()
        || type.isMatter()
        || openRequestFor(status.step().id()).isEmpty()) {
      return Set.of();
    }
    return status.awaited().stream()
        .filter(asked -> !namedOn.containsKey(asked) && !asked.equals(agency))
        .collect(Collectors.toUnmodifiableSet());
  }
}
