package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * When a person last chased a task, and the date that was promised in the last call. Automatic
 * reminders do not count.
 *
 * @param by the id of the person who chased it
 * @param called whether it was a call, rather than a reminder by email
 */
public record Chase(LocalDate day, String by, boolean called, Optional<LocalDate> promised) {
  /** Returns the chases in a case's or the partnership's journal, by {@link Task#code}. */
  public static Map<String, Chase> in(Journal journal, ActionPlan plan) {
    Map<String, Chase> chases = new TreeMap<>();
    journal
        .active()
        .flatMap(
            known ->
                tasksOf(known.event(), journal, plan)
                    .map(task -> Map.entry(task, of(known, journal))))
        // A call can be recorded after a chase that followed it.
        .sorted(Map.Entry.comparingByValue(Comparator.comparing(Chase::day)))
        .forEachOrdered(chase -> chases.merge(chase.getKey(), chase.getValue(), Chase::then));
    return chases;
  }

  /** Whether an event is a reminder that a person sent, and not a call. */
  public static boolean isReminder(JournalEvent event) {
    return (event instanceof LogEvent.TaskChased chased && !chased.called())
        || (event instanceof AgencyEvent.AgenciesAsked asked && asked.again())
        || event instanceof QuestionEvent.QuestionChased
        || event instanceof ActionPlanEvent.ActionsReminded;
  }

  /** A chase goes with its call, if that is withdrawn. */
  private static Stream<String> tasksOf(JournalEvent event, Journal journal, ActionPlan plan) {
    if (event instanceof LogEvent.TaskChased chased) {
      return chased.entry().flatMap(journal::find).filter(call -> !call.isActive()).isPresent()
          ? Stream.empty()
          : Stream.of(chased.task());
    }
    if (event instanceof AgencyEvent.AgenciesAsked asked && asked.again()) {
      return asked.agencies().stream().map(agency -> code(asked.review(), asked.step(), agency));
    }
    if (event instanceof QuestionEvent.QuestionChased chased) {
      return Stream.of(
          code(chased.review(), QuestionTasks.STEP + chased.question(), chased.agency()));
    }
    if (event instanceof ActionPlanEvent.ActionsReminded reminded) {
      return reminded.actions().stream().flatMap(id -> plan.action(id).stream()).map(Chase::codeOf);
    }
    return Stream.empty();
  }

  /** Returns the code under which an action's chases are kept. */
  public static String codeOf(ActionStatus action) {
    return code(ReviewType.OF_CASE, action.action(), action.agency());
  }

  /** Returns the code under which the chases of an agency's work at a step are kept. */
  public static String code(String review, String step, String agency) {
    return Task.code(review, step, new Owner.OfAgency(agency, "").code());
  }

  private static Chase of(KnownEntry known, Journal journal) {
    LocalDate day = LondonTime.dayOf(known.entry().metadata().recorded());
    String by = known.entry().metadata().by().person().value();
    return known.event() instanceof LogEvent.TaskChased chased
        ? new Chase(dayOfCall(chased, journal).orElse(day), by, chased.called(), chased.promised())
        : new Chase(day, by, false, Optional.empty());
  }

  /** The call's entry in the log comes first, because its date can be corrected. */
  private static Optional<LocalDate> dayOfCall(LogEvent.TaskChased chased, Journal journal) {
    return chased
        .entry()
        .flatMap(journal::find)
        .map(call -> call.event().answers().get(LogEvent.DAY))
        .flatMap(Value::moment)
        .map(EventTime::day)
        .or(chased::day);
  }

  /** A reminder leaves a promise standing. A call replaces it, or takes it back. */
  private Chase then(Chase later) {
    return later.called ? later : new Chase(later.day, later.by, false, promised);
  }

  /**
   * Returns the date by which a task has been promised, until that date passes. Work that is asked
   * for again keeps its code, but not the promises of the earlier request.
   */
  public static Optional<LocalDate> promiseFor(
      String code, CaseFile caseFile, Assessment whole, List<Task> tasks, LocalDate today) {
    return Optional.ofNullable(in(caseFile.journal(), whole.plan()).get(code))
        .filter(last -> last.awaitsPromise(today))
        .filter(
            last ->
                tasks.stream()
                    .anyMatch(
                        task ->
                            task.code().equals(code) && !last.day.isBefore(task.timing().since())))
        .flatMap(Chase::promised);
  }

  /** Whether a date was promised, and has yet to pass. */
  public boolean awaitsPromise(LocalDate today) {
    return promised.filter(date -> !DueDates.hasPassed(date, today)).isPresent();
  }
}
