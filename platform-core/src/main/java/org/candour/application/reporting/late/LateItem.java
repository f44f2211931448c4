package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.Task.Standing;
import org.candour.engine.tasks.TaskOwner;

/**
 * One piece of work that is behind. Every reader gets the policy's words and the dates. Only one
 * who can open its record gets typed text and a path.
 *
 * @param id identifies the work within its kind and reference
 * @param title what it is; empty for an action that the reader cannot open
 * @param reference the reference of its case or matter; empty for a recurring task
 * @param source the review's published title, or else its reference
 * @param tasks what is behind in it, worst first. There is at least one
 * @param delay the kind of its delay; may be empty
 * @param reason the latest reason; may be empty
 * @param path its page below the partnership's
 * @param typeName what its live review is called by those who cannot open it; may be empty
 */
public record LateItem(
    Kind kind,
    String id,
    String title,
    String reference,
    String source,
    Standing standing,
    List<Line> tasks,
    String delay,
    String reason,
    Optional<String> path,
    String typeName) {

  /** By kind, and then oldest first, beginning with what is overdue. */
  public static final Comparator<LateItem> ORDER =
      Comparator.comparing(LateItem::kind)
          .thenComparing(item -> item.standing() != Standing.OVERDUE)
          .thenComparing(item -> item.tasks().get(0).first().orElse(LocalDate.MAX))
          .thenComparing(LateItem::reference)
          .thenComparing(LateItem::id);

  public LateItem {
    tasks = List.copyOf(tasks);
  }

  /** Returns the one task that stands for it: its own time limit if that is as bad as any. */
  public Line lead() {
    Line worst = tasks.get(0);
    return tasks.stream()
        .filter(task -> task.ofReview() && task.standing() == worst.standing())
        .findFirst()
        .orElse(worst);
  }

  /** Whether it is overdue by one task's date, rather than by its own time limit. */
  public boolean isDatedByTask() {
    return lead().standing() == Standing.OVERDUE && !lead().ofReview();
  }

  LateCounts.Key key() {
    return LateCounts.Key.of(
        kind,
        standing,
        tasks.stream().anyMatch(task -> task.ofReview() && task.standing() == standing),
        tasks.get(0).task());
  }

  /** Returns its reference or, for an imported review, the name that the reader may see. */
  public String label() {
    return reference.equals(LateSources.PAST_REVIEW) ? source : reference;
  }

  /** Returns the work of a case as someone who cannot open that case sees it. */
  public LateItem withoutTypedText() {
    boolean ofReview = !typeName.isEmpty();
    boolean action = kind == Kind.ACTION;
    return new LateItem(
        kind,
        id,
        action ? "" : (ofReview ? typeName : title),
        reference,
        reference,
        standing,
        action && ofReview ? List.of(lead().named(typeName + " " + reference)) : tasks,
        delay,
        "",
        Optional.empty(),
        typeName);
  }

  public Optional<DueDates> dates() {
    return lead().dates();
  }

  /** Returns its standing in full, such as "Overdue, postponed to 30 June". */
  public String statusText() {
    if (delay.isEmpty()) {
      return lead().status();
    }
    return lead().standing() == Standing.DELAYED
        ? delay
        : lead().status() + ", " + Sentence.uncapitalise(delay);
  }

  /** The kinds of work, in the order in which they are listed. */
  public enum Kind {
    REVIEW("review", "reviews"),
    REFERRAL("referral", "referrals"),
    ACTION("action", "actions"),
    RECURRING_TASK("recurring task", "recurring tasks"),
    BUSINESS("item of business", "items of business");

    private final String singular;
    private final String plural;

    Kind(String singular, String plural) {
      this.singular = singular;
      this.plural = plural;
    }

    public String heading() {
      return Sentence.capitalise(plural);
    }

    String noun(long number) {
      return Plural.choose(number, singular, plural);
    }
  }

  /**
   * A task as the list prints it. Only an action's name, which says where it comes from, differs
   * between readers.
   *
   * @param task its owner has no code, so that organisations which share a name share a line
   * @param status its standing in words, with any new date
   * @param answerer who owes it, if it is the answer to a challenge
   */
  public record Line(Task task, Standing standing, String status, Optional<OwingParty> answerer) {

    /** Creates the line of a task that answers no challenge. */
    public Line(Task task, Standing standing, String status) {
      this(task, standing, status, Optional.empty());
    }

    static Line of(Task task, RequestContext request) {
      Standing standing = task.standing(request.now()).orElse(Standing.DELAYED);
      Optional<DueDates> dates = task.timing().dates();
      boolean missed = dates.filter(due -> !due.binding().equals(due.current())).isPresent();
      return new Line(
          printed(
              task.step(),
              task.name(),
              OwingParty.of(task).nameIn(request.framework()),
              task.timing()),
          standing,
          status(standing, dates, "extended") + (missed ? " after a missed deadline" : ""),
          Optional.of(OwingParty.of(task)).filter(party -> standing == Standing.CHALLENGED));
    }

    /** Creates the task of a line. */
    public static Task printed(String step, String name, String owner, Task.Timing timing) {
      return Task.duty("", step, name, new TaskOwner("", owner), timing);
    }

    public String step() {
      return task.step();
    }

    public String name() {
      return task.name();
    }

    public String owner() {
      return task.owner().name();
    }

    /** Empty only for a dropped action that never had a date. */
    public Optional<LocalDate> first() {
      return standing == Standing.DROPPED
          ? dates().map(DueDates::first)
          : Optional.of(task.timing().first());
    }

    public Optional<DueDates> dates() {
      return task.timing().dates();
    }

    public boolean target() {
      return task.isTarget();
    }

    public boolean ofReview() {
      return task.isLimitOfReview();
    }

    public boolean national() {
      return task.isNational();
    }

    /** Whether it is to reconsider a decision, rather than to answer a challenge. */
    public boolean isSentBack() {
      return standing == Standing.CHALLENGED && !task.namesChallenge();
    }

    /** Whether its date has passed or, without one, it has waited too long. */
    public boolean isBehind() {
      return standing == Standing.OVERDUE
          || standing == Standing.PAST_TARGET
          || standing == Standing.WAITING;
    }

    Line named(String other) {
      return new Line(printed(step(), other, owner(), task.timing()), standing, status, answerer);
    }

    /** Words a standing, given the verb for a date that has moved. */
    static String status(Standing standing, Optional<DueDates> dates, String verb) {
      Optional<String> moved =
          dates
              .filter(DueDates::isPostponed)
              .map(due -> verb + " to " + Sentence.day(due.current()));
      String suffix = moved.map(", "::concat).orElse("");
      return switch (standing) {
        case OVERDUE -> "Overdue" + suffix;
        case DELAYED -> "Delayed";
        case PAST_TARGET -> "Past its target date" + suffix;
        case WAITING -> "Waiting, with no due date";
        case CHALLENGED -> "Awaiting a response";
        case AWAITING_SIGN_OFF -> "Reported as done, not signed off";
        case POSTPONED -> Sentence.capitalise(moved.orElseThrow());
        case DROPPED -> ActionSummary.Status.CLOSED.label();
      };
    }
  }
}
