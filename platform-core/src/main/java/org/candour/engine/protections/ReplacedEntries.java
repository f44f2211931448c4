package org.candour.engine.protections;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the earlier entries whose text a form shows, and an event then saves again. Add any new
 * event here if its form is filled with stored text, or {@link MaskedEdit} cannot put back the
 * words that the form withheld.
 */
final class ReplacedEntries {
  private ReplacedEntries() {}

  /** Returns them in order. There are none if the event only adds to the case. */
  static Stream<KnownEntry> by(JournalEvent event, Journal journal) {
    if (event instanceof CorrectionEvent.Corrected correction) {
      return journal.active().filter(known -> known.sequence() == correction.sequence());
    }
    List<Object> item = itemOf(event);
    // A return is withdrawn when it is reopened, and its answers then fill the form.
    Stream<KnownEntry> entries =
        event instanceof ProgressEvent.StepDone ? journal.known().stream() : journal.active();
    return entries.filter(known -> !item.isEmpty() && item.equals(itemOf(known.event())));
  }

  /** Identifies what an event gives the wording of. It is empty if that is never saved again. */
  private static List<Object> itemOf(JournalEvent event) {
    if (event instanceof FamilyEvent || event instanceof ContactEvent.ContactDetailsRecorded) {
      return List.of("person", WarnedAddresses.memberOf(event));
    } else if (event instanceof ReviewEvent.FactsRecorded) {
      return List.of("details");
    } else if (event instanceof ProgressEvent.StepDone done) {
      return List.of("step", done.review(), done.step(), done.agency());
    } else if (event instanceof DecisionEvent.DecisionMade made) {
      return List.of("decision", made.review(), made.step());
    } else if (event instanceof ContactEvent.ContactPaused) {
      return List.of("pause");
    } else if (event instanceof DelayEvent.DelayStarted delay) {
      return List.of("delay", delay.review(), delay.cause());
    } else if (event instanceof DelayEvent.DelayReviewed delay) {
      return List.of("delay", delay.review(), delay.cause());
    } else if (event instanceof ReportEvent.ReportSectionSaved saved) {
      return List.of("section", saved.review(), saved.section());
    } else if (event instanceof PublicationEvent.ReleasePrepared draft) {
      return List.of("release", draft.review(), draft.step());
    } else if (event instanceof ScrutinyAuditEvent.WorksheetSaved sheet) {
      return List.of("worksheet", sheet.audit());
    } else if (event instanceof ScrutinyAuditEvent.WorksheetFiled sheet) {
      return List.of("worksheet", sheet.audit());
    }
    return itemOfLearning(event);
  }

  private static List<Object> itemOfLearning(JournalEvent event) {
    if (event instanceof ActionPlanEvent.ActionAgreed agreed) {
      return List.of("action", agreed.action());
    } else if (event instanceof ProposalEvent proposed) {
      return List.of("proposal", proposed.proposal());
    } else if (event instanceof ActionPlanEvent.MeasureSet set) {
      return List.of("action", set.action());
    } else if (event instanceof ActionPlanEvent.ImpactCheckBooked booked) {
      return List.of("action", booked.action());
    } else if (event instanceof ActionPlanEvent.RecommendationAnswered answered) {
      return List.of("response", answered.recommendation());
    } else if (event instanceof LearningEvent.FindingRecorded recorded) {
      return List.of("finding", recorded.review(), recorded.finding());
    } else if (event instanceof LearningEvent.LearningMeetingArranged arranged) {
      return List.of("meeting", arranged.review(), arranged.meeting());
    } else if (event instanceof CommentEvent.CommentAnswered answered) {
      return List.of("reply", answered.comment());
    }
    return List.of();
  }
}
