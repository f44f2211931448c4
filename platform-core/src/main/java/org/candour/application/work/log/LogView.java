package org.candour.application.work.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.log.CaseLog;
import org.candour.engine.tasks.Chase;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A case's log, as one person sees it.
 *
 * @param items the calls, emails and notes, newest first
 * @param familyContacts the records of contact with relatives, if the reader handles that contact
 * @param colleagues who can be given a to-do; empty outside the business unit
 */
public record LogView(
    CaseView view,
    List<LogItem> items,
    boolean handlesContacts,
    List<KnownEntry> familyContacts,
    List<PersonId> colleagues) {
  /** The number of entries on a page. */
  public static final int PAGE_SIZE = 20;

  static LogView read(RequestContext request, RequestContext.OpenedCase opened) {
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    if (!view.toDeclare().isEmpty()) {
      return new LogView(view, List.of(), false, List.of(), List.of());
    }

    List<PersonId> colleagues = colleagues(request, opened);
    List<LogItem> items = new ArrayList<>(recorded(request, view, colleagues));
    NoteService.list(request, opened)
        .orElseGet(List::of)
        .forEach(note -> items.add(LogItem.of(note, request.caller())));
    items.sort(
        Comparator.comparing(LogItem::day)
            .thenComparing(LogItem::recorded)
            .thenComparing(item -> item.sequence().orElse(0L))
            .reversed());
    boolean handlesContacts =
        view.assessment().matter().isEmpty()
            && AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person())
                .handlesContacts();
    return new LogView(
        view,
        items,
        handlesContacts,
        handlesContacts ? familyContacts(view) : List.of(),
        colleagues);
  }

  private static List<PersonId> colleagues(
      RequestContext request, RequestContext.OpenedCase opened) {
    if (!request.caller().inBusinessUnit()) {
      return List.of();
    }
    return request.data().authorityAt(request.now()).businessUnitMembers().stream()
        .filter(
            person ->
                AccessEngine.checkAccess(opened.caseFile(), opened.assessment(), person).open())
        .toList();
  }

  private static List<LogItem> recorded(
      RequestContext request, CaseView view, List<PersonId> colleagues) {
    Journal journal = Journal.of(view.history());
    CaseLog log = new CaseLog(journal);
    long pinned = log.pinned().map(KnownEntry::sequence).orElse(0L);
    Map<Long, LogItem.ToDo> toDos = new HashMap<>();
    List<KnownEntry> shown = new ArrayList<>(log.entries());
    for (CaseLog.ToDo toDo : log.toDos()) {
      boolean alone = log.entry(toDo.entry()).isEmpty();
      if (alone && !toDo.done()) {
        shown.add(toDo.set());
      }
      toDos.put(
          alone ? toDo.set().sequence() : toDo.entry(),
          new LogItem.ToDo(
              Optional.of(toDo.set().sequence()),
              toDo.what(),
              toDo.owner(),
              request.data().nameOf(toDo.owner()),
              !colleagues.contains(toDo.owner()),
              toDo.dueOn(),
              toDo.done()));
    }

    Map<Long, List<FileView>> files =
        FileView.inLog(request, view.id(), journal).stream()
            .sorted(Comparator.comparingLong(FileView::sequence))
            .collect(
                Collectors.groupingBy(
                    file ->
                        ((LogEvent.LogFileAttached)
                                journal.find(file.sequence()).orElseThrow().event())
                            .entry()));
    LogItem.Lookup lookup = LogItem.Lookup.in(view);
    return shown.stream()
        .map(
            known ->
                LogItem.of(
                    lookup,
                    known,
                    known.sequence() == pinned,
                    files.getOrDefault(known.sequence(), List.of()),
                    Optional.ofNullable(toDos.get(known.sequence()))))
        .toList();
  }

  private static List<KnownEntry> familyContacts(CaseView view) {
    return Journal.of(view.history())
        .active()
        .filter(
            known ->
                known.event() instanceof ContactEvent.ContactMade
                    || known.event() instanceof ContactEvent.ContactNoted)
        .filter(
            known ->
                ((ContactEvent) known.event()).about().filter(Contacts::isPractitioner).isEmpty())
        .toList();
  }

  /** Returns the reminders that people have sent, if the reader is in the business unit. */
  public List<KnownEntry> reminders() {
    return view.caller().inBusinessUnit() && view.toDeclare().isEmpty()
        ? Journal.of(view.history())
            .active()
            .filter(known -> Chase.isReminder(known.event()))
            .toList()
        : List.of();
  }

  /** Returns the readers that a user can choose for an entry, with the default first. */
  public static List<LogCommand.Readers> readersFor(CaseView view) {
    if (view.caller().closed() || view.erased().isPresent() || !view.toDeclare().isEmpty()) {
      return List.of();
    }
    if (!SharedNote.canAdd(view)) {
      return List.of(LogCommand.Readers.ONLY_ME);
    }
    return view.caller().inBusinessUnit()
        ? List.of(LogCommand.Readers.values())
        : List.of(LogCommand.Readers.ONLY_ME, LogCommand.Readers.WHOLE_CASE);
  }

  /** Whether the reader may pin entries, keep saved emails, and set, change and close to-dos. */
  public boolean canManage() {
    return readersFor(view).contains(LogCommand.Readers.BUSINESS_UNIT);
  }

  public Optional<LogItem> item(long sequence) {
    return items.stream().filter(item -> item.sequence().equals(Optional.of(sequence))).findFirst();
  }

  /** Finds the unit's to-do that an entry set, unless it is done. */
  public Optional<LogItem.ToDo> openToDo(long sequence) {
    return items.stream()
        .flatMap(item -> item.toDo().stream())
        .filter(toDo -> !toDo.done() && toDo.sequence().equals(Optional.of(sequence)))
        .findFirst();
  }

  /** Finds a saved email or one of its attachments. */
  public Optional<FileView> file(String id) {
    return items.stream()
        .flatMap(item -> item.email().stream())
        .flatMap(email -> Stream.concat(email.original().stream(), email.attachments().stream()))
        .filter(file -> file.id().equals(id))
        .findFirst();
  }

  /** Finds an attachment of a saved email. */
  public Optional<FileView> attachment(String id) {
    return items.stream()
        .flatMap(item -> item.email().stream())
        .flatMap(email -> email.attachments().stream())
        .filter(file -> file.id().equals(id))
        .findFirst();
  }
}
