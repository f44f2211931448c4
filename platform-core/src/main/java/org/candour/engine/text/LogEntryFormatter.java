package org.candour.engine.text;

import org.candour.domain.journal.LogEvent;
import org.candour.domain.time.LondonTime;

/** Describes the events of a case's log. */
record LogEntryFormatter(CaseNames names) {
  EntryText text(LogEvent event) {
    if (event instanceof LogEvent.LogFileAttached file) {
      return EntryText.of(
          file.original() ? "Saved email kept in the log" : "Email attachment kept in the log",
          "It belongs to entry " + file.entry() + ".");
    }
    if (event instanceof LogEvent.LogEntryPinned pin) {
      return EntryText.of(
          "Entry " + pin.entry() + (pin.pinned() ? " pinned as “Where we are”" : " unpinned"));
    }
    if (event instanceof LogEvent.ToDoSet toDo) {
      String owner = names.people().apply(toDo.owner());
      return EntryText.of(
          toDo.changes().isPresent() ? "To-do changed" : "To-do set for " + owner,
          toDo.changes()
                  .map(first -> "It was set in entry " + first + ", and is now for " + owner + ". ")
                  .orElse("")
              + "It is due on "
              + LondonTime.format(toDo.dueOn())
              + ".");
    }
    if (event instanceof LogEvent.TaskChased chased) {
      return EntryText.of(
          chased.called() ? "Task chased by a call" : "Reminder of a task sent",
          chased.day().map(day -> "The call was on " + LondonTime.format(day) + ". ").orElse("")
              + chased
                  .promised()
                  .map(day -> "It was promised for " + LondonTime.format(day) + ". ")
                  .orElse("")
              + "Only the business unit can read this.");
    }
    if (event instanceof LogEvent.ToDoClosed closed) {
      return EntryText.of("To-do done", "It was set in entry " + closed.toDo() + ".");
    }
    return EntryText.of("Added to the log", "Only the business unit can read it.");
  }
}
