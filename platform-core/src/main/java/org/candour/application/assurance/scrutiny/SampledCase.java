package org.candour.application.assurance.scrutiny;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessRules;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.ChallengeRespondents;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.challenges.Decider;
import org.candour.engine.scrutiny.AuditedDecision;

/**
 * A sampled case that its auditor could read, were they not auditing it blind. Nothing in it may be
 * shown unfiltered while {@link #isBlind()}.
 */
record SampledCase(
    RequestContext request,
    String audit,
    CaseRow row,
    LoadedCase loaded,
    AuditedDecision decision) {

  /**
   * Returns empty if the case has to be left out.
   *
   * @param counted whether it was drawn from a figure, so that the counted decision is audited
   */
  static Optional<SampledCase> load(
      RequestContext request, String audit, String reference, String review, boolean counted) {
    Optional<CaseRow> row = request.data().caseOf(reference);
    if (row.isEmpty()) {
      return Optional.empty();
    }
    LoadedCase loaded = request.load(row.get());
    return loaded
        .assessment()
        .review(review)
        .filter(found -> isReadable(loaded, review, request))
        .flatMap(found -> asAudited(loaded, audit, review))
        .flatMap(counted ? AuditedDecision::counted : AuditedDecision::of)
        .map(decision -> new SampledCase(request, audit, row.get(), loaded, decision));
  }

  /**
   * Returns the review as it stood when the audit's worksheet was filed, so that a later decision
   * never takes the place of the audited one. Until then, returns it as it is now.
   */
  private static Optional<ReviewStatus> asAudited(LoadedCase loaded, String audit, String review) {
    List<JournalEntry> entries = loaded.journal().entries();
    for (int index = 0; index < entries.size(); index++) {
      JournalEntry entry = entries.get(index);
      if (entry.event() instanceof ScrutinyAuditEvent.WorksheetFiled filed
          && filed.audit().equals(audit)) {
        Instant at = entry.metadata().recorded();
        return Engine.assess(loaded.caseFile().withJournal(entries.subList(0, index)), at, at)
            .review(review);
      }
    }
    return loaded.assessment().review(review);
  }

  private static boolean isReadable(LoadedCase loaded, String review, RequestContext request) {
    return AuditedDecision.isReadable(
        AuditedDecision.withoutBlindAudits(loaded.caseFile()),
        loaded.assessment(),
        review,
        request.person());
  }

  boolean isBlind() {
    return AccessEngine.access(loaded.caseFile()).blind().containsKey(request.person());
  }

  /** Whether the auditor has submitted an audit of it, and so knows its outcome. */
  boolean wasAuditedBefore() {
    return loaded.journal().entries().stream()
        .anyMatch(
            entry ->
                entry.event() instanceof ScrutinyAuditEvent.WorksheetFiled
                    && entry.metadata().by().person().equals(request.person()));
  }

  /** Returns the auditor's latest worksheet. */
  Map<String, Value> answers() {
    return latest(
        event ->
            event instanceof ScrutinyAuditEvent.WorksheetSaved saved
                && saved.audit().equals(audit));
  }

  /** Returns the decision that the auditor recorded while blind, with its reasons. */
  Map<String, Value> ownDecision() {
    return latest(
        event ->
            event instanceof ScrutinyAuditEvent.OwnDecisionRecorded own
                && own.audit().equals(audit));
  }

  Optional<String> ownOption() {
    return Optional.ofNullable(ownDecision().get(ScrutinyAuditEvent.OWN_OPTION))
        .map(Value::displayText);
  }

  private Map<String, Value> latest(Predicate<JournalEvent> wanted) {
    Map<String, Value> answers = new HashMap<>();
    for (JournalEntry entry : loaded.journal().entries()) {
      if (wanted.test(entry.event()) && entry.metadata().by().person().equals(request.person())) {
        answers.clear();
        entry.event().answers().forEach((id, value) -> answers.put(id, value.open()));
      }
    }
    answers.values().removeIf(Value.Erased.class::isInstance);
    return answers;
  }

  ScrutinyAuditView.CaseState state(ReviewType type) {
    Map<String, Value> answers = answers();
    if (isBlind()) {
      return ScrutinyAuditView.CaseState.BLIND;
    }
    if (answers.isEmpty()) {
      return ScrutinyAuditView.CaseState.NOT_STARTED;
    }
    return ScrutinyRules.worksheet(type).stream()
            .allMatch(question -> question.rule().isEmpty() || question.isAnswered(answers))
        ? ScrutinyAuditView.CaseState.COMPLETED
        : ScrutinyAuditView.CaseState.IN_PROGRESS;
  }

  /**
   * Whether the auditor wrote in the review, attended a decision, or had a response recorded for
   * them.
   */
  boolean tookPart() {
    return loaded.journal().entries().stream()
        .filter(entry -> !isOfAudit(entry.event()))
        .anyMatch(
            entry ->
                entry.metadata().by().person().equals(request.person())
                    || wasRecordedForAuditor(entry)
                    || entry.event().basedOnSitting().stream()
                        .flatMap(sitting -> sitting.present().stream())
                        .anyMatch(attendee -> attendee.person().equals(request.person())));
  }

  /** Auditing a case, and disagreeing with its decision afterwards, is no part of its review. */
  private static boolean isOfAudit(JournalEvent event) {
    return event instanceof ScrutinyAuditEvent
        || (event instanceof ScrutinyEvent.DecisionChallenged challenged
            && challenged.audit().isPresent());
  }

  /** A response recorded on a role's behalf belongs to its holder on that day. */
  private boolean wasRecordedForAuditor(JournalEntry entry) {
    if (entry.event() instanceof DecisionEvent.DecisionMade made
        && made.agreedBy().stream().anyMatch(each -> each.person().equals(request.person()))) {
      return true;
    }
    if (!entry.effective()
        || ReviewJournalIndex.outcomeOf(entry.event()).isEmpty()
        || entry.event().basedOnSitting().isPresent()) {
      return false;
    }
    Owner.ResolutionContext seats =
        request
            .framework()
            .seats(request.data().appointments().at(request.now()), loaded.assessment().facts());
    LocalDate day = entry.metadata().happened().day();
    return ReviewStepKey.from(entry.event())
        .flatMap(key -> loaded.assessment().stepDefinition(key.review(), key.step()))
        .map(Step::owner)
        .filter(
            owner ->
                owner.isHeldBy(request.person(), day, seats)
                    && !owner.isHeldBy(entry.metadata().by().person(), day, seats))
        .isPresent();
  }

  /** Returns the challenge that submitting the report raises, if the worksheet disagrees. */
  Optional<ScrutinyEvent.DecisionChallenged> challenge() {
    Map<String, Value> worksheet = answers();
    if (!ScrutinyRules.disagrees(worksheet)) {
      return Optional.empty();
    }
    Value reasons = worksheet.get(ScrutinyRules.REASONS_ID);
    return Optional.of(
        new ScrutinyEvent.DecisionChallenged(
            decided().review(),
            decided().step(),
            Optional.of(audit),
            reasons == null ? Map.of() : Map.of(ScrutinyEvent.ScrutinyNoted.TEXT, reasons)));
  }

  /** Returns the challenge that the submitted report raised, with any answer. */
  Optional<Challenge> raised() {
    return Challenges.in(loaded.caseFile(), loaded.assessment()).disagreements().stream()
        .filter(
            challenge ->
                challenge.entry().event() instanceof ScrutinyEvent.DecisionChallenged challenged
                    && challenged.audit().equals(Optional.of(audit)))
        .findFirst();
  }

  /** Returns who would have to answer that challenge. */
  Decider decider() {
    return ChallengeRespondents.in(loaded.caseFile(), loaded.assessment())
        .decider(decided(), Optional.of(request.person()))
        .among(person -> new AccessRules(loaded.caseFile(), loaded.assessment()).of(person).open());
  }

  /** A review that opened already decided has its decision in an earlier review. */
  private ReviewStepKey decided() {
    return decision
        .status()
        .sequence()
        .flatMap(loaded.caseFile().journal()::find)
        .filter(entry -> ReviewJournalIndex.decidedOption(entry.event()).isPresent())
        .flatMap(entry -> ReviewStepKey.from(entry.event()))
        .orElse(new ReviewStepKey(decision.review().review(), decision.step().id()));
  }
}
