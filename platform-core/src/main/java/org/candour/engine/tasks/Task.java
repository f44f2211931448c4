package org.candour.engine.tasks;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.challenges.Challenge;

/**
 * Something that one owner still owes.
 *
 * <p>A task does not change as time passes, so that it can be stored. Ask {@link #isCurrent}
 * whether to show it now. It holds no personal text.
 *
 * @param review empty for a task of the case itself
 * @param step the id of its step or, for a kind that is not a step, of its document or section
 * @param name an instruction that says what it is for
 */
public record Task(
    String review, String step, Kind kind, TaskOwner owner, String name, Timing timing, Rank rank) {

  /** How far ahead a date counts as this week's. */
  public static final Duration SOON = Duration.ofDays(7);

  /** How long work that has no due date can wait before it is behind. */
  private static final int MONTHS_OF_WAITING = 3;

  /** The start of the step of a task to answer a disagreement. No real step has such an id. */
  private static final String DISAGREEMENT = "disagreement ";

  /** The same for any other challenge. */
  private static final String CHALLENGE = "challenge ";

  /** Whether it is to record the decision of a meeting that is held on the day of this instant. */
  public boolean isAtMeetingOn(Instant now) {
    return kind == Kind.DECIDE_AT_MEETING
        && timing.from().map(LondonTime::dayOf).equals(Optional.of(LondonTime.dayOf(now)));
  }

  /** What a task involves, which decides the page where it is done. */
  public enum Kind {
    /** Any other duty. */
    DO,
    /** Finding out why the emails of a notice have not gone. Until then it is being sent. */
    CHECK_DELIVERY,
    REQUEST_RETURNS,
    /** Giving agencies what they need to answer: a request, a contact, a due date or more time. */
    CHASE,
    RETURN,
    /** A duty of each agency that is not a return, such as briefing its staff. */
    REPLY,
    /** An agency's reply to a question about its return. */
    ANSWER_QUESTION,
    /** Booking a meeting while the work for it is still being done. */
    BOOK_AHEAD,
    BOOK,
    /** Sending a meeting's pack, while the policy has no open duty to do so. */
    SEND_PACK,
    /** Appointing members to a group that has none, and is due to take a step. */
    APPOINT_MEMBERS,
    DECIDE_AT_MEETING,
    /** An endorsement, a decision by one person, or a member's response for a group. */
    APPROVE,
    /** Recording an outside body's response, which the business unit can only wait for. */
    RECORD_REPLY,
    PREPARE_REPORT,
    /** Supplying the case details that say whether a step applies. */
    CONFIRM_DETAILS,
    /** Checking an entry that broke a rule, or that a correction has undermined. */
    RECHECK,
    ANSWER_CHALLENGE,
    REVIEW_DELAY,
    /** Asking whether the family must still not be approached. */
    CHECK_PAUSE,
    SIGN_OFF_REPORT,
    CHANGE_REPORT,
    WRITE_SECTION,
    /** Confirming, changing or releasing a publication. */
    RELEASE,
    COMMENT,
    ANSWER_COMMENTS,
    /** Sending a draft to the agencies that its author chose, or declining to. */
    SEND_FACT_CHECK,
    /** An agency's comments on a draft. Unlike a member's, they stay owed after their date. */
    CHECK_FACTS,
    /** The reviewer's reply to a written request. */
    ANSWER_REQUEST;

    /** Whether it is work on a step of the pathway, rather than on a document or an entry. */
    public boolean isStep() {
      return switch (this) {
        case RECHECK,
            ANSWER_QUESTION,
            ANSWER_CHALLENGE,
            REVIEW_DELAY,
            CHECK_PAUSE,
            SEND_PACK,
            SIGN_OFF_REPORT,
            CHANGE_REPORT,
            WRITE_SECTION,
            RELEASE,
            COMMENT,
            ANSWER_COMMENTS,
            SEND_FACT_CHECK,
            CHECK_FACTS,
            ANSWER_REQUEST ->
            false;
        default -> true;
      };
    }

    /**
     * Whether one person asked another for it: to approve, change, write or comment on something.
     */
    public boolean isPersonalRequest() {
      return switch (this) {
        case SIGN_OFF_REPORT, CHANGE_REPORT, WRITE_SECTION, RELEASE, COMMENT, ANSWER_REQUEST ->
            true;
        default -> false;
      };
    }

    /**
     * Whether it is an agency's own answer, which the business unit and the scrutineer never owe.
     */
    public boolean isForAgency() {
      return this == RETURN || this == REPLY || isFollowUp();
    }

    /** Whether an agency owes it by a date of its own, rather than by a step's deadline. */
    public boolean isFollowUp() {
      return this == ANSWER_QUESTION || this == CHECK_FACTS;
    }
  }

  /**
   * When a task can be done, and when it must be.
   *
   * @param since the day on which it arose
   * @param from the first instant at which it can be done; empty if that is at once
   * @param need the dated work that waits for it; present only if it has no date of its own
   */
  public record Timing(
      LocalDate since, Optional<Instant> from, Optional<Due> due, Optional<Need> need) {

    public Timing {
      need = due.isPresent() ? Optional.empty() : need;
    }

    public Timing(LocalDate since, Optional<Instant> from, Optional<Due> due) {
      this(since, from, due, Optional.empty());
    }

    public static Timing undated(LocalDate since) {
      return new Timing(since, Optional.empty(), Optional.empty());
    }

    /** Returns the timing of work that is known only by its due date. */
    public static Timing of(Due due) {
      return new Timing(due.dates().first(), Optional.empty(), Optional.of(due));
    }

    /** Returns its date before any extension or, if it has none, the day on which it arose. */
    public LocalDate first() {
      return due.map(date -> date.dates().first()).orElse(since);
    }

    /** Returns the instant from which it is past its date or, without one, has waited too long. */
    public Instant behindFrom() {
      return due.map(Due::before)
          .orElseGet(() -> LondonTime.endOf(since.plusMonths(MONTHS_OF_WAITING)));
    }

    public boolean isBehind(Instant now) {
      return DueDates.hasPassed(behindFrom(), now);
    }

    public Optional<DueDates> dates() {
      return due.map(Due::dates);
    }

    public boolean isExtended() {
      return dates().filter(DueDates::isPostponed).isPresent();
    }
  }

  /**
   * A due date. Only the tasks of a case's summary have the last flag.
   *
   * @param before the first instant that counts as late
   * @param target whether it is only a target, which is never overdue
   * @param rule the id of the rule that sets it; empty if none does
   * @param national whether a national rule sets it or, outside a summary, it is the date of a
   *     report to the national Panel
   * @param ofReview whether it is the time limit of the review as a whole
   */
  public record Due(
      Instant before,
      boolean target,
      String rule,
      DueDates dates,
      boolean national,
      boolean ofReview) {

    /** The rule of a target that the business unit set. No real rule has such an id. */
    public static final String SET_BY_UNIT = "set by the unit";

    /** Creates a date without its history. */
    public Due(Instant before, boolean target, String rule) {
      this(before, target, rule, DueDates.of(LondonTime.lastDay(before)), false, false);
    }

    public static Due endOf(LocalDate day) {
      return endOf(day, false);
    }

    public static Due endOf(LocalDate day, boolean target) {
      return new Due(LondonTime.endOf(day), target, "");
    }

    static Due unitTarget(LocalDate day) {
      return new Due(LondonTime.endOf(day), true, SET_BY_UNIT);
    }

    public boolean isSetByUnit() {
      return rule.equals(SET_BY_UNIT);
    }

    /** Returns an action's date, which a late postponement does not move. */
    public static Due of(DueDates dates) {
      return new Due(LondonTime.endOf(dates.binding()), false, "", dates, false, false);
    }

    public Due asNational() {
      return new Due(before, target, rule, dates, true, ofReview);
    }

    public Due asLimitOfReview() {
      return new Due(before, target, rule, dates, national, true);
    }

    public boolean isOverdue(Instant now) {
      return DueDates.isOverdue(before, target, now);
    }
  }

  /**
   * The date of the work that an undated task holds up or serves. It never makes the task late.
   *
   * @param tasks how many tasks that are due then wait for it; 0 if it only serves that date
   */
  public record Need(Instant before, int tasks) {

    /** Returns its place among due dates: just ahead of the tasks that it holds up. */
    public Instant sortsAt() {
      return tasks > 0 ? before.minusSeconds(1) : before;
    }
  }

  /** How work is behind. Outstanding work has the first of these that applies. */
  public enum Standing {
    OVERDUE("is overdue", "are overdue"),
    DELAYED("is delayed", "are delayed"),
    PAST_TARGET("is past its target date", "are past their target dates"),
    WAITING("has waited over 3 months", "have waited over 3 months"),
    /** It includes a decision that was sent back, which sentences name apart. */
    CHALLENGED("has been challenged", "have been challenged"),
    /** It also counts as overdue, as it does in every other figure. */
    AWAITING_SIGN_OFF("is awaiting sign-off", "are awaiting sign-off"),
    POSTPONED("has been postponed", "have been postponed"),
    DROPPED("has been dropped", "have been dropped");

    private final String singular;
    private final String plural;

    Standing(String singular, String plural) {
      this.singular = singular;
      this.plural = plural;
    }

    public String verb(long number) {
      return Plural.choose(number, singular, plural);
    }
  }

  /**
   * A task's place among those of its case.
   *
   * @param queued whether it waits behind another of its owner's tasks, and so is shown only in the
   *     case
   * @param followers how many tasks are queued behind it
   * @param awaitsInputs whether what it works on has yet to arrive, so that other work comes first
   * @param paused whether it is contact with a family who must not be approached. It keeps its
   *     date, but other work comes first and no one is urged to do it
   */
  public record Rank(
      int position, boolean queued, int followers, boolean awaitsInputs, boolean paused) {
    public static final Rank FIRST = new Rank(0, false, 0);

    /** Creates the rank of a task that is ready. */
    public Rank(int position, boolean queued, int followers) {
      this(position, queued, followers, false, false);
    }
  }

  /** Creates a duty that has no place among a case's tasks, such as a deadline or an action. */
  public static Task duty(String review, String step, String name, TaskOwner owner, Timing timing) {
    return new Task(review, step, Kind.DO, owner, name, timing, Rank.FIRST);
  }

  /**
   * Orders the tasks of one case: those that are overdue, then those due this week, then by rank.
   * Unless it is overdue, a task that awaits its inputs comes last.
   */
  public static Comparator<Task> mostUrgent(Instant now) {
    return Comparator.comparing((Task task) -> !task.isOverdue(now))
        .thenComparing(task -> task.canWaitForInputs(now))
        .thenComparing(
            task -> task.dueBefore().filter(due -> isThisWeek(due, now)).orElse(Instant.MAX))
        .thenComparingInt(task -> task.rank().position());
  }

  /** Returns the key that identifies it within its case. Queued emails store it. */
  public String code() {
    return code(review, step, owner.code());
  }

  static String code(String review, String step, String owner) {
    return review + "/" + step + "/" + owner;
  }

  /** Whether it is to answer an auditor or the national Panel, which nothing else prompts. */
  public boolean answersDisagreement() {
    return kind == Kind.ANSWER_CHALLENGE && step.startsWith(DISAGREEMENT);
  }

  /** Returns what stands for the step in the task of answering a challenge. */
  public static String stepOf(Challenge challenge) {
    return (challenge.isDisagreement() ? DISAGREEMENT : CHALLENGE) + challenge.sequence();
  }

  /** Whether its step is one that {@link #stepOf} gives, and so is no step of a review. */
  public boolean namesChallenge() {
    return step.startsWith(DISAGREEMENT) || step.startsWith(CHALLENGE);
  }

  public boolean isPaused() {
    return rank.paused();
  }

  /** Returns its name as a list of tasks shows it. */
  public String label() {
    return isPaused() ? "Paused: " + name : name;
  }

  public Optional<Instant> dueBefore() {
    return timing.due().map(Due::before);
  }

  public Optional<LocalDate> lastDay() {
    return dueBefore().map(LondonTime::lastDay);
  }

  public boolean isTarget() {
    return timing.due().filter(Due::target).isPresent();
  }

  public boolean isOverdue(Instant now) {
    return timing.due().filter(due -> due.isOverdue(now)).isPresent();
  }

  /**
   * Says how it is behind; empty while it is on course. A challenge is behind until it is answered.
   */
  public Optional<Standing> standing(Instant now) {
    if (!DueDates.hasPassed(behindFrom(), now)) {
      return timing.isExtended() ? Optional.of(Standing.POSTPONED) : Optional.empty();
    }
    if (kind == Kind.ANSWER_CHALLENGE) {
      return Optional.of(Standing.CHALLENGED);
    }
    if (timing.due().isPresent()) {
      return Optional.of(isOverdue(now) ? Standing.OVERDUE : Standing.PAST_TARGET);
    }
    return Optional.of(Standing.WAITING);
  }

  public Instant behindFrom() {
    return kind == Kind.ANSWER_CHALLENGE ? LondonTime.startOf(timing.since()) : timing.behindFrom();
  }

  /** Whether its date is the time limit of the review as a whole. */
  public boolean isLimitOfReview() {
    return timing.due().filter(Due::ofReview).isPresent();
  }

  public boolean isNational() {
    return timing.due().filter(Due::national).isPresent();
  }

  /** Whether a date is still to come, and within a week. */
  public static boolean isThisWeek(Instant dueBefore, Instant now) {
    return !DueDates.hasPassed(dueBefore, now) && dueBefore.isBefore(now.plus(SOON));
  }

  /** Whether the time to do it is still to come. */
  public boolean isAhead(Instant now) {
    return timing.from().filter(now::isBefore).isPresent();
  }

  /** Whether what it works on has yet to arrive, and it is not overdue. */
  public boolean canWaitForInputs(Instant now) {
    return rank.awaitsInputs() && !isOverdue(now);
  }

  /** Whether it is overdue, or is ready and due within a week. */
  boolean isPressing(Instant now) {
    return isOverdue(now)
        || (!rank.awaitsInputs() && dueBefore().filter(due -> isThisWeek(due, now)).isPresent());
  }

  /** Whether its owner should do it now. Commenting and sending a pack lapse at their dates. */
  public boolean isCurrent(Instant now) {
    boolean lapsed =
        (kind == Kind.COMMENT || kind == Kind.SEND_PACK)
            && dueBefore().filter(due -> DueDates.hasPassed(due, now)).isPresent();
    return !rank.queued() && !isAhead(now) && !lapsed;
  }

  /** Whether the other task differs at most in who owes it. */
  public boolean isSameWorkAs(Task other) {
    return kind == other.kind && review.equals(other.review) && step.equals(other.step);
  }

  /** Says whom the review is waiting for, given how many owe this work. */
  public String waitingFor(long owners) {
    if (kind == Kind.SIGN_OFF_REPORT) {
      return "Waiting for the report to be signed off";
    }
    String several = owners + (kind.isForAgency() ? " agencies" : " people");
    return "Waiting for " + (owners > 1 ? several : owner.name());
  }

  /** Whether it belongs on a review's page: it is that review's, or the case's own. */
  public boolean concerns(String reviewId) {
    return review.equals(reviewId) || review.equals(ReviewType.OF_CASE);
  }

  public Task unqueued() {
    return ranked(
        new Rank(rank.position(), false, rank.followers(), rank.awaitsInputs(), rank.paused()));
  }

  Task ranked(Rank other) {
    return new Task(review, step, kind, owner, name, timing, other);
  }

  /** Returns a copy that arose no earlier than the day. */
  Task arisingOn(LocalDate day) {
    return day.isAfter(timing.since())
        ? new Task(
            review,
            step,
            kind,
            owner,
            name,
            new Timing(day, timing.from(), timing.due(), timing.need()),
            rank)
        : this;
  }

  Task notBefore(Optional<Instant> from) {
    return new Task(
        review,
        step,
        kind,
        owner,
        name,
        new Timing(timing.since(), from, timing.due(), timing.need()),
        rank);
  }

  Task dueBy(Optional<Due> due) {
    return new Task(
        review,
        step,
        kind,
        owner,
        name,
        new Timing(timing.since(), timing.from(), due, timing.need()),
        rank);
  }

  Task neededBy(Optional<Need> need) {
    return new Task(
        review,
        step,
        kind,
        owner,
        name,
        new Timing(timing.since(), timing.from(), timing.due(), need),
        rank);
  }
}
