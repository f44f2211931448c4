package org.candour.application.work.log;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.notes.shared.NoteCorrection;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.lists.PrivateNote;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.log.CaseLog;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * One call, email or note, as its reader sees it. An open to-do whose entry was withdrawn is an
 * item of its own.
 *
 * @param entry the entry that added it; empty for a private note
 * @param note the id of a private note; otherwise empty
 * @param with who it was with or, for a saved email, its sender; empty for a note
 * @param text what was typed, which a saved email or a to-do by itself need not have
 * @param promised the date that was promised in a call that chased a task
 * @param corrections the last correction by each person who corrected it, oldest first
 */
public record LogItem(
    Optional<JournalEntry> entry,
    String note,
    LogCommand.Kind kind,
    String with,
    LocalDate day,
    Instant recorded,
    String text,
    Optional<LocalDate> promised,
    LogCommand.Readers readers,
    String author,
    List<NoteCorrection> corrections,
    boolean pinned,
    Optional<Email> email,
    Optional<ToDo> toDo) {
  /**
   * What was read from a saved email.
   *
   * @param original the saved file
   * @param inPapers the ids of the attachments that the case's papers already hold
   */
  public record Email(
      String to,
      String cc,
      Optional<EventTime> sent,
      String subject,
      String text,
      Optional<FileView> original,
      List<FileView> attachments,
      List<String> inPapers) {}

  /**
   * A to-do.
   *
   * @param sequence the entry that set it; empty if it is private
   * @param stranded whether its owner has left the business unit or cannot open the case
   */
  public record ToDo(
      Optional<Long> sequence,
      String what,
      PersonId owner,
      String ownerName,
      boolean stranded,
      LocalDate dueOn,
      boolean done) {}

  /** Returns the pinned entry without its files and to-do, if the reader may see it. */
  public static Optional<LogItem> pinnedIn(CaseView view) {
    return new CaseLog(Journal.of(view.history()))
        .pinned()
        .map(known -> of(Lookup.in(view), known, true, List.of(), Optional.empty()));
  }

  /**
   * What entries need from the rest of their case, which is found once for a whole log.
   *
   * @param papers the hashes of the case's general files
   */
  record Lookup(
      CaseView view,
      Journal journal,
      Map<Long, LocalDate> promises,
      Map<Long, List<NoteCorrection>> corrections,
      Set<String> papers) {
    static Lookup in(CaseView view) {
      Journal journal = Journal.of(view.history());
      return new Lookup(
          view,
          journal,
          new CaseLog(journal).promises(),
          NoteCorrection.byEntry(view),
          FileView.generalHashes(journal));
    }
  }

  static LogItem of(
      Lookup lookup, KnownEntry known, boolean pinned, List<FileView> files, Optional<ToDo> toDo) {
    CaseView view = lookup.view();
    JournalEvent event = known.event();
    boolean saved = event.answers().containsKey(LogEvent.FROM);
    return new LogItem(
        Optional.of(known.entry()),
        "",
        kindOf(event),
        Stream.of(LogEvent.CALL_WITH, LogEvent.EMAIL_WITH, LogEvent.FROM)
            .map(event::displayTextOf)
            .collect(Collectors.joining()),
        moment(event, saved ? LogEvent.SENT : LogEvent.DAY).orElse(known.happened()).day(),
        known.entry().metadata().recorded(),
        event.displayTextOf(LogEvent.TEXT),
        Optional.ofNullable(lookup.promises().get(known.sequence())),
        event instanceof NoteEvent
            ? LogCommand.Readers.WHOLE_CASE
            : LogCommand.Readers.BUSINESS_UNIT,
        PersonNames.nameOf(view.names(), known.entry().metadata().by().person()),
        lookup.corrections().getOrDefault(known.sequence(), List.of()),
        pinned,
        saved ? Optional.of(email(lookup, event, files)) : Optional.empty(),
        toDo);
  }

  /** A private note that has a date is a to-do. */
  static LogItem of(PrivateNote note, Caller caller) {
    return new LogItem(
        Optional.empty(),
        note.id(),
        LogCommand.Kind.NOTE,
        "",
        LondonTime.dayOf(note.at()),
        note.at(),
        note.by().isPresent() ? "" : note.text(),
        Optional.empty(),
        LogCommand.Readers.ONLY_ME,
        caller.name(),
        List.of(),
        false,
        Optional.empty(),
        note.by()
            .map(
                due ->
                    new ToDo(
                        Optional.empty(),
                        note.text(),
                        caller.user().person(),
                        caller.name(),
                        false,
                        due,
                        note.done())));
  }

  private static LogCommand.Kind kindOf(JournalEvent event) {
    if (event.answers().containsKey(LogEvent.CALL_WITH)) {
      return LogCommand.Kind.CALL;
    }
    return event.answers().containsKey(LogEvent.EMAIL_WITH)
            || event.answers().containsKey(LogEvent.FROM)
        ? LogCommand.Kind.EMAIL
        : LogCommand.Kind.NOTE;
  }

  private static Optional<EventTime> moment(JournalEvent event, String key) {
    return Optional.ofNullable(event.answers().get(key)).flatMap(Value::moment);
  }

  private static Email email(Lookup lookup, JournalEvent event, List<FileView> files) {
    Journal journal = lookup.journal();
    Predicate<FileView> isOriginal =
        file ->
            journal
                .find(file.sequence())
                .filter(
                    known ->
                        known.event() instanceof LogEvent.LogFileAttached kept && kept.original())
                .isPresent();
    List<FileView> attachments = files.stream().filter(isOriginal.negate()).toList();
    return new Email(
        event.displayTextOf(LogEvent.TO),
        event.displayTextOf(LogEvent.CC),
        moment(event, LogEvent.SENT),
        event.displayTextOf(LogEvent.SUBJECT),
        event.displayTextOf(LogEvent.BODY),
        files.stream().filter(isOriginal).findFirst(),
        attachments,
        attachments.stream()
            .filter(file -> lookup.papers().contains(file.hash()))
            .map(FileView::id)
            .toList());
  }

  public Optional<Long> sequence() {
    return entry.map(JournalEntry::sequence);
  }

  /** Whether it is only a to-do, because the entry that it was added with has been withdrawn. */
  public boolean isLeftOverToDo() {
    return entry.filter(added -> added.event() instanceof LogEvent.ToDoSet).isPresent();
  }

  public boolean hasOpenToDo() {
    return toDo.filter(task -> !task.done()).isPresent();
  }
}
