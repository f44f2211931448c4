package org.candour.web.cases;

import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.engine.text.CorrectedEntry;
import org.candour.web.common.Urls;

/** Determines who may correct a journal entry, and the URL for doing so. */
public record CorrectableEntry(CaseView view, JournalEntry entry) {
  /** The event types that have no correctable content. */
  private static final Set<Class<?>> NOTHING_TO_CORRECT =
      Set.of(
          Corrected.class,
          ReportEvent.ReportSectionSaved.class,
          ReportEvent.ReportSubmitted.class,
          ReportEvent.ReportRedirected.class,
          ReportEvent.ReportSignedOff.class,
          ReportEvent.ReportReturned.class,
          ReportEvent.ReportSectionRequested.class,
          ReportEvent.ReportFiguresFrozen.class,
          PublicationEvent.ReleasePrepared.class,
          PublicationEvent.ReleaseSubmitted.class,
          PublicationEvent.ReleaseConfirmed.class,
          PublicationEvent.ReleaseReturned.class,
          PublicationEvent.ReleasePublished.class,
          PublicationEvent.ReleaseWithdrawn.class,
          PublicationEvent.ReleaseKept.class,
          ErasureEvent.ValuesErased.class,
          RetentionEvent.HoldPlaced.class,
          RetentionEvent.HoldLifted.class,
          RetentionEvent.RetentionEnded.class,
          CaseMigrationEvent.GoesByVersion.class,
          DecisionEvent.AttendanceCorrected.class,
          ReviewEvent.CaseOpened.class);

  /** Returns the entry with its corrections applied. */
  public CorrectedEntry corrected() {
    return new CorrectedEntry(entry, view.history());
  }

  /** Whether the entry can be corrected, and the reader has the right to do so. */
  public boolean mayBeCorrected() {
    return isCorrectableKind() && !corrected().withdrawn() && view.canCorrect(entry);
  }

  private boolean isCorrectableKind() {
    return !NOTHING_TO_CORRECT.contains(entry.event().getClass())
        && !(entry.event() instanceof CaseLinkEvent)
        && !(entry.event() instanceof FamilyEvent)
        && !(entry.event() instanceof ScrutinyAuditEvent)
        && !(entry.event() instanceof AuditEvent)
        && !(entry.event() instanceof LearningEvent learning && !learning.canBeWithdrawn())
        && !(entry.event() instanceof ContactEvent.ContactDetailsRecorded)
        && !(entry.event() instanceof ContactEvent.FamilyContactNamed)
        && !(entry.event() instanceof CommissionEvent.ReviewerAppointed)
        && !(entry.event() instanceof CommissionEvent.ReviewerRemoved);
  }

  /** Whether the entry's answers may be changed. Otherwise it is withdrawn and recorded again. */
  public boolean mayChangeAnswers() {
    return mayChangeTime()
        && !(entry.event() instanceof CommissionEvent)
        && entry.event().attachedFile().isEmpty();
  }

  public boolean mayChangeTime() {
    return !(entry.event() instanceof ContactEvent || entry.event() instanceof LearningEvent);
  }

  /** Whether the entry may be withdrawn. The opening of a review may not. */
  public boolean mayBeWithdrawn() {
    return !(entry.event() instanceof ReviewEvent.ReviewOpened);
  }

  /** Returns the URL of the correction form. */
  String href() {
    return CaseHeader.url(view.caller(), view.reference())
        + Urls.of("history", Long.toString(entry.sequence()), "correct");
  }
}
