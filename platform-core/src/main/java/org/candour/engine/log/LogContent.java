package org.candour.engine.log;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.DueDates;
import org.candour.engine.validation.NarrativeCheck;

/** The rules for what an entry of the log says, whoever is to read it. */
public record LogContent(Map<String, Value> answers) {
  /** The field that a refusal about the other party of a call or email names. */
  public static final String WITH = "log-with";

  public static final String TO_DO_OWNER = "to-do-owner";
  public static final String TO_DO_DUE = "to-do-due";

  public static final Reason UNAVAILABLE_OWNER =
      Reason.input(TO_DO_OWNER, "Select someone in the business unit who can open this case.");

  public static final Reason TO_DO_NOT_OPEN =
      Reason.integrity("place", "That to-do is already done, or was withdrawn.");

  public List<Reason> problems(LocalDate today) {
    List<Reason> problems = new ArrayList<>();
    Stream.of(LogEvent.CALL_WITH, LogEvent.EMAIL_WITH)
        .filter(answers::containsKey)
        .map(key -> answers.getOrDefault(key, new Value.Nil()).displayText())
        .forEach(with -> line(WITH, with, "Enter who it was with.").ifPresent(problems::add));
    Optional.ofNullable(answers.get(LogEvent.DAY))
        .flatMap(Value::moment)
        .flatMap(when -> problemOfDay(when.day(), today))
        .ifPresent(problems::add);

    Optional<Reason> text =
        answers.containsKey(LogEvent.FROM)
            ? NarrativeCheck.optional(answers, LogEvent.TEXT)
            : NarrativeCheck.required(
                answers,
                LogEvent.TEXT,
                answers.containsKey(LogEvent.DAY) ? "Enter what was said." : "Enter your note.");
    text.ifPresent(problems::add);
    return problems;
  }

  public static List<Reason> problemsOfToDo(String what, LocalDate due, LocalDate today) {
    List<Reason> problems = new ArrayList<>();
    line(LogEvent.ToDoSet.WHAT, what, "Enter what needs to be done.").ifPresent(problems::add);
    problemOfDue(due, today).ifPresent(problems::add);
    return problems;
  }

  public static Optional<Reason> problemOfDue(LocalDate due, LocalDate today) {
    return DueDates.hasPassed(due, today)
        ? Optional.of(Reason.input(TO_DO_DUE, "The to-do’s date must be today or in the future."))
        : Optional.empty();
  }

  public static List<Reason> problemsOfChase(LogEvent.TaskChased chased, LocalDate today) {
    return Stream.concat(
            chased.day().flatMap(day -> problemOfDay(day, today)).stream(),
            problemOfPromise(chased.promised(), today).stream())
        .toList();
  }

  private static Optional<Reason> problemOfDay(LocalDate day, LocalDate today) {
    return day.isAfter(today)
        ? Optional.of(Reason.input(LogEvent.DAY, "The date must be today or in the past."))
        : Optional.empty();
  }

  private static Optional<Reason> problemOfPromise(Optional<LocalDate> promised, LocalDate today) {
    return promised
        .filter(day -> DueDates.hasPassed(day, today))
        .map(
            day ->
                Reason.input(
                    LogEvent.TaskChased.PROMISED,
                    "The promised date must be today or in the future."));
  }

  private static Optional<Reason> line(String field, String text, String ifMissing) {
    if (text.isBlank()) {
      return Optional.of(Reason.input(field, ifMissing));
    }
    return TextInput.length(text) > FieldKind.LONGEST_TEXT
        ? Optional.of(Reason.input(field, "The answer must be 200 characters or fewer."))
        : Optional.empty();
  }
}
