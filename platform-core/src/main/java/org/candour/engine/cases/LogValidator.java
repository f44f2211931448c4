package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.log.CaseLog;
import org.candour.engine.log.LogContent;
import org.candour.engine.validation.ValidationResult;

/** Validates the events of the log that only the business unit records. */
record LogValidator(CaseContext context, CaseFile caseFile, ValidationResult result) {
  void validate(LogEvent event) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can do this in the log.")
              .withRemedy("Add a shared or private entry, or contact the business unit."));
      return;
    }

    CaseLog log = new CaseLog(caseFile.journal());
    if (event instanceof LogEvent.LogEntryAdded) {
      validateContent(event, context, result);
    } else if (event instanceof LogEvent.LogFileAttached file) {
      requireEntry(log, file.entry());
    } else if (event instanceof LogEvent.LogEntryPinned pin) {
      requireEntry(log, pin.entry());
    } else if (event instanceof LogEvent.TaskChased chased) {
      chased.entry().ifPresent(entry -> requireEntry(log, entry));
      LogContent.problemsOfChase(chased, today(context)).forEach(result::addViolation);
    } else if (event instanceof LogEvent.ToDoSet toDo) {
      toDo.changes()
          .ifPresentOrElse(
              first -> validateChange(toDo, log.openToDo(first)), () -> validateToDo(toDo, log));
    } else if (event instanceof LogEvent.ToDoClosed closed
        && log.openToDo(closed.toDo()).isEmpty()) {
      result.addViolation(LogContent.TO_DO_NOT_OPEN);
    }
  }

  /** Checks what an entry says, whether it is shared or for the business unit. */
  static void validateContent(JournalEvent event, CaseContext context, ValidationResult result) {
    new LogContent(event.answers()).problems(today(context)).forEach(result::addViolation);
  }

  private static LocalDate today(CaseContext context) {
    return LondonTime.dayOf(context.proposal().now());
  }

  private void requireEntry(CaseLog log, long sequence) {
    if (log.entry(sequence).isEmpty()) {
      result.addViolation(Reason.integrity("place", "That entry is not in this case’s log."));
    }
  }

  private void validateToDo(LogEvent.ToDoSet toDo, CaseLog log) {
    requireEntry(log, toDo.entry());
    LogContent.problemsOfToDo(toDo.textOf(LogEvent.ToDoSet.WHAT), toDo.dueOn(), today(context))
        .forEach(result::addViolation);
    requireOwnerInUnit(toDo);
  }

  /** Only what changes is checked, so an overdue to-do can be handed over with its date. */
  private void validateChange(LogEvent.ToDoSet change, Optional<CaseLog.ToDo> before) {
    if (before.isEmpty()) {
      result.addViolation(LogContent.TO_DO_NOT_OPEN);
      return;
    }
    if (!change.dueOn().equals(before.get().dueOn())) {
      result.addViolation(LogContent.problemOfDue(change.dueOn(), today(context)));
    }
    if (!change.owner().equals(before.get().owner())) {
      requireOwnerInUnit(change);
    }
  }

  private void requireOwnerInUnit(LogEvent.ToDoSet toDo) {
    if (!context.authority().isBusinessUnit(toDo.owner())) {
      result.addViolation(LogContent.UNAVAILABLE_OWNER);
    }
  }
}
