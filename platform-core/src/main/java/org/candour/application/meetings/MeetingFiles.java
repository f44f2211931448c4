package org.candour.application.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.MeetingEvent.MeetingFileAttached;

/** Access to a meeting's files, for users who may see {@linkplain MeetingView#files its files}. */
public record MeetingFiles(RequestContext request) {

  /** Returns the meeting if the caller may see its files. */
  public Optional<MeetingView> open(String body, String meeting) {
    return new MeetingViewBuilder(request)
        .of(body, meeting, journal(body))
        .filter(view -> view.permissions().canSeeFiles());
  }

  /** Returns the entries of the body's journal that attach files to the meeting. */
  public List<JournalEntry> entries(String body, String meeting) {
    return journal(body).entries().stream()
        .filter(
            e ->
                e.event() instanceof MeetingFileAttached meetingFileAttached
                    && meetingFileAttached.meeting().equals(meeting))
        .toList();
  }

  private PartnershipData.StoredJournal journal(String body) {
    return request.data().bodyJournal(body);
  }

  /** Rolls back the command if the file may not be attached to the meeting. */
  public static void validate(CommandContext context, String body, MeetingFileAttached event) {
    MeetingCommandHandler handler = entries(context, body, event.meeting());
    accept(handler, handler.journal(), event);
  }

  /** Attaches the file and returns the sequence number of the entry. */
  public static long attach(CommandContext context, String body, MeetingFileAttached event) {
    MeetingCommandHandler handler = entries(context, body, event.meeting());
    PartnershipData.StoredJournal journal = handler.journal();
    List<JournalEntry> accepted = accept(handler, journal, event);
    handler.append(journal, accepted);
    return accepted.get(0).sequence();
  }

  private static MeetingCommandHandler entries(
      CommandContext context, String body, String meeting) {
    if (new MeetingFiles(context.request()).open(body, meeting).isEmpty()) {
      throw RollbackException.notFound("meeting");
    }
    return new MeetingCommandHandler(new CaseCommandHandler(context), body);
  }

  private static List<JournalEntry> accept(
      MeetingCommandHandler handler,
      PartnershipData.StoredJournal journal,
      MeetingFileAttached event) {
    return handler.accept(handler.bodyFile(journal, Optional.of(event.meeting())), journal, event);
  }
}
