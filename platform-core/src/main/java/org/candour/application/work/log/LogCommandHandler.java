package org.candour.application.work.log;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.lists.PrivateNote;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.files.FileRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.AccessEngine;
import org.candour.engine.log.CaseLog;
import org.candour.engine.log.LogContent;
import org.candour.engine.validation.KnownEntry;

/** Handles a command on a case's log within a transaction, and returns the case as it then is. */
record LogCommandHandler(CommandContext context, RequestContext.OpenedCase opened) {
  private static final String READERS = "readers";

  RequestContext.OpenedCase execute(LogCommand command, Optional<ReceivedEmail> email) {
    if (command instanceof LogCommand.AddLogEntry add) {
      return add(add, email);
    }
    if (command instanceof LogCommand.PinLogEntry pin) {
      return append(pinning(pin.entry(), pin.pinned()));
    }
    if (command instanceof LogCommand.ChangeToDo change) {
      return append(changing(change));
    }
    return append(List.of(new LogEvent.ToDoClosed(((LogCommand.CloseToDo) command).toDo())));
  }

  private RequestContext.OpenedCase append(List<JournalEvent> events) {
    return new CaseCommandHandler(context).appendAndReload(opened, events);
  }

  /** The earlier pin is removed by name, because its readers may not see the new one. */
  private List<JournalEvent> pinning(long entry, boolean pinned) {
    if (!context.caller().inBusinessUnit()) {
      throw RollbackException.refused(Reason.authority("Only the business unit can pin an entry."));
    }

    Optional<Long> current =
        new CaseLog(opened.journal().entries()).pinned().map(KnownEntry::sequence);
    if (pinned == current.equals(Optional.of(entry))) {
      return List.of();
    }
    List<JournalEvent> events = new ArrayList<>();
    current.ifPresent(earlier -> events.add(new LogEvent.LogEntryPinned(earlier, false)));
    if (pinned) {
      events.add(new LogEvent.LogEntryPinned(entry, true));
    }
    return events;
  }

  private RequestContext.OpenedCase add(
      LogCommand.AddLogEntry command, Optional<ReceivedEmail> email) {
    boolean inUnit = context.caller().inBusinessUnit();
    LogCommand.Readers readers =
        command
            .readers()
            .orElse(inUnit ? LogCommand.Readers.BUSINESS_UNIT : LogCommand.Readers.ONLY_ME);
    RollbackException.refuseIfAny(problemsOfEmail(command, readers, email));

    Map<String, Value> answers = answers(command, email);
    if (readers == LogCommand.Readers.ONLY_ME) {
      addPrivately(command, answers);
      return opened;
    }

    long entry = opened.journal().entries().size() + 1L;
    List<HeldFile> files = email.map(ReceivedEmail::files).orElseGet(List::of);
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        readers == LogCommand.Readers.WHOLE_CASE
            ? new NoteEvent.CaseNoteAdded(answers)
            : new LogEvent.LogEntryAdded(answers));
    for (HeldFile file : files) {
      events.add(
          new LogEvent.LogFileAttached(entry, events.size() == 1, file.stored(), file.answers()));
    }
    if (inUnit) {
      command.toDo().ifPresent(toDo -> events.add(toDoSet(entry, toDo)));
    } else {
      command.toDo().ifPresent(this::addPrivateToDo);
    }
    if (command.pin()) {
      events.addAll(pinning(entry, true));
    }

    RequestContext.OpenedCase after = append(events);
    for (int index = 0; index < files.size(); index++) {
      if (!context
          .repository(FileRepository.class)
          .attach(
              context.partnership(),
              files.get(index).stored().id(),
              opened.row().id(),
              entry + 1 + index)) {
        throw RollbackException.refused(expired());
      }
    }
    return after;
  }

  private static Optional<Reason> problemsOfEmail(
      LogCommand.AddLogEntry command, LogCommand.Readers readers, Optional<ReceivedEmail> email) {
    if (command.upload().isEmpty()) {
      return Optional.empty();
    }
    if (command.kind() != LogCommand.Kind.EMAIL) {
      return Optional.of(Reason.input("kind", "Select Email to add a saved email."));
    }
    if (readers != LogCommand.Readers.BUSINESS_UNIT) {
      return Optional.of(
          Reason.input(
                  READERS,
                  "A saved email is always for the business unit only, because Candour cannot hide protected details in a file.")
              .withRemedy("Select “Business unit only”, or paste its text instead."));
    }
    return email.isEmpty() ? Optional.of(expired()) : Optional.empty();
  }

  private static Reason expired() {
    return Reason.input(ReceivedEmail.FIELD, "The saved email is no longer available.")
        .withRemedy("Choose the file again.");
  }

  private Map<String, Value> answers(
      LogCommand.AddLogEntry command, Optional<ReceivedEmail> email) {
    Map<String, Value> answers =
        new HashMap<>(email.map(ReceivedEmail::answers).orElseGet(Map::of));
    String text = TextInput.strip(command.text().replace("\r\n", "\n"));
    if (!text.isEmpty()) {
      answers.put(LogEvent.TEXT, new Value.Text(text));
    }
    if (email.isEmpty() && command.kind() != LogCommand.Kind.NOTE) {
      answers.put(
          command.kind() == LogCommand.Kind.CALL ? LogEvent.CALL_WITH : LogEvent.EMAIL_WITH,
          new Value.Text(TextInput.strip(command.with())));
      answers.put(LogEvent.DAY, new Value.Moment(new OnDate(command.day().orElse(today()))));
    }
    return answers;
  }

  private LogEvent.ToDoSet toDoSet(long entry, LogCommand.NewToDo toDo) {
    PersonId owner = toDo.owner().orElse(context.person());
    requireAccess(owner);
    return new LogEvent.ToDoSet(
        entry,
        owner,
        toDo.dueOn(),
        Optional.empty(),
        Map.of(LogEvent.ToDoSet.WHAT, new Value.Text(TextInput.strip(toDo.what()))));
  }

  private List<JournalEvent> changing(LogCommand.ChangeToDo change) {
    if (!context.caller().inBusinessUnit()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can change a to-do."));
    }

    CaseLog.ToDo toDo =
        new CaseLog(opened.journal().entries())
            .openToDo(change.toDo())
            .orElseThrow(() -> RollbackException.refused(LogContent.TO_DO_NOT_OPEN));
    PersonId owner = change.owner().orElse(toDo.owner());
    LocalDate dueOn = change.dueOn().orElse(toDo.dueOn());
    if (!owner.equals(toDo.owner())) {
      requireAccess(owner);
    } else if (dueOn.equals(toDo.dueOn())) {
      return List.of();
    }
    return List.of(
        new LogEvent.ToDoSet(toDo.entry(), owner, dueOn, Optional.of(change.toDo()), Map.of()));
  }

  private void requireAccess(PersonId owner) {
    if (!AccessEngine.checkAccess(opened.caseFile(), opened.assessment(), owner).open()) {
      throw RollbackException.refused(LogContent.UNAVAILABLE_OWNER);
    }
  }

  /** A private note is only text, so it begins with who and when. A to-do needs no note. */
  private void addPrivately(LogCommand.AddLogEntry command, Map<String, Value> answers) {
    if (command.pin()) {
      throw RollbackException.refused(
          Reason.input(READERS, "An entry that only you can read cannot be pinned.")
              .withRemedy("Choose other readers, or do not pin it."));
    }

    if (!answers.isEmpty() || command.toDo().isEmpty()) {
      RollbackException.refuseIfAny(new LogContent(answers).problems(today()));
      String text = TextInput.strip(command.text().replace("\r\n", "\n"));
      if (command.kind() != LogCommand.Kind.NOTE) {
        text =
            (command.kind() == LogCommand.Kind.CALL ? "Call with " : "Email with ")
                + TextInput.strip(command.with())
                + " on "
                + LondonTime.format(command.day().orElse(today()))
                + "\n"
                + text;
      }
      savePrivately(text, Optional.empty());
    }
    command.toDo().ifPresent(this::addPrivateToDo);
  }

  private void addPrivateToDo(LogCommand.NewToDo toDo) {
    if (!toDo.owner().orElse(context.person()).equals(context.person())) {
      throw RollbackException.refused(
          Reason.input(LogContent.TO_DO_OWNER, "This to-do is private, so it must be your own."));
    }
    RollbackException.refuseIfAny(LogContent.problemsOfToDo(toDo.what(), toDo.dueOn(), today()));
    savePrivately(TextInput.strip(toDo.what()), Optional.of(toDo.dueOn()));
  }

  private void savePrivately(String text, Optional<LocalDate> due) {
    if (TextInput.length(text) > NoteService.MAX_LENGTH) {
      throw RollbackException.refused(
          Reason.input(
              LogEvent.TEXT,
              "An entry that only you can read must be 10,000 characters or fewer."));
    }
    PrivateNote note = new PrivateNote(Ids.next(context.now()), text, context.now(), due, false);
    if (!NoteService.save(context.request(), opened, note)) {
      throw RollbackException.refused(
          Reason.input(LogEvent.TEXT, "You cannot add any more private entries to this case.")
              .withRemedy("If the case has not been erased, delete one first."));
    }
  }

  private LocalDate today() {
    return LondonTime.dayOf(context.now());
  }
}
