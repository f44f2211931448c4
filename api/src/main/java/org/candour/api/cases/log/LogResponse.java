package org.candour.api.cases.log;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.cases.files.AttachmentResponse;
import org.candour.api.common.json.PagedResponse;
import org.candour.application.cases.notes.shared.NoteCorrection;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.application.work.log.LogItem;
import org.candour.application.work.log.LogView;
import org.candour.domain.time.EventTime;

/** One page of a case's log, newest first. */
public record LogResponse(
    List<EntryResponse> entries, Optional<EntryResponse> pinned, int page, int pages, long total)
    implements PagedResponse {
  /**
   * A call, email or note.
   *
   * @param place the sequence number of its entry; absent for a private note
   * @param note the id of a private note
   */
  public record EntryResponse(
      Optional<Long> place,
      Optional<String> note,
      LogCommand.Kind kind,
      Optional<String> with,
      LocalDate on,
      Instant recorded,
      String text,
      Optional<LocalDate> promised,
      LogCommand.Readers readers,
      String author,
      Optional<List<CorrectionResponse>> corrections,
      Optional<EmailResponse> email,
      Optional<ToDoResponse> toDo) {
    static EntryResponse of(LogItem item) {
      return new EntryResponse(
          item.sequence(),
          Optional.of(item.note()).filter(id -> !id.isEmpty()),
          item.kind(),
          Optional.of(item.with()).filter(with -> !with.isEmpty()),
          item.day(),
          item.recorded(),
          item.text(),
          item.promised(),
          item.readers(),
          item.author(),
          CorrectionResponse.of(item.corrections()),
          item.email().map(EmailResponse::of),
          item.toDo().map(ToDoResponse::of));
    }
  }

  /** Who corrected an entry, by name, and when. */
  public record CorrectionResponse(String by, Instant at) {
    /** The list is absent if no one has corrected the entry. */
    public static Optional<List<CorrectionResponse>> of(List<NoteCorrection> corrections) {
      return Optional.of(
              corrections.stream()
                  .map(made -> new CorrectionResponse(made.by(), made.at()))
                  .toList())
          .filter(made -> !made.isEmpty());
    }
  }

  /** What was read from a saved email. */
  public record EmailResponse(
      String to,
      String cc,
      Optional<Instant> sent,
      String subject,
      String text,
      Optional<AttachmentResponse> original,
      List<AttachmentResponse> attachments,
      List<String> inPapers) {
    static EmailResponse of(LogItem.Email email) {
      return new EmailResponse(
          email.to(),
          email.cc(),
          email.sent().map(EventTime::start),
          email.subject(),
          email.text(),
          email.original().map(AttachmentResponse::of),
          email.attachments().stream().map(AttachmentResponse::of).toList(),
          email.inPapers());
    }
  }

  /** A to-do, which has no place if it is private. */
  public record ToDoResponse(
      Optional<Long> place,
      String what,
      String person,
      String name,
      boolean forAnyone,
      LocalDate due,
      boolean done) {
    static ToDoResponse of(LogItem.ToDo toDo) {
      return new ToDoResponse(
          toDo.sequence(),
          toDo.what(),
          toDo.owner().value(),
          toDo.ownerName(),
          toDo.stranded(),
          toDo.dueOn(),
          toDo.done());
    }
  }

  static LogResponse of(LogView log, int number) {
    ListRows.Page<LogItem> page = ListRows.Page.of(log.items(), number, LogView.PAGE_SIZE);
    return new LogResponse(
        page.rows().stream().map(EntryResponse::of).toList(),
        log.items().stream().filter(LogItem::pinned).findFirst().map(EntryResponse::of),
        page.number(),
        page.pages(),
        page.total());
  }
}
