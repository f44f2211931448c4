package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.MissedMeetings;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.Task.Standing;

/**
 * Words one late review, or other piece of work, in a sentence or two. What matters most comes
 * first, such as the lack of a decision.
 *
 * @param progress empty for work that is not a review or an item of business
 * @param isAsked whether a task is among the decisions that the paper asks for
 */
record LateSentences(
    LateItem item,
    Optional<ReviewProgressWords> progress,
    LocalDate day,
    Predicate<LateItem.Line> isAsked) {

  SummaryLine line() {
    Optional<String> undecided = progress.flatMap(ReviewProgressWords::timeUndecided);
    if (undecided.isPresent()) {
      return line("has no recorded decision after " + undecided.get() + ".", delay(), next());
    }
    Optional<Step.Obligation> unsent = progress.flatMap(words -> words.unsent(item));
    if (unsent.isPresent()) {
      String recipients =
          Sentence.and(
              unsent.get().recipients().stream()
                  .map(to -> to.isNationalPanel() ? "the national Panel" : to.displayText())
                  .toList());
      return line(
          "was decided, but its report is not recorded as sent",
          "to " + recipients + ".",
          delay(),
          holdingUp(unsent.get(), progress.orElseThrow()));
    }

    LateItem.Line lead = item.lead();
    if (lead.standing() == Standing.OVERDUE) {
      return line(
          isOwnDate(lead) ? "is " + timeSince(lead) + " overdue." : "has an overdue task.",
          delay(),
          next());
    }
    if (!item.delay().isEmpty()) {
      return line("is " + Sentence.uncapitalise(item.delay()) + ".", next());
    }
    return lead.standing() == Standing.WAITING ? waiting(lead) : line(position(lead), next());
  }

  /** The line has already said that the duty itself is not done. */
  private String holdingUp(Step.Obligation duty, ReviewProgressWords words) {
    Optional<Task> wait = firstWait(words);
    if (wait.isEmpty()) {
      return item.tasks().get(0).step().equals(duty.id()) ? "" : next();
    }

    return words.isDuty(wait.get(), duty, item) ? "" : next();
  }

  private String position(LateItem.Line lead) {
    if (lead.standing() == Standing.CHALLENGED) {
      return lead.isSentBack() ? "has been sent back." : "has been challenged.";
    }
    if (lead.standing() == Standing.PAST_TARGET) {
      return isOwnDate(lead)
          ? "is " + timeSince(lead) + " past its target date."
          : "has a task that is past its target date.";
    }
    String until = Sentence.day(lead.dates().orElseThrow().current());
    return (isOwnDate(lead) ? "has been" : "has a task that was") + " postponed to " + until + ".";
  }

  private SummaryLine waiting(LateItem.Line lead) {
    return progress
        .flatMap(
            words ->
                words
                    .next(item)
                    .flatMap(
                        task ->
                            words
                                .forOwner(task)
                                .map(what -> line("has waited " + words.timeWaited(task), what))))
        .orElseGet(() -> line("has waited " + timeSince(lead) + ".", next()));
  }

  private boolean isOwnDate(LateItem.Line task) {
    return task.ofReview() || progress.isEmpty();
  }

  private String delay() {
    return item.delay().isEmpty() ? "" : "It is " + Sentence.uncapitalise(item.delay()) + ".";
  }

  private String next() {
    return progress
        .filter(this::namesNext)
        .flatMap(words -> words.next(item).map(words::sentence))
        .or(() -> missedMeetings().map(MissedMeetings::sentence))
        .orElseGet(this::worstTask);
  }

  private Optional<MissedMeetings> missedMeetings() {
    return MissedMeetings.named(item.title())
        .filter(any -> item.kind() == LateItem.Kind.RECURRING_TASK);
  }

  /** If the date in the margin is one task's, no other owner may be named for it. */
  private boolean namesNext(ReviewProgressWords words) {
    return item.tasks().get(0).standing() != Standing.CHALLENGED
        && (item.isDatedByTask() ? words.isNextLate(item) : words.next(item).isPresent());
  }

  private Optional<Task> firstWait(ReviewProgressWords words) {
    return namesNext(words) ? words.next(item) : words.heldUpBy(item.tasks().get(0), item);
  }

  /** Its owner is not left to answer for it alone, if it cannot start yet. */
  private String worstTask() {
    LateItem.Line worst = item.tasks().get(0);
    if (worst.answerer().isPresent() && progress.isPresent()) {
      // Each challenge has a sentence of its own.
      return "";
    }
    String owed =
        worst.name().equals(item.title())
            ? "Owner: " + worst.owner() + "."
            : "To do: " + worst.name() + " (" + worst.owner() + ").";

    return progress
        .flatMap(words -> words.heldUpBy(worst, item).map(words::sentence))
        .map(wait -> owed + " " + wait)
        .orElse(owed);
  }

  /** A board must hear of these, even if the review is waiting for something else. */
  private Stream<String> missedNationalDuties() {
    return progress.stream()
        .flatMap(
            words ->
                words.missedNationalDuties(item).stream().filter(task -> !words.isNext(task, item)))
        .map(task -> "A national duty is overdue: " + task.name() + " (" + task.owner() + ").")
        .distinct();
  }

  private Stream<String> otherWaits() {
    return progress.stream()
        .flatMap(
            words ->
                words.otherWaits(item, firstWait(words), task -> isNamed(task, words)).stream());
  }

  private boolean isNamed(LateItem.Line task, ReviewProgressWords words) {
    return (!namesNext(words) && task.equals(item.tasks().get(0)))
        || words.missedNationalDuties(item).contains(task)
        || isAsked.test(task);
  }

  /** The review's own target is stated, even if the line opens with something else. */
  private Stream<String> passedTarget() {
    boolean opensWithLead =
        item.delay().isEmpty() && progress.flatMap(ReviewProgressWords::timeUndecided).isEmpty();

    return item.tasks().stream()
        .filter(task -> task.ofReview() && task.standing() == Standing.PAST_TARGET)
        .filter(task -> !(opensWithLead && task.equals(item.lead())))
        .limit(1)
        .map(
            task ->
                "It is %s past its target date of %s."
                    .formatted(timeSince(task), Sentence.day(task.first().orElseThrow())));
  }

  private Stream<String> challenges() {
    return progress.stream()
        .flatMap(
            words ->
                item.tasks().stream()
                    .filter(task -> task.answerer().isPresent())
                    .map(words::unanswered))
        .distinct();
  }

  private String timeSince(LateItem.Line task) {
    return SummaryLine.time(task.first().orElseThrow(), day);
  }

  private SummaryLine line(String position, String... details) {
    LateItem.Line lead = item.lead();
    boolean overdue = lead.standing() == Standing.OVERDUE;
    String reason = item.reason().isEmpty() ? "" : "“" + item.reason() + "”";
    return new SummaryLine(
        item.label(),
        lead.dates().map(dates -> dateLabel(lead) + LateBlocks.shortDate(dates.first())).orElse(""),
        subject(),
        position,
        Stream.of(
                Stream.of(details),
                challenges(),
                progress.map(words -> words.paused(item)).stream(),
                passedTarget(),
                progress.map(ReviewProgressWords::unpublished).stream(),
                missedNationalDuties(),
                Stream.of(reason),
                otherWaits())
            .flatMap(Function.identity())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(" ")),
        overdue);
  }

  private static String dateLabel(LateItem.Line task) {
    if (task.standing() == Standing.OVERDUE) {
      return "Was due ";
    }
    return task.target() ? "Target " : "First due ";
  }

  /** A review is known by its type, and other work by its own name. */
  private String subject() {
    if (missedMeetings().isPresent()) {
      return MissedMeetings.subject(item.lead().owner());
    }
    if (item.kind() == LateItem.Kind.RECURRING_TASK) {
      return "The task “" + item.title() + "”";
    }
    if (item.kind() == LateItem.Kind.BUSINESS) {
      return "“" + item.title() + "”";
    }
    String type = Sentence.nameInSentence(item.title());
    return (type.matches("(?is)[aeiou].*") ? "An " : "A ") + type;
  }
}
