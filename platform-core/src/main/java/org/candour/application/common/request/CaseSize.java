package org.candour.application.common.request;

import java.util.List;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.proof.ByteString;

/** Estimates the heap that a cached case uses, without the reference data that cases share. */
record CaseSize(long journalBytes) {
  /** A parsed journal entry, without its personal values. */
  static final long ENTRY = 1_200;

  private static final long VALUE = 400;

  /** A value is held both as stored and parsed, and a table has several objects for each cell. */
  private static final long PER_STORED_BYTE = 5;

  /** A step's status or a deadline, with the offers and reasons that are worded on first use. */
  private static final long STEP = 800;

  private static final long TYPICAL_STEPS = 100;
  private static final long READER_RESULT = 2_000;
  private static final long ACTION = 400;

  static CaseSize of(List<JournalEntry> entries, List<StoredValue> values) {
    long bytes = ENTRY * entries.size();
    for (StoredValue value : values) {
      bytes += VALUE + PER_STORED_BYTE * value.content().map(ByteString::length).orElse(0);
    }
    return new CaseSize(bytes);
  }

  /** Reserves room for the assessment that is about to be made. */
  long beforeAssessment() {
    return journalBytes + STEP * TYPICAL_STEPS;
  }

  long with(Assessment assessment, int readerResults) {
    long bytes = journalBytes;
    for (ReviewStatus review : assessment.all()) {
      for (StepStatus step : review.steps()) {
        bytes += STEP * (1 + step.due().size());
      }
    }
    return bytes + readerResults * (READER_RESULT + ACTION * assessment.plan().actions().size());
  }
}
