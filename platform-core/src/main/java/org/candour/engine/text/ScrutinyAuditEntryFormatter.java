package org.candour.engine.text;

import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.time.LondonTime;

/** Describes the entries of a scrutineer's audit and diary. */
final class ScrutinyAuditEntryFormatter {

  private ScrutinyAuditEntryFormatter() {}

  static EntryText text(ScrutinyAuditEvent event) {
    if (event instanceof ScrutinyAuditEvent.ScrutinySampleTaken sample) {
      return EntryText.of(sample.blind() ? "Sample chosen for a blind audit" : "Sample chosen");
    } else if (event instanceof ScrutinyAuditEvent.JointAuditJoined) {
      return EntryText.of("Audit became part of a joint audit");
    } else if (event instanceof ScrutinyAuditEvent.BlindAuditBegan began) {
      return EntryText.of("Blind audit began (" + began.audit() + ")");
    } else if (event instanceof ScrutinyAuditEvent.OwnDecisionRecorded own) {
      return EntryText.of("Blind audit ended (" + own.audit() + ")");
    } else if (event instanceof ScrutinyAuditEvent.WorksheetSaved saved) {
      return EntryText.of("Audit worksheet saved (" + saved.audit() + ")");
    } else if (event instanceof ScrutinyAuditEvent.WorksheetFiled filed) {
      return EntryText.of("Audit worksheet filed (" + filed.audit() + ")");
    } else if (event instanceof ScrutinyAuditEvent.ScrutinyReportDrafted) {
      return EntryText.of("Draft report saved");
    } else if (event instanceof ScrutinyAuditEvent.ScrutinyReportSubmitted) {
      return EntryText.of("Scrutineer’s report submitted");
    } else if (event instanceof ScrutinyAuditEvent.DiaryEntryAdded added) {
      return EntryText.of("Diary entry added for " + LondonTime.format(added.on()));
    }
    return EntryText.of("Diary entry removed");
  }
}
