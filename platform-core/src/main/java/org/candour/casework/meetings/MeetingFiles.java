package org.candour.casework.meetings;

import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Ids;
import org.candour.journal.Entry;
import org.candour.journal.Happening.MeetingFileAttached;
import org.candour.journal.Subject;

/** Access to a meeting's files, for users who may see {@linkplain MeetingView#files its files}. */
public record MeetingFiles(Request request) {

  /** Returns the meeting if the caller may see its files. */
  public Optional<MeetingView> open(String body, String meeting) {
    return new MeetingViews(request).of(body, meeting, journal(body)).filter(MeetingView::files);
  }

  /** Returns the entries of the body's journal that attach files to the meeting. */
  public List<Entry> entries(String body, String meeting) {
    return journal(body).entries().stream()
        .filter(e -> e.what() instanceof MeetingFileAttached it && it.meeting().equals(meeting))
        .toList();
  }

  private PartnershipData.Journal journal(String body) {
    return request.data().journal(Subject.ofBody(body), Ids.ofBody(body));
  }

  /** Rolls back the command if the file may not be attached to the meeting. */
  public static void judge(Change change, String body, MeetingFileAttached what) {
    MeetingEntries entries = entries(change, body, what.meeting());
    admitted(entries, entries.journal(), what);
  }

  /** Attaches the file and returns the sequence number of the entry. */
  public static long attach(Change change, String body, MeetingFileAttached what) {
    MeetingEntries entries = entries(change, body, what.meeting());
    PartnershipData.Journal journal = entries.journal();
    List<Entry> admitted = admitted(entries, journal, what);
    entries.append(journal, admitted);
    return admitted.get(0).place();
  }

  private static MeetingEntries entries(Change change, String body, String meeting) {
    if (new MeetingFiles(change.request()).open(body, meeting).isEmpty()) {
      throw new Undone(new Outcome.NotFound<>("meeting"));
    }
    return new MeetingEntries(new CaseEntries(change), body);
  }

  private static List<Entry> admitted(
      MeetingEntries entries, PartnershipData.Journal journal, MeetingFileAttached what) {
    return entries.admitted(entries.bodyFile(journal, Optional.of(what.meeting())), journal, what);
  }
}
