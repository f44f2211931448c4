package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.StepDependencies;
import org.candour.engine.tasks.Task;

/**
 * Says how far a review has got, and what it is waiting for.
 *
 * @param showsDates whether the reader may know its dates and outcome
 * @param tasks those of its tasks that can be done now, and that the reader may know of
 * @param pausedSteps the steps of its paused contact with the family, if the reader can open it
 */
record ReviewProgressWords(
    Framework framework,
    ReviewSummary review,
    boolean showsDates,
    List<Task> tasks,
    LocalDate day,
    Optional<Resubmissions> resubmissions,
    Set<String> pausedSteps) {

  /** Creates the words for a review with no pause or resubmission that the reader may know of. */
  ReviewProgressWords(
      Framework framework,
      ReviewSummary review,
      boolean showsDates,
      List<Task> tasks,
      LocalDate day) {
    this(framework, review, showsDates, tasks, day, Optional.empty(), Set.of());
  }

  /** Such as "4 months". Empty if it has its decision, or is not one that makes a decision. */
  Optional<String> timeUndecided() {
    return framework
        .pathway(review.type())
        .filter(
            type -> review.countsAsReferral() && review.isRunning() && review.decision().isEmpty())
        .filter(type -> !PastReviewSummariser.outcomes(type).isEmpty())
        .map(type -> SummaryLine.time(review.referred(), day));
  }

  /** Names the late work that is paused, for which its owner is not to blame. May be empty. */
  String paused(LateItem item) {
    List<String> names =
        item.tasks().stream()
            .filter(late -> pausedSteps.contains(late.step()))
            .map(late -> "“" + late.name() + "”")
            .distinct()
            .toList();
    return names.isEmpty()
        ? ""
        : Sentence.and(names)
            + Plural.choose(names.size(), " is", " are")
            + " paused, because the family must not be approached.";
  }

  /** Says that its report was sent back, or is signed off but unpublished. Empty if neither. */
  String unpublished() {
    if (resubmissions.isPresent()) {
      return resubmissions.get().requests() + " " + resubmissions.get().position();
    }
    return review
        .signedOff()
        .filter(any -> showsDates && new FullReviews(framework).awaitsPublication(review))
        .map(
            signed ->
                "Its report was signed off on " + Sentence.day(signed) + ", but is not published.")
        .orElse("");
  }

  /** Says what a table with these rows would not show. May be empty. */
  String mainPoint(LateItem item, List<LateItem.Line> rows) {
    Map<Task, List<LateItem.Line>> heldUp = new LinkedHashMap<>();
    for (LateItem.Line row : rows) {
      heldUpBy(row, item)
          .ifPresent(task -> heldUp.computeIfAbsent(task, any -> new ArrayList<>()).add(row));
    }

    return Stream.concat(
            Stream.of(
                timeUndecided().map(time -> "No recorded decision after " + time + ".").orElse(""),
                unpublished(),
                paused(item)),
            heldUp.entrySet().stream().map(held -> holdUp(held.getValue(), held.getKey(), rows)))
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** A task that has its own row is only referred to. */
  private String holdUp(List<LateItem.Line> held, Task task, List<LateItem.Line> rows) {
    List<String> names = held.stream().map(row -> "“" + row.name() + "”").distinct().toList();
    String cause =
        forOwner(task)
            .filter(any -> rows.stream().noneMatch(row -> isWorkOf(task, row)))
            .orElseGet(() -> "for “" + name(task) + "”.");

    return Sentence.and(names) + Plural.choose(names.size(), " is", " are") + " waiting " + cause;
  }

  /** Returns what has to be done first, if the owner of a late task cannot act yet. */
  Optional<Task> heldUpBy(LateItem.Line late, LateItem item) {
    if (late.standing() == Task.Standing.CHALLENGED || canStart(late)) {
      return Optional.empty();
    }

    Predicate<Task> isNearest =
        task ->
            task.step().equals(late.step())
                || order(task).filter(order -> order.prepares(task, late.step())).isPresent();
    return towards(late)
        .min(
            Comparator.comparing((Task task) -> !isNearest.test(task))
                .thenComparing(mostPressing(item)));
  }

  private boolean canStart(LateItem.Line late) {
    return tasks.stream().anyMatch(task -> isWorkOf(task, late));
  }

  /** Whether a task is the late work itself, rather than something that prepares for it. */
  private boolean isWorkOf(Task task, LateItem.Line late) {
    return task.name().equals(late.name())
        || (task.step().equals(late.step())
            && task.kind() != Task.Kind.PREPARE_REPORT
            && owner(task).nameIn(framework).equals(late.owner()));
  }

  /** Returns the late work if it can be done now, or else the tasks that it depends on. */
  private Stream<Task> towards(LateItem.Line late) {
    if (canStart(late)) {
      return tasks.stream().filter(task -> isWorkOf(task, late));
    }

    return tasks.stream()
        .filter(
            task ->
                task.step().equals(late.step())
                    || order(task)
                        .filter(order -> order.comesBefore(task, late.step()))
                        .isPresent());
  }

  private Optional<StepDependencies> order(Task task) {
    return pathway(task).map(StepDependencies::new);
  }

  /** Returns the duty to send the outcome, if that is what its overdue time limit still needs. */
  Optional<Step.Obligation> unsent(LateItem item) {
    if (review.decision().isEmpty()
        || review.limit().filter(limit -> limit.isOverdue(day)).isEmpty()) {
      return Optional.empty();
    }
    return framework.pathway(review.type()).stream()
        .flatMap(type -> FirstLimit.stepsOf(type).stream())
        .filter(step -> item.tasks().stream().anyMatch(task -> task.step().equals(step.id())))
        .filter(Step.Obligation.class::isInstance)
        .map(Step.Obligation.class::cast)
        .filter(duty -> !duty.recipients().isEmpty())
        .findFirst();
  }

  /** Returns the most pressing task among those that hold up what the review is listed for. */
  Optional<Task> next(LateItem item) {
    return Stream.concat(towards(item.lead()), tasks.stream().filter(this::isReturnForDecision))
        .min(mostPressing(item));
  }

  private boolean isReturnForDecision(Task task) {
    return task.kind() == Task.Kind.RETURN && timeUndecided().isPresent();
  }

  /**
   * A decision waits for its returns before anything else. Then come the task whose date is in the
   * margin, and the oldest among those that are furthest behind.
   */
  private Comparator<Task> mostPressing(LateItem item) {
    LateItem.Line lead = item.lead();

    return Comparator.comparing((Task task) -> !isReturnForDecision(task))
        .thenComparing(
            task ->
                listed(task, item)
                    .filter(late -> item.isDatedByTask() && late.equals(lead))
                    .isEmpty())
        .thenComparing(
            task -> listed(task, item).filter(late -> late.standing() == lead.standing()).isEmpty())
        .thenComparing(task -> listed(task, item).isEmpty())
        .thenComparing(this::readySince)
        .thenComparing(task -> task.rank().position());
  }

  /**
   * Names each owner's most pressing late task that can be done now, and counts the rest. Work that
   * is owed several times is one wait.
   *
   * @param first the wait that the paper has already named
   * @param isNamed whether the paper names a late task elsewhere
   */
  List<String> otherWaits(LateItem item, Optional<Task> first, Predicate<LateItem.Line> isNamed) {
    List<Task> waits =
        firstOfEach(
            tasks.stream()
                .filter(task -> first.map(this::work).filter(work(task)::equals).isEmpty())
                .filter(
                    task ->
                        listed(task, item)
                            .map(late -> late.isBehind() && !isNamed.test(late))
                            .orElseGet(() -> isLateFor(task, item)))
                .sorted(mostPressing(item)),
            this::work);
    List<Task> named = firstOfEach(waits.stream(), this::owner);
    int more = waits.size() - named.size();
    String rest =
        "At least " + Plural.count(more, "more task is", "more tasks are") + " late or waiting.";

    return Stream.concat(further(named), Stream.of(rest).filter(any -> more > 0)).toList();
  }

  /** The waits that are worded alike share a sentence, because it is read aloud. */
  private Stream<String> further(List<Task> waits) {
    Map<String, List<String>> byOpening = new LinkedHashMap<>();
    for (Task task : waits) {
      Wait wait = waitFor(task, "also ");
      byOpening.computeIfAbsent(wait.opening(), any -> new ArrayList<>()).add(wait.rest());
    }
    return byOpening.entrySet().stream().map(alike -> alike.getKey() + series(alike.getValue()));
  }

  /** A task's name can hold commas and "and", so semicolons divide them. */
  private static String series(List<String> endings) {
    int last = endings.size() - 1;
    return endings.subList(0, last).stream()
            .map(text -> text.replaceFirst("\\.$", "") + "; ")
            .collect(Collectors.joining("", "", last == 0 ? "" : "and "))
        + endings.get(last);
  }

  /** Says who must answer a challenge, or reconsider a decision that was sent back. */
  String unanswered(LateItem.Line challenge) {
    return "%s has yet to %s (asked on %s)."
        .formatted(
            Sentence.capitalise(challenge.answerer().orElseThrow().inSentence(framework)),
            Sentence.uncapitalise(challenge.name()),
            Sentence.day(challenge.first().orElseThrow()));
  }

  /** Whether a task is past its own date, and holds up some of the late work. */
  private boolean isLateFor(Task task, LateItem item) {
    return task.lastDay().filter(day::isAfter).isPresent()
        && item.tasks().stream().flatMap(this::towards).anyMatch(task::equals);
  }

  private static List<Task> firstOfEach(Stream<Task> ordered, Function<Task, Object> key) {
    return List.copyOf(
        ordered
            .collect(
                Collectors.toMap(key, task -> task, (first, later) -> first, LinkedHashMap::new))
            .values());
  }

  private String work(Task task) {
    return forOwner(task).orElseGet(() -> withOwner(task));
  }

  private String withOwner(Task task) {
    return name(task) + " (" + owner(task).nameIn(framework) + ").";
  }

  /** Returns what is overdue under a national rule, apart from the review's own time limits. */
  List<LateItem.Line> missedNationalDuties(LateItem item) {
    Set<String> ofFirstLimit =
        framework.pathway(review.type()).stream()
            .flatMap(type -> FirstLimit.stepsOf(type).stream())
            .map(Step::id)
            .collect(Collectors.toSet());
    return item.tasks().stream()
        .filter(task -> task.standing() == Task.Standing.OVERDUE && !task.ofReview())
        .filter(task -> task.national() && !ofFirstLimit.contains(task.step()))
        .toList();
  }

  /** Whether the next task is among the late ones. */
  boolean isNextLate(LateItem item) {
    return next(item).flatMap(task -> listed(task, item)).isPresent();
  }

  /** Whether the task that is named as the next one is this late one. */
  boolean isNext(LateItem.Line late, LateItem item) {
    return next(item).filter(task -> isWorkOf(task, late)).isPresent();
  }

  /** Whether a task is a duty itself, rather than something that the duty is waiting for. */
  boolean isDuty(Task task, Step.Obligation duty, LateItem item) {
    return item.tasks().stream()
        .anyMatch(late -> late.step().equals(duty.id()) && isWorkOf(task, late));
  }

  /** Keeps what the list of late work tells everyone, which is not whether a meeting is booked. */
  ReviewProgressWords onlyListedIn(LateItem item) {
    return new ReviewProgressWords(
        framework,
        review,
        showsDates,
        tasks.stream()
            .flatMap(task -> listed(task, item).map(late -> asListed(task, late)).stream())
            .toList(),
        day);
  }

  private static Task asListed(Task task, LateItem.Line late) {
    return task.kind() == Task.Kind.BOOK
        ? new Task(
            task.review(),
            task.step(),
            Task.Kind.DECIDE_AT_MEETING,
            task.owner(),
            late.name(),
            task.timing(),
            task.rank())
        : task;
  }

  /** A review does not wait for an agency that the request never reached. */
  ReviewProgressWords withoutUnreached(LateItem item) {
    Set<String> late = item.tasks().stream().map(LateItem.Line::name).collect(Collectors.toSet());
    Predicate<Task> unreached =
        task ->
            task.kind() == Task.Kind.RETURN
                && late.contains(OwingParty.addContactFor(owner(task).nameIn(framework)));
    return new ReviewProgressWords(
        framework,
        review,
        showsDates,
        tasks.stream().filter(unreached.negate()).toList(),
        day,
        resubmissions,
        pausedSteps);
  }

  private Optional<LateItem.Line> listed(Task task, LateItem item) {
    Set<String> names =
        Stream.concat(Stream.of(task.name()), step(task).map(Step::taskName).stream())
            .collect(Collectors.toSet());
    return item.tasks().stream().filter(late -> names.contains(late.name())).findFirst();
  }

  /** Returns a whole sentence about a task. */
  String sentence(Task task) {
    Wait wait = waitFor(task, "");
    return wait.opening() + wait.rest();
  }

  /** A sentence about a task, divided where it begins to differ from one about another. */
  private record Wait(String opening, String rest) {}

  /**
   * Whether a step led up to a report that has since been signed off, as one left blank in a review
   * that was added under way. The review is not waiting for it, unless the report was sent back.
   */
  private boolean isOvertaken(Task task) {
    return showsDates
        && review.signedOff().filter(signed -> !task.timing().since().isAfter(signed)).isPresent()
        && resubmissions.filter(rounds -> rounds.sentAgain().isEmpty()).isEmpty()
        && step(task).filter(step -> !isToDecideAgain(framework, review, step)).isPresent()
        && pathway(task).filter(type -> ReportSignOff.comesAfter(type, task.step())).isPresent();
  }

  private Wait waitFor(Task task, String adverb) {
    if (isOvertaken(task)) {
      return new Wait(
          "The case " + adverb + "has no record of this earlier work: ", withOwner(task));
    }
    if (task.kind().isForAgency()) {
      return new Wait("It is " + adverb + "waiting ", forAgencies(task));
    }
    return forOwner(task)
        .map(words -> new Wait("It has " + adverb + "waited ", timeWaited(task) + " " + words))
        .orElseGet(() -> new Wait(Sentence.capitalise(adverb + "to do: "), withOwner(task)));
  }

  String timeWaited(Task task) {
    return SummaryLine.time(readySince(task), day);
  }

  /** A promise is waited for from its date, because its step is open from the referral. */
  private LocalDate readySince(Task task) {
    LocalDate arose =
        step(task)
            .filter(step -> step.items().isFor(StepItems.ForEach.PROMISE))
            .flatMap(step -> task.lastDay())
            .filter(promised -> promised.isBefore(day))
            .orElse(task.timing().since());

    return task.timing().from().map(LondonTime::dayOf).filter(arose::isBefore).orElse(arose);
  }

  /**
   * Such as "for the partners to commission a reviewer." Empty if it is not an instruction, or the
   * review has gone past it.
   */
  Optional<String> forOwner(Task task) {
    if (isOvertaken(task)) {
      return Optional.empty();
    }
    if (task.kind().isForAgency()) {
      return Optional.of(forAgencies(task));
    }
    if (othersStep(task).filter(step -> step.owner() instanceof Owner.Outside).isPresent()) {
      return Optional.of(
          "for " + owner(task).inSentence(framework) + ", and no answer is recorded.");
    }

    boolean unnamed =
        step(task)
            .filter(step -> step.labels().task().isEmpty() && step.name().equals(name(task)))
            .isPresent();
    return unnamed
        ? Optional.empty()
        : Optional.of(
            "for "
                + owner(task).inSentence(framework)
                + " to "
                + Sentence.withFullStop(Sentence.uncapitalise(name(task))));
  }

  private String forAgencies(Task task) {
    long agencies = tasks.stream().filter(task::isSameWorkAs).count();
    boolean returns = task.kind() == Task.Kind.RETURN;
    return agencies > 1
        ? "for " + (returns ? "returns" : "replies") + " from " + agencies + " agencies."
        : "for a "
            + (returns ? "return" : "reply")
            + " from "
            + owner(task).inSentence(framework)
            + ".";
  }

  private String name(Task task) {
    if (task.kind() == Task.Kind.BOOK
        && step(task).filter(step -> isToDecideAgain(framework, review, step)).isPresent()) {
      return "Book the meeting to decide again";
    }

    String name = othersStep(task).map(Step::taskName).orElse(task.name());
    return step(task)
        .filter(step -> step.taskName().equals(name))
        .map(step -> nameOf(framework, review, step))
        .orElse(name);
  }

  /** Returns what an outstanding step asks for, which differs if its decision was sent back. */
  static String nameOf(Framework framework, ReviewSummary review, Step step) {
    return isToDecideAgain(framework, review, step) ? "Decide again" : step.taskName();
  }

  private static boolean isToDecideAgain(Framework framework, ReviewSummary review, Step step) {
    return framework
        .pathway(review.type())
        .filter(type -> review.isToDecideAgain(type, step))
        .isPresent();
  }

  private OwingParty owner(Task task) {
    return othersStep(task)
        .map(step -> OwingParty.of(step.owner()))
        .orElseGet(() -> OwingParty.of(task.owner()));
  }

  /** The business unit records anyone's step, but its owner owes it. Booking is the unit's own. */
  private Optional<Step> othersStep(Task task) {
    return step(task)
        .filter(
            step ->
                step.owner() instanceof Owner.OfBody
                    ? isForMeeting(task) || task.name().equals(step.taskName())
                    : task.owner().isBusinessUnit() && task.name().equals(step.taskName()));
  }

  private static boolean isForMeeting(Task task) {
    return task.kind() == Task.Kind.DECIDE_AT_MEETING || task.kind() == Task.Kind.APPROVE;
  }

  private Optional<Step> step(Task task) {
    return pathway(task)
        .filter(any -> task.kind().isStep())
        .flatMap(type -> type.step(task.step()));
  }

  private Optional<ReviewType> pathway(Task task) {
    boolean ofCase = task.review().equals(ReviewType.OF_CASE);
    return (ofCase ? framework.ofCase() : framework.pathway(review.type()))
        .filter(type -> ofCase || task.review().equals(review.review()));
  }
}
