package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.actions.ProposalAdoption;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.casemigration.PreMigrationView;
import org.candour.engine.decisions.SittingReadiness;
import org.candour.engine.documents.DocumentBinder;
import org.candour.engine.documents.DocumentValidator;
import org.candour.engine.documents.Gaps;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.EntryFactory;
import org.candour.engine.validation.EventTimeRule;
import org.candour.engine.validation.FactsAnswered;
import org.candour.engine.validation.OverrideContext;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a proposal for a case one event at a time, each against the state produced by the
 * events before it.
 *
 * @param assessed the assessment before the first event, if already available
 */
public record CaseProposalValidator(
    CaseFile caseFile, Proposal proposal, Optional<Assessment> assessed, Readership readership) {

  public Ruling validate() {
    List<Reason> refused = new ArrayList<>(EventTimeRule.check(proposal));
    CaseFile current = caseFile;
    List<JournalEntry> entries = new ArrayList<>();
    Authority authority = caseFile.authorityAt(proposal.now());
    OverrideContext override = OverrideContext.of(proposal, authority);
    Optional<Assessment> ofLastRequest = Optional.empty();
    for (JournalEvent proposed : proposal.events()) {
      CaseFile then = asThen(current, proposed);
      boolean isRequest = onlyAsks(proposed) && then.equals(current);
      Assessment assessment =
          ofLastRequest
              .filter(any -> isRequest)
              .orElseGet(
                  () ->
                      entries.isEmpty() && then.equals(caseFile)
                          ? initialAssessment()
                          : assess(then));
      ofLastRequest = Optional.of(assessment).filter(any -> isRequest);
      JournalEvent event = new DocumentBinder(assessment, then.journal()).bind(proposed);
      Optional<Framework> framework = framework(assessment, event);
      if (framework.isEmpty()) {
        refused.add(noFramework());
        break;
      }
      ValidationResult result = new ValidationResult(proposal);
      // A member's response is checked with its own answers, though only the decision sets facts.
      JournalEvent answering =
          event instanceof DecisionEvent.MemberAgreed agreed
              ? agreed.agreedEvent().orElse(event)
              : event;
      Map<String, Value> answered = FactsAnswered.in(answering, framework.get());
      Assessment withKnownFacts =
          assessment.withFacts(overturnedBy(answering, assessment, then)).withFacts(answered);
      CaseContext context =
          new CaseContext(
              then,
              withKnownFacts,
              framework.get(),
              authority,
              readership.onlyLeadsContact(then, assessment, proposal.by().person()),
              proposal);
      CaseEventValidator.validate(event, context, then, readership, result);
      validateSitting(event, context, readership, result);
      new DocumentValidator(withKnownFacts, then.journal(), result).validate(event);
      ReviewEventValidator.checkNotInFuture(answered, context, result);
      ReplacedFactValidator.validate(event, assessment.facts(), context, result);
      EventOrderValidator.validate(event, context, then, result);
      refused.addAll(result.refusals(override));
      JournalEntry entry =
          new EntryFactory(proposal, override, framework.get(), caseFile.calendar())
              .entry(
                  caseFile.subject(),
                  current.journal(),
                  SkippedWorkValidator.withSkipped(
                      DecisionValidator.withMembers(event, context), context),
                  result);
      entries.add(entry);
      current = current.plus(entry);
    }
    if (refused.isEmpty() && !entries.isEmpty()) {
      entries.addAll(adoptions(current));
    }
    return Ruling.of(entries, refused);
  }

  /**
   * Whether an event is a question, a reminder or a call. None of these changes a step, so a series
   * of them shares one assessment. Asking every agency would otherwise assess the case once for
   * each.
   */
  private static boolean onlyAsks(JournalEvent event) {
    return event instanceof QuestionEvent.QuestionAsked
        || event instanceof QuestionEvent.QuestionChased
        || event instanceof LogEvent.TaskChased
        || (event instanceof AgencyEvent.AgenciesAsked asked
            && asked.again()
            && asked.dueOn().isEmpty());
  }

  /** Returns the entries that adopt what the new ones have agreed. The step gave the authority. */
  private List<JournalEntry> adoptions(CaseFile changed) {
    if (PlanProposals.in(changed.journal()).isEmpty()) {
      return List.of();
    }
    Assessment after = assess(changed);
    List<JournalEntry> entries = new ArrayList<>();
    JournalEntry last = changed.journal().get(changed.journal().size() - 1);
    for (ReviewStatus before : initialAssessment().reviews()) {
      ProposalAdoption adoption =
          new ProposalAdoption(PlanProposals.in(changed.journal().plus(entries)), before);
      for (JournalEvent event :
          after.review(before.review()).map(adoption::eventsFor).orElse(List.of())) {
        entries.add(
            new JournalEntry(
                last.subject(),
                last.sequence() + entries.size() + 1,
                last.metadata(),
                event,
                Verdict.plain()));
      }
    }
    return entries;
  }

  /** A decision is not judged on the findings of the one that it replaces. */
  private static Map<String, Value> overturnedBy(
      JournalEvent event, Assessment assessment, CaseFile then) {
    return ReviewJournalIndex.outcomeOf(event).isEmpty()
        ? Map.of()
        : new CaseJournalIndex(assessment.knownAt(), then).overturnedBy(event);
  }

  /**
   * An event in a review is validated against the version that the review used when it occurred.
   */
  private CaseFile asThen(CaseFile current, JournalEvent event) {
    return ReviewJournalIndex.reviewOf(event).isPresent()
        ? PreMigrationView.of(current, proposal.happened())
        : current;
  }

  /** Reuses the supplied assessment if it is for the same instant. */
  private Assessment initialAssessment() {
    return assessed
        .filter(
            assessment ->
                assessment.knownAt().equals(proposal.now())
                    && assessment.about().equals(proposal.now()))
        .orElseGet(() -> assess(caseFile));
  }

  private Assessment assess(CaseFile current) {
    return new CaseAssessor(current, proposal.now(), proposal.now()).assess();
  }

  private Optional<Framework> currentFramework() {
    return caseFile.frameworks().on(LondonTime.dayOf(proposal.now()));
  }

  private static Reason noFramework() {
    return Reason.integrity(
            "happened", "No version of the partnership’s policy was in force on that date.")
        .withRemedy("Check the date.");
  }

  /**
   * Selects the framework version for an event. A review uses its own version, a correction uses
   * the version of the entry it corrects, and access events use today's version whatever their
   * date. All other events use the version in force on their date.
   */
  private Optional<Framework> framework(Assessment assessment, JournalEvent event) {
    if (event instanceof Corrected corrected) {
      return caseFile.journal().stream()
          .filter(e -> e.sequence() == corrected.sequence())
          .findFirst()
          .flatMap(e -> caseFile.frameworks().version(e.metadata().framework()))
          .or(() -> caseFile.frameworks().on(proposal.happened().day()));
    }
    if (event instanceof AccessEvent) {
      return currentFramework();
    }
    return ReviewJournalIndex.reviewOf(event)
        .or(
            () ->
                event instanceof FileAttached fileAttached
                    ? fileAttached.review()
                    : Optional.empty())
        .flatMap(assessment::review)
        .flatMap(r -> caseFile.frameworks().version(r.version()))
        .or(() -> caseFile.frameworks().on(proposal.happened().day()));
  }

  /**
   * Checks that a meeting was {@linkplain SittingReadiness ready} for the decision that it takes,
   * and that a member who responds without one has made the same declarations.
   */
  private static void validateSitting(
      JournalEvent event, CaseContext context, Readership readership, ValidationResult result) {
    if (event instanceof DecisionEvent.MemberAgreed agreed
        && context.responses(agreed).isPresent()
        && readership.mustDeclare(
            context.caseFile(), context.assessment(), context.proposal().by().person())) {
      result.addViolation(
          Reason.authority("Make your declarations for this case before you respond."));
    }
    Optional<Sitting> sitting =
        event.basedOnSitting().filter(at -> ReviewJournalIndex.outcomeOf(event).isPresent());
    if (sitting.isEmpty()) {
      return;
    }
    SittingReadiness readiness = new SittingReadiness(sitting.get());
    readiness
        .missingDeclarations(
            person -> readership.mustDeclare(context.caseFile(), context.assessment(), person),
            Attendee::shownAs)
        .ifPresent(reason -> result.addPrecondition(reason, Gaps.WITHOUT_DECLARATIONS));
    Optional.ofNullable(context.framework().bodies().get(sitting.get().body()))
        .filter(constitution -> !result.forbids("chair"))
        .flatMap(readiness::missingChair)
        .ifPresent(reason -> result.addPrecondition(reason, Gaps.WITHOUT_CHAIR));
  }
}
