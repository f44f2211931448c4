package org.candour.casework.erasure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Outcome;
import org.candour.casework.journal.DraftRedaction;
import org.candour.casework.journal.JournalFormat;
import org.candour.casework.journal.Redactor;
import org.candour.casework.meetings.BodyJournal;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.Change;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Ids;
import org.candour.casework.store.returns.HalfAnswerRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.retention.MeetingRecords;
import org.candour.engine.retention.RetentionStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.Subject;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;

/**
 * Erases chosen items in one transaction. Every erasure is a journal entry with its reason, even if
 * only drafts are erased, so the engine's rules on authority and holds apply to all of them.
 */
record ItemEraser(Change change, ErasureScope scope) {
  private static final Octets MARKER = Octets.utf8(Redactor.MARKER);

  void erase(List<Inventory.Target> targets, String reason) {
    Map<Subject, List<Erasure>> byJournal = new TreeMap<>();
    int drafts = 0;
    for (Inventory.Target target : targets) {
      if (target instanceof Inventory.Values values) {
        byJournal
            .computeIfAbsent(values.journal(), journal -> new ArrayList<>())
            .addAll(values.values());
      } else {
        eraseDraft(target);
        drafts++;
      }
    }
    Map<String, Value> answers = new HashMap<>();
    answers.put(Happening.OfRecord.REASON, new Value.Text(reason));
    if (drafts > 0) {
      answers.put(ValuesErased.DRAFTS, new Value.Whole(drafts));
    }
    List<Erasure> all = byJournal.values().stream().flatMap(List::stream).toList();
    if (scope instanceof ErasureScope.Case record) {
      CaseEntries cases = new CaseEntries(change);
      Request.Opened opened = cases.find(record.reference());
      cases.erase(opened.row(), opened.journal(), List.of(new ValuesErased(all, answers)));
    } else if (scope instanceof ErasureScope.Meeting meeting) {
      new BodyJournal(change, meeting.body()).eraseValues(new ValuesErased(all, answers));
    } else {
      byJournal.forEach(
          (journal, values) -> eraseOutsideMeetings(journal, new ValuesErased(values, answers)));
    }
  }

  private void eraseOutsideMeetings(Subject journal, ValuesErased erasure) {
    if (journal.kind() == Subject.Kind.BODY) {
      new BodyJournal(change, journal.id()).eraseValues(erasure);
    } else {
      PartnershipJournal people = PartnershipJournal.of(change.request());
      people.erase(
          people.journal(), change.proposal(List.of(erasure)), change.caller().framework());
      change.data().forgetNames();
    }
  }

  /** Leaves the marker behind, so the author learns why the text has gone. */
  private void eraseDraft(Inventory.Target target) {
    PartnershipId p = change.partnership();
    if (target instanceof Inventory.DraftReturn draft) {
      change.tx().halfReturns().remove(p, draft.draft());
      Octets notice = Octets.of(JournalFormat.writeValue(new Value.Text(Redactor.MARKER)));
      draft
          .noticeField()
          .ifPresent(
              field ->
                  change
                      .tx()
                      .halfReturns()
                      .put(
                          p,
                          draft.draft(),
                          new HalfAnswerRow(field, 1, change.person(), change.now(), notice)));
    } else if (target instanceof Inventory.PrivateNotes notes) {
      notes.notes().forEach(note -> change.tx().ownNotes().put(p, note.withContent(MARKER)));
    } else if (target instanceof Inventory.DraftMinutes minutes) {
      refuseIfOnHold(minutes);
      DraftRedaction.requireWritten(change.tx().minutes().put(p, minutes.row().revised(MARKER)));
    }
  }

  /** The engine cannot see drafts, so it cannot tell which meeting or case they belong to. */
  private void refuseIfOnHold(Inventory.DraftMinutes minutes) {
    String body = minutes.row().body();
    List<Entry> journal = change.data().journal(Subject.ofBody(body), Ids.ofBody(body)).entries();
    boolean meetingHeld =
        RetentionStanding.hold(
                MeetingRecords.in(journal).getOrDefault(minutes.row().meeting(), List.of()))
            .isPresent();
    boolean caseHeld =
        minutes
            .caseId()
            .flatMap(id -> Engine.held(change.data().caseFile(id, change.now()).caseFile()))
            .isPresent();
    if (meetingHeld || caseHeld) {
      Reason held =
          Reason.integrity(
                  "record",
                  "The "
                      + (meetingHeld ? "meeting" : "case")
                      + " is on hold, so its draft minutes cannot be erased.")
              .toMend("Lift the hold first, if it is no longer needed.");
      throw new Undone(new Outcome.Refused<>(List.of(held)));
    }
  }
}
