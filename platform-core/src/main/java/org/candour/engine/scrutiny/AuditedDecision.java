package org.candour.engine.scrutiny;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessRules;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.access.OutstandingDeclarations;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.retention.RetentionStatus;

/** The decision that an audit examines in a case, on what follows the referral. */
public record AuditedDecision(ReviewStatus review, StepStatus status) {

  /** Returns a review's first decision, once it has been made and needs no further endorsement. */
  public static Optional<AuditedDecision> of(ReviewStatus review) {
    return ReviewOutcome.mainDecisions(review.type()).stream()
        .flatMap(step -> review.step(step.id()).stream())
        .filter(step -> step.state() == StepStatus.State.MET && step.sequence().isPresent())
        .findFirst()
        .filter(
            made ->
                review.steps().stream()
                    .noneMatch(
                        step -> endorses(step, made) && step.state() == StepStatus.State.OPEN))
        .map(made -> new AuditedDecision(review, made.asMade()));
  }

  /**
   * Returns the decision by which a case enters an audit's population, judged as it was known at an
   * instant. The auditor must have been a full reader of its review.
   */
  public static Optional<AuditedDecision> eligible(
      CaseFile caseFile, SamplingFrame frame, PersonId auditor, Instant at) {
    CaseFile then = knownAt(caseFile, at);
    if (!frame.includes(then, auditor, at)) {
      return Optional.empty();
    }
    Assessment assessment = new CaseAssessor(then, at, at).assess();
    return assessment.reviews().stream()
        .filter(review -> frame.concept().map(review.type().concept()::equals).orElse(true))
        .filter(review -> isReadable(then, assessment, review.review(), auditor))
        .flatMap(review -> of(review).stream())
        .findFirst();
  }

  /** Returns the case as it was known at an instant, without its blind audits. */
  public static CaseFile knownAt(CaseFile caseFile, Instant at) {
    return withoutBlindAudits(
        caseFile.withJournal(
            caseFile.journal().stream()
                .filter(entry -> !entry.metadata().recorded().isAfter(at))
                .toList()));
  }

  /**
   * Returns the decision that the figures count, once it needs no further endorsement. That is the
   * latest, where a review has several.
   */
  public static Optional<AuditedDecision> counted(ReviewStatus review) {
    return ReviewOutcome.of(review)
        .filter(made -> made.awaiting().isEmpty() && made.decision().sequence().isPresent())
        .map(made -> new AuditedDecision(review, made.decision().asMade()));
  }

  /** Returns the case as it would be if no one had closed it to themselves for a blind audit. */
  public static CaseFile withoutBlindAudits(CaseFile caseFile) {
    return caseFile.withJournal(
        caseFile.journal().stream()
            .filter(entry -> !(entry.event() instanceof ScrutinyAuditEvent.BlindAuditBegan))
            .toList());
  }

  /** Whether the case still has content, and the person reads this review of it in full. */
  public static boolean isReadable(
      CaseFile caseFile, Assessment assessment, String review, PersonId person) {
    return assessment.mistake().isEmpty()
        && RetentionStatus.ended(caseFile.journal()).isEmpty()
        && new AccessRules(caseFile, assessment).of(person).open()
        && OutstandingDeclarations.by(person, caseFile, assessment).isEmpty()
        && new CaseVisibilityFilter(caseFile, assessment, person).reads(review);
  }

  private static boolean endorses(StepStatus step, StepStatus decision) {
    return step.step() instanceof Step.Endorsement endorsement
        && endorsement.of().equals(decision.step().id());
  }

  public Step.Decision step() {
    return (Step.Decision) status.step();
  }

  /** Returns the decision with the recommendations before it and the endorsements of it. */
  public List<StepStatus> deliberations() {
    return review.steps().stream()
        .filter(
            step ->
                step.state() == StepStatus.State.MET && !(step.step() instanceof Step.Obligation))
        .filter(step -> !isLater(step.step().id()) || endorses(step, status))
        .toList();
  }

  private boolean isLater(String step) {
    return review.type().precedes(status.step().id(), step);
  }

  /**
   * Selects what the decision makers had before them: the referral, case details, family and
   * returns, with their files. Anything else could repeat the outcome, so it is left out.
   */
  public List<JournalEntry> papers(List<JournalEntry> journal) {
    List<JournalEntry> papers = new ArrayList<>();
    Set<Long> sequences = new HashSet<>();
    long decided = status.sequence().orElseThrow();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof CorrectionEvent.Corrected corrected
          ? sequences.contains(corrected.sequence()) && entry.sequence() < decided
          : entry.sequence() < decided && isPaper(entry.event())) {
        papers.add(entry);
        sequences.add(entry.sequence());
      }
    }
    return papers;
  }

  private boolean isPaper(JournalEvent event) {
    if (event instanceof FurtherReferralEvent further) {
      return further.review().equals(review.review());
    }
    if (event instanceof ReviewEvent.ReviewOpened opened) {
      return opened.review().equals(review.review());
    }
    if (event instanceof ProgressEvent.StepDone done) {
      return done.agency().isPresent()
          && done.review().equals(review.review())
          && !isLater(done.step());
    }
    if (event instanceof FileEvent.FileAttached file) {
      return file.of()
          .filter(key -> key.review().equals(review.review()) && !isLater(key.step()))
          .filter(key -> file.agency().isPresent() || key.step().equals(Paper.REFERRAL))
          .isPresent();
    }
    return event instanceof ReviewEvent.CaseOpened
        || event instanceof ReviewEvent.FactsRecorded
        || event instanceof FamilyEvent;
  }
}
