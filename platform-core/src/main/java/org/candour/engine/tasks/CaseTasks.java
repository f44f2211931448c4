package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.AccessRules;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.CaseParticipants;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.TaskTargets;
import org.candour.engine.validation.Authority;

/** Derives the tasks of a case, and says whose they are. It does not check access. */
public record CaseTasks(CaseFile caseFile, Assessment assessment) {

  /** The step of a task to check an entry again. No real step has this id. */
  public static final String RECHECK = "look at it";

  /** Returns every task in order of rank, including those that are queued or still ahead. */
  public List<Task> all() {
    return all(targets());
  }

  /**
   * Returns the tasks as they would be if the business unit had set no targets.
   *
   * @param all the result of {@link #all()}, which serves for most cases
   */
  public List<Task> withoutTargets(List<Task> all) {
    return targets().days().isEmpty() ? all : all(TaskTargets.NONE);
  }

  private TaskTargets targets() {
    return TaskTargets.in(caseFile.journal().asOf(assessment.knownAt()));
  }

  private List<Task> all(TaskTargets targets) {
    List<PendingTask> pending = PendingTask.in(assessment);
    Leavers leavers =
        new Leavers(
            caseFile.appointments(),
            AccessRecord.of(caseFile.journal()).excluded().keySet(),
            assessment.about());
    List<Task> documents =
        new DocumentTasks(caseFile, assessment)
            .all().stream().flatMap(task -> leavers.reassign(task).stream()).toList();
    JointTasks joint = new JointTasks(assessment);

    TaskNeeds needs = new TaskNeeds(assessment);
    ContactPauseTasks pause = new ContactPauseTasks(caseFile, assessment);
    Map<String, Task> byCode = new LinkedHashMap<>();
    new ChallengeTasks(caseFile, assessment)
        .all().stream()
            .flatMap(task -> leavers.reassign(task).stream())
            .forEach(task -> byCode.put(task.code(), task));
    Stream.concat(recheck().stream(), documents.stream())
        .forEach(task -> byCode.putIfAbsent(task.code(), task));
    for (ReviewStatus review : assessment.all()) {
      ReviewProgress progress = ReviewProgress.withoutClockOrPhase(review);
      Optional<ClockSnapshot> report = NationalDeadline.reportClock(review, assessment.about());
      StepTasks stepTasks = new StepTasks(caseFile, assessment, review, pending);
      List<Task> steps =
          stepTasks.all().stream()
              .filter(task -> documents.stream().noneMatch(release -> replaces(release, task)))
              .filter(task -> !joint.repeatsRequest(task))
              .flatMap(task -> leavers.reassign(task).stream())
              .map(task -> withTarget(task, review, targets))
              .map(needs::applyTo)
              .map(
                  task ->
                      report.filter(clock -> stops(task, clock)).isPresent()
                          ? task.dueBy(task.timing().due().map(Task.Due::asNational))
                          : task)
              .toList();
      stepTasks.invitation(steps).ifPresent(task -> byCode.put(task.code(), task));
      new TaskQueue(review, progress, unitPosts(review), pause::holds)
          .arrange(steps)
          .forEach(task -> byCode.putIfAbsent(task.code(), task));
      if (!review.type().isOfCase()
          && byCode.values().stream().noneMatch(task -> task.review().equals(review.review()))) {
        stepTasks.missingDetails().ifPresent(task -> byCode.put(task.code(), task));
      }
      PlanTasks.recommendations(caseFile, assessment, review)
          .ifPresent(task -> byCode.put(task.code(), task));
      ReviewerTask.of(caseFile, review).ifPresent(task -> byCode.put(task.code(), task));
      AmendmentTask.of(caseFile, assessment, review)
          .ifPresent(task -> byCode.putIfAbsent(task.code(), task));
      DelayTask.of(review).ifPresent(task -> byCode.put(task.code(), task));
      stepTasks.packs().forEach(task -> byCode.put(task.code(), task));
    }
    PlanTasks.strandedProposals(caseFile, assessment)
        .forEach(task -> byCode.put(task.code(), task));
    PlanTasks.timeRequests(caseFile, assessment).forEach(task -> byCode.put(task.code(), task));
    QuestionTasks.in(caseFile, assessment).forEach(task -> byCode.put(task.code(), task));
    QuestionTasks.newContacts(caseFile, assessment)
        .forEach(task -> byCode.putIfAbsent(task.code(), task));
    ProtectionTask.of(caseFile, assessment).ifPresent(task -> byCode.put(task.code(), task));
    pause.check().ifPresent(task -> byCode.put(task.code(), task));
    List<Task> ranked = new ArrayList<>();
    for (Task task : joint.merged(List.copyOf(byCode.values()))) {
      boolean paused = pause.holds(task);
      boolean awaitsInputs =
          paused
              || assessment
                  .review(task.review())
                  .filter(review -> new TaskInputs(review).areMissing(task))
                  .isPresent();
      ranked.add(
          needs
              .applyTo(task)
              .ranked(
                  new Task.Rank(
                      ranked.size(),
                      task.rank().queued(),
                      task.rank().followers(),
                      awaitsInputs,
                      paused)));
    }
    return List.copyOf(ranked);
  }

  private static Task withTarget(Task task, ReviewStatus review, TaskTargets targets) {
    if (targets.days().isEmpty() || task.dueBefore().isPresent() || !task.kind().isStep()) {
      return task;
    }
    return review
        .step(task.step())
        .flatMap(step -> targets.of(review, step))
        .map(day -> task.dueBy(Optional.of(Task.Due.unitTarget(day))))
        .orElse(task);
  }

  /** Returns the tasks on documents, as they were given to the people who were asked. */
  public List<RequestedTask> requested() {
    return new DocumentTasks(caseFile, assessment).requested();
  }

  /** Whether a task is for one of a clock's steps, and is due when the clock runs out. */
  private static boolean stops(Task task, ClockSnapshot clock) {
    return clock.steps().contains(task.step())
        && !task.isTarget()
        && task.dueBefore().equals(Optional.of(clock.dueBefore()));
  }

  /** While a publication is with a named person, its step is not a second task. */
  private static boolean replaces(Task release, Task step) {
    return release.kind() == Task.Kind.RELEASE
        && release.review().equals(step.review())
        && release.step().equals(step.step());
  }

  private Set<String> unitPosts(ReviewStatus review) {
    return caseFile.frameworkOf(review).map(Framework::businessUnitPosts).orElse(Set.of());
  }

  /** A referral must be checked on the day it arrives. Other entries get only a target date. */
  private Optional<Task> recheck() {
    return assessment.workList().stream()
        .min(
            Comparator.comparing((Assessment.WorkListItem item) -> !item.referral())
                .thenComparing(Assessment.WorkListItem::since))
        .map(
            item -> {
              LocalDate day = LondonTime.dayOf(item.since());
              Task.Due due =
                  new Task.Due(
                      LondonTime.endOf(day),
                      !item.referral(),
                      item.rule().map(rule -> rule.id().value()).orElse(""));
              return new Task(
                  ReviewType.OF_CASE,
                  RECHECK,
                  Task.Kind.RECHECK,
                  TaskOwner.BUSINESS_UNIT,
                  recheckName(item.referral()),
                  new Task.Timing(day, Optional.empty(), Optional.of(due)),
                  Task.Rank.FIRST);
            });
  }

  /** Names the task of checking a referral, or else another entry, again. */
  public static String recheckName(boolean referral) {
    return referral ? "Check a referral that did not start a review" : "Review a decision";
  }

  /** Returns whether the person is, or acts for, the task's owner today. */
  public boolean isFor(Task task, PersonId person) {
    return owners(task).test(person);
  }

  /** Returns the same test, for use on many people. It works out the task's role only once. */
  public Predicate<PersonId> owners(Task task) {
    Authority authority = caseFile.authorityAt(assessment.about());
    if (task.owner().isBusinessUnit()) {
      return authority::isBusinessUnit;
    }
    Optional<String> agency = task.owner().agency();
    Predicate<PersonId> owners =
        task.kind().isForAgency()
            ? person ->
                agency.filter(own -> authority.represents(person, own)).isPresent()
                    && !authority.isBusinessUnit(person)
            : roleHolders(task, authority).or(task.owner()::is);
    return agency.isEmpty()
        ? owners
        : owners.and(
            person ->
                !authority.isIndependentChair(person)
                    && !new AccessRules(caseFile, assessment).onlyLeadsContact(person));
  }

  /** Returns whether an agency's proposal is this person's to answer, now or after earlier ones. */
  public boolean isFor(ReturnProposal proposal, PersonId person) {
    ReviewStatus review = proposal.of().review();
    StepStatus step = review.step(proposal.of().duty().id()).orElseThrow();
    return isFor(
        new AgencyTasks(caseFile, assessment, review, step).answerTo(proposal, List.of()), person);
  }

  private Predicate<PersonId> roleHolders(Task task, Authority authority) {
    return assessment
        .review(task.review())
        .map(review -> roleHolders(task, review, authority))
        .orElse(person -> false);
  }

  private Predicate<PersonId> roleHolders(Task task, ReviewStatus review, Authority authority) {
    ReviewRoles roles = new ReviewRoles(caseFile, review);
    if (task.kind() == Task.Kind.ANSWER_REQUEST) {
      return person -> roles.isReviewer(person, authority);
    }
    Optional<Owner> role =
        review.step(task.step()).stream()
            .flatMap(step -> rolesFor(task, review, step))
            .filter(owner -> owner.code().equals(task.owner().code()))
            .findFirst();
    Optional<Framework> version = caseFile.frameworkOf(review);
    if (role.isEmpty() || version.isEmpty()) {
      return person -> false;
    }
    var seats = authority.seats(version.get(), assessment.facts());
    return person ->
        role.get().isHeldBy(person, authority.day(), seats)
            && roles.admits(role.get(), person, authority);
  }

  /** A request for more time belongs to the role that may grant it, not to the step's owner. */
  private Stream<Owner> rolesFor(Task task, ReviewStatus review, StepStatus step) {
    return task.kind() == Task.Kind.CHASE
        ? step.due().stream().flatMap(due -> step.extensionGrantors(due).stream())
        : Stream.concat(
            step.takenBy(assessment.facts()).stream(),
            new CaseParticipants(caseFile, assessment).namedRole(review, step.step()).stream());
  }
}
