package org.candour.engine.text;

import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LeadEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RetentionEvent.HoldLifted;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.time.LondonTime;

/** Dispatches each event in a case's journal to the formatter of its feature. */
final class CaseEventFormatter {
  private CaseEventFormatter() {}

  static EntryText text(JournalEvent event, CaseNames names) {
    if (event instanceof ReviewEvent reviewEvent) {
      return new ReviewEntryFormatter(names).text(reviewEvent);
    }
    if (event instanceof ReturnEvent returnEvent) {
      return new ReturnEntryFormatter(names).text(returnEvent);
    }
    if (event instanceof QuestionEvent question) {
      return new QuestionEntryFormatter(names).text(question);
    }
    if (event instanceof AgencyEvent agencyEvent) {
      return new AgencyEntryFormatter(names).text(agencyEvent);
    }
    if (event instanceof ProgressEvent progressEvent) {
      return new ProgressEntryFormatter(names).text(progressEvent);
    }
    if (event instanceof DecisionEvent decisionEvent) {
      return new DecisionEntryFormatter(names).text(decisionEvent);
    }
    if (event instanceof CorrectionEvent correctionEvent) {
      return new CorrectionEntryFormatter(names).text(correctionEvent);
    }
    if (event instanceof ScrutinyAuditEvent auditEvent) {
      return ScrutinyAuditEntryFormatter.text(auditEvent);
    }
    if (event instanceof ScrutinyEvent scrutinyEvent) {
      return ScrutinyEntryFormatter.text(scrutinyEvent);
    }
    if (event instanceof PublicationEvent publicationEvent) {
      return new PublicationEntryFormatter(names).text(publicationEvent);
    }
    if (event instanceof ReportEvent reportEvent) {
      return new ReportEntryFormatter(names).text(reportEvent);
    }
    if (event instanceof CommentEvent commentEvent) {
      return new CommentEntryFormatter(names).text(commentEvent);
    }
    if (event instanceof CommissionEvent commissionEvent) {
      return new CommissionEntryFormatter(names).text(commissionEvent);
    }
    if (event instanceof LearningEvent learningEvent) {
      return new LearningEntryFormatter(names).text(learningEvent);
    }
    if (event instanceof AuditEvent auditEvent) {
      return new AuditEntryFormatter(names).text(auditEvent);
    }
    if (event instanceof ProtectionEvent protection) {
      return new ProtectionEntryFormatter(names).text(protection);
    }
    if (event instanceof DisclosureEvent) {
      return EntryText.of("Possible personal details confirmed for sharing");
    }
    if (event instanceof CaseLinkEvent.CaseLinked linked) {
      return EntryText.of("Linked to case " + linked.reference(), linked.reason().label() + ".");
    }
    if (event instanceof CaseLinkEvent.CaseUnlinked unlinked) {
      return EntryText.of("Unlinked from case " + unlinked.reference());
    }
    if (event instanceof FurtherReferralEvent further) {
      return FurtherReferralFormatter.text(further);
    }
    if (event instanceof ProceedingsEvent) {
      return EntryText.of("Parallel proceedings updated");
    }
    if (event instanceof DelayEvent delay) {
      return DelayEntryFormatter.text(delay);
    }
    if (event instanceof LeadEvent.LeadOfficerSet set) {
      return EntryText.of(
          set.lead()
              .map(lead -> names.people().apply(lead) + " became the lead officer")
              .orElse("Lead officer removed"));
    }
    if (event instanceof TargetEvent.TargetSet target) {
      String step = names.step(target.review(), target.step());
      return target
          .on()
          .map(day -> EntryText.of("Target set: " + step, LondonTime.format(day) + "."))
          .orElse(EntryText.of("Target removed: " + step));
    }
    if (event instanceof LogEvent logEvent) {
      return new LogEntryFormatter(names).text(logEvent);
    }
    if (event instanceof NoteEvent) {
      return EntryText.of("Case note added");
    }
    if (event instanceof AccessEvent accessEvent) {
      return new AccessEntryFormatter(names).text(accessEvent);
    }
    if (event instanceof ProposalEvent proposalEvent) {
      return new ActionEntryFormatter(names).text(proposalEvent);
    }
    if (event instanceof ActionPlanEvent actionPlanEvent) {
      return new ActionEntryFormatter(names).text(actionPlanEvent);
    }
    if (event instanceof FileEvent fileEvent) {
      return new FileEntryFormatter(names).text(fileEvent);
    }
    if (event instanceof HoldPlaced) {
      return EntryText.of("Legal hold placed", "Nothing in this record can be erased.");
    }
    if (event instanceof HoldLifted) {
      return EntryText.of("Legal hold lifted");
    }
    if (event instanceof RetentionEnded) {
      return EntryText.of("Erased at the end of the retention period");
    }
    if (event instanceof ErasureEvent erasureEvent) {
      return new ErasureEntryFormatter(names).text(erasureEvent);
    }
    if (event instanceof CaseMigrated version) {
      return EntryText.of(
          "Moved to version " + version.version() + " of the policy",
          "Earlier entries still follow the previous version.");
    }
    return EntryText.GENERIC;
  }
}
