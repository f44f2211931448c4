package org.candour.application.cases.matters;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/**
 * A matter as one reader may see it.
 *
 * @param status a few words on where it has got to
 * @param answers the latest answer to each question that has one, in framework order
 * @param scores every scoring, oldest first
 * @param nextTask the reader's most urgent task, or else the one that the matter is waiting for
 */
public record MatterView(
    String reference,
    ReviewType type,
    String title,
    EventTime opened,
    boolean open,
    String status,
    List<Answer> answers,
    List<MatterAnswers.Score> scores,
    Optional<Task> nextTask,
    long openActions) {

  /** The latest answer to one question. */
  public record Answer(Field field, Value value) {
    /** A document's hash is left to its own page and the history. */
    public String text() {
      return value instanceof Value.Document document
          ? "Version " + document.version()
          : field.displayText(value);
    }
  }

  /** How the latest score compares with the one before. */
  public enum Direction {
    UP,
    DOWN,
    UNCHANGED;

    public String label() {
      return Sentence.capitalise(name().toLowerCase(Locale.ROOT));
    }
  }

  /** Summarises a matter; empty for a case. */
  public static Optional<MatterView> of(CaseView view) {
    return of(view.assessment(), view.history(), view.tasks());
  }

  /**
   * Summarises a matter from an assessment, journal and tasks that are already filtered for the
   * reader.
   */
  public static Optional<MatterView> of(
      Assessment assessment, List<JournalEntry> journal, List<VisibleTask> tasks) {
    return assessment
        .matter()
        .map(
            matter ->
                of(matter, assessment, new MatterAnswers(journal, assessment.knownAt()), tasks));
  }

  private static MatterView of(
      ReviewStatus matter, Assessment assessment, MatterAnswers given, List<VisibleTask> tasks) {
    ReviewType type = matter.type();
    ReviewProgress progress = ReviewProgress.of(matter, assessment.about());
    long actions =
        assessment.plan().actions().stream()
            .filter(action -> action.state().isOutstanding())
            .count();
    boolean open = !assessment.concluded() || (type.steps().isEmpty() && actions > 0);
    // Each agency answers its own step's questions, so none of those answers is the latest.
    Set<String> seen = new HashSet<>(Set.of(MatterType.TITLE));
    List<Answer> answers =
        Stream.concat(
                type.referral().questions().stream(),
                type.steps().stream()
                    .filter(step -> !(step.owner() instanceof Owner.ByAgency))
                    .flatMap(step -> step.questions().stream()))
            .map(PathwayQuestion::field)
            .filter(field -> seen.add(field.id()))
            .flatMap(
                field -> given.latest(field.id()).map(value -> new Answer(field, value)).stream())
            .toList();
    return new MatterView(
        assessment.reference().orElse(""),
        type,
        given.title().orElse(type.name()),
        matter.opened(),
        open,
        status(assessment, progress, open),
        answers,
        given.scores(type),
        VisibleTask.nextIn(matter.review(), tasks, assessment.about()),
        actions);
  }

  private static String status(Assessment assessment, ReviewProgress progress, boolean open) {
    if (assessment.mistake().isPresent()) {
      return "Opened by mistake";
    }
    return open ? progress.phase().orElse("Open") : "Closed";
  }

  /** Returns the latest answer to a question as text, or an empty string. */
  public String answer(String question) {
    return answers.stream()
        .filter(answer -> answer.field().id().equals(question))
        .map(Answer::text)
        .findFirst()
        .orElse("");
  }

  /** Returns the current score, if it has been scored. */
  public Optional<Integer> score() {
    return scores.stream().map(MatterAnswers.Score::value).reduce((earlier, later) -> later);
  }

  /** Returns the direction of the score; empty until it has been scored twice. */
  public Optional<Direction> direction() {
    return directionAt(scores.size() - 1);
  }

  /** Compares the score at an index of {@link #scores} with the one before it. */
  public Optional<Direction> directionAt(int index) {
    if (index < 1) {
      return Optional.empty();
    }
    int change = scores.get(index).value() - scores.get(index - 1).value();
    if (change == 0) {
      return Optional.of(Direction.UNCHANGED);
    }
    return Optional.of(change > 0 ? Direction.UP : Direction.DOWN);
  }

  /** Returns the due date of the next task, if it has one. */
  public Optional<LocalDate> nextDue() {
    return nextTask.flatMap(Task::dueBefore).map(LondonTime::lastDay);
  }
}
