package org.candour.application.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.command.Outcome;
import org.candour.application.request.CommandContext;
import org.candour.application.request.PartnershipData;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.Ids;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MeetingEvent.MeetingFileAttached;

/** Access to a meeting's files, for users who may see {@linkplain MeetingView#files its files}. */
public record MeetingFiles(RequestContext request) {

  /** Returns the meeting if the caller may see its files. */
  public Optional<MeetingView> open(String body, String meeting) {
    return new MeetingViewBuilder(request)
        .of(body, meeting, journal(body))
        .filter(MeetingView::files);
  }

  /** Returns the entries of the body's journal that attach files to the meeting. */
  public List<JournalEntry> entries(String body, String meeting) {
    return journal(body).entries().stream()
        .filter(
            e ->
                e.what() instanceof MeetingFileAttached meetingFileAttached
                    && meetingFileAttached.meeting().equals(meeting))
        .toList();
  }

  private PartnershipData.Journal journal(String body) {
    return request.data().journal(JournalSubject.ofBody(body), Ids.ofBody(body));
  }

  /** Rolls back the command if the file may not be attached to the meeting. */
  public static void validate(CommandContext change, String body, MeetingFileAttached what) {
    MeetingCommandHandler entries = entries(change, body, what.meeting());
    accept(entries, entries.journal(), what);
  }

  /** Attaches the file and returns the sequence number of the entry. */
  public static long attach(CommandContext change, String body, MeetingFileAttached what) {
    MeetingCommandHandler entries = entries(change, body, what.meeting());
    PartnershipData.Journal journal = entries.journal();
    List<JournalEntry> admitted = accept(entries, journal, what);
    entries.append(journal, admitted);
    return admitted.get(0).place();
  }

  private static MeetingCommandHandler entries(CommandContext change, String body, String meeting) {
    if (new MeetingFiles(change.request()).open(body, meeting).isEmpty()) {
      throw new RollbackException(new Outcome.NotFound<>("meeting"));
    }
    return new MeetingCommandHandler(new CaseCommandHandler(change), body);
  }

  private static List<JournalEntry> accept(
      MeetingCommandHandler entries, PartnershipData.Journal journal, MeetingFileAttached what) {
    return entries.accept(entries.bodyFile(journal, Optional.of(what.meeting())), journal, what);
  }
}
