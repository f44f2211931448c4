package org.candour.application.work.log;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.projection.ToDoProjector;
import org.candour.application.common.request.JournalExcerpts;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.notes.ToDoRepository;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.tenancy.PersonId;

/**
 * Lists the to-dos of a member of the business unit, and of any colleague whom they cover. One
 * whose owner has left the unit, cannot open its case or is away with no cover is every member's.
 */
public record OwnToDos(RequestContext request) {
  private static final int MOST_LISTED = 100;

  /** Returns the first to fall due, without reading their text. */
  public List<ToDoRepository.ListedToDo> all() {
    Officers officers = new Officers(request);
    Set<PersonId> atWork =
        officers.colleagues().stream()
            .filter(colleague -> !officers.isAway(colleague))
            .collect(Collectors.toSet());
    return open(atWork).stream()
        .filter(toDo -> isOwn(toDo.row(), toDo.inCase().reference(), officers))
        .toList();
  }

  /** The same for the whole business unit. */
  public List<ToDoRepository.ListedToDo> everyones() {
    return open(Set.of());
  }

  private List<ToDoRepository.ListedToDo> open(Set<PersonId> except) {
    if (!request.caller().inBusinessUnit()) {
      return List.of();
    }
    return request
        .repository(ToDoRepository.class)
        .open(request.partnership(), AccessScope.of(request.accessProfile()), except, MOST_LISTED);
  }

  /** Returns those of a case that the caller has opened, with their text. */
  public Map<ToDoRepository.ListedToDo, String> in(RequestContext.OpenedCase opened) {
    Map<ToDoRepository.ListedToDo, String> found = new LinkedHashMap<>();
    if (request.caller().inBusinessUnit()) {
      Officers officers = new Officers(request);
      for (ToDoRepository.ToDoRow row :
          new ToDoProjector(opened.caseFile(), opened.assessment()).rows()) {
        if (isOwn(row, opened.row().reference(), officers)) {
          found.put(
              new ToDoRepository.ListedToDo(opened.row(), row),
              text(row, opened.journal().entries()));
        }
      }
    }
    return found;
  }

  /**
   * Reads the text of the to-dos that are shown, in one batch, and logs the access to each case.
   */
  public Map<ToDoRepository.ListedToDo, String> texts(List<ToDoRepository.ListedToDo> shown) {
    if (shown.isEmpty()) {
      return Map.of();
    }

    Map<String, Set<Long>> wanted =
        shown.stream()
            .collect(
                Collectors.groupingBy(
                    toDo -> toDo.inCase().id(),
                    Collectors.mapping(toDo -> toDo.row().textSequence(), Collectors.toSet())));
    Map<String, List<JournalEntry>> entries =
        new JournalExcerpts(request.partnership(), request.tx().journals()).read(wanted);
    request.accessLog().logAccesses(request.caller(), ReadKind.CASE, List.copyOf(wanted.keySet()));
    return shown.stream()
        .collect(
            Collectors.toMap(
                toDo -> toDo,
                toDo -> text(toDo.row(), entries.getOrDefault(toDo.inCase().id(), List.of()))));
  }

  private static String text(ToDoRepository.ToDoRow row, List<JournalEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.sequence() == row.textSequence())
        .map(entry -> entry.event().displayTextOf(LogEvent.ToDoSet.WHAT))
        .collect(Collectors.joining());
  }

  private static boolean isOwn(ToDoRepository.ToDoRow row, String reference, Officers officers) {
    return row.owner().map(owner -> officers.isCallers(owner, reference)).orElse(true);
  }
}
