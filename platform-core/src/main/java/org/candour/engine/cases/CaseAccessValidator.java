package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.AccessAsked;
import org.candour.domain.journal.AccessEvent.AccessEnded;
import org.candour.domain.journal.AccessEvent.AccessGiven;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AnswerAgreed;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AccessEvent.TakesPart;
import org.candour.domain.journal.AccessEvent.TakesPartNoLonger;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessManagementRights;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates events about access to a case: conflicts of interest, declarations, access requests and
 * participation.
 */
record CaseAccessValidator(CaseContext context, CaseFile caseFile, ValidationResult judgement) {
  /** The longest grant of access, in days, if the framework sets no limit. */
  private static final int DEFAULT_MAX_DAYS = 366;

  void validate(AccessEvent event) {
    if (event instanceof ConflictDeclared conflictDeclared) {
      validateConflictDeclared(conflictDeclared.person());
    } else if (event instanceof ConflictEnded conflictEnded) {
      validateConflictEnded(conflictEnded.person());
    } else if (event instanceof DeclarationsMade declarationsMade) {
      declarations(declarationsMade);
    } else if (event instanceof AccessAsked accessAsked) {
      validateRequest(accessAsked);
    } else if (event instanceof AccessGiven accessGiven) {
      validateGrant(accessGiven);
    } else if (event instanceof AccessRefused accessRefused) {
      requirePendingRequest(accessRefused.person());
      checkDecider(
          new AnswerAgreed(
              accessRefused.person(), AnswerAgreed.Reply.REFUSE, Optional.empty(), Map.of()));
    } else if (event instanceof AccessEnded accessEnded) {
      requireActiveGrant(accessEnded.person());
      checkDecider(
          new AnswerAgreed(
              accessEnded.person(), AnswerAgreed.Reply.END, Optional.empty(), Map.of()));
    } else if (event instanceof AnswerAgreed answerAgreed) {
      new JointAccessDecisionValidator(answerAgreed, context, caseFile, judgement)
          .validateAgreement(accessManager());
      checkPreconditions(answerAgreed);
    } else if (event instanceof TakesPart takesPart) {
      participationValidator().validateJoin(takesPart);
    } else if (event instanceof TakesPartNoLonger takesPartNoLonger) {
      participationValidator().validateLeave(takesPartNoLonger);
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
    if (context.authority().held().heldBy(context.proposal().by().person(), today()).isEmpty()) {
      judgement.addViolation(
          Reason.authority("You hold no post or seat in this partnership.")
              .withRemedy("Ask the business unit to record your appointment."));
    }
  }

  private ParticipationValidator participationValidator() {
    return new ParticipationValidator(context, caseFile, judgement);
  }

  private AccessRecord record() {
    return AccessRecord.of(caseFile.journal());
  }

  private LocalDate today() {
    return LondonTime.dayOf(context.proposal().now());
  }

  private AccessManagementRights accessManager() {
    return new AccessManagementRights(
        context.framework(),
        context.authority(),
        context.assessment(),
        context.proposal().by().person());
  }

  private boolean isCaller(PersonId person) {
    return context.proposal().by().person().equals(person);
  }

  // --- conflicts of interest ---

  private void validateConflictDeclared(PersonId person) {
    if (record().excluded().containsKey(person)) {
      judgement.addViolation(
          Reason.integrity("person", "That conflict of interest has been declared already."));
    }
    if (!isCaller(person) && !accessManager().mayDeclareConflicts()) {
      judgement.addViolation(
          Reason.authority(
                  "A conflict of interest is declared by the person themself, or by the business"
                      + " unit or a chair about them.")
              .withRemedy("Ask the business unit to record it."));
    }
    Set<PersonId> runners = context.authority().businessUnitMembers();
    Set<PersonId> excluded = record().excluded().keySet();
    if (runners.contains(person)
        && runners.stream()
            .allMatch(personId -> personId.equals(person) || excluded.contains(personId))) {
      judgement.addViolation(
          Reason.integrity(
                  "person",
                  "Nobody else of the business unit could open this case then, so it would be lost"
                      + " to the partnership.")
              .withRemedy("Appoint somebody else to the business unit first."));
    }
  }

  private void validateConflictEnded(PersonId person) {
    if (!record().excluded().containsKey(person)) {
      judgement.addViolation(
          Reason.integrity("person", "That person has no conflict of interest in this case."));
    }
    if (isCaller(person) || !accessManager().mayDeclareConflicts()) {
      judgement.addViolation(
          Reason.authority(
                  "That a conflict of interest has ended is recorded by the business unit or a"
                      + " chair, and not by the person who has it.")
              .withRemedy("Ask the business unit to record it."));
    }
  }

  // --- declarations required before papers are shown ---

  private void declarations(DeclarationsMade declarationsMade) {
    Set<String> known = context.framework().access().declarations().keySet();
    if (declarationsMade.declarations().isEmpty()) {
      judgement.addViolation(Reason.input("declarations", "Say what is declared."));
    }
    declarationsMade.declarations().stream()
        .filter(id -> !known.contains(id))
        .forEach(
            id ->
                judgement.addViolation(
                    CaseEventValidator.unknown(id, "declarations", known, "declaration")));
    if (!isCaller(declarationsMade.person()) && !context.isBusinessUnit()) {
      judgement.addViolation(
          Reason.authority("Everybody declares that for themself.")
              .withRemedy("If they signed it on paper, the business unit can record it."));
    }
  }

  // --- access requests ---

  private void validateRequest(AccessAsked accessAsked) {
    if (!isCaller(accessAsked.person())) {
      judgement.addViolation(Reason.authority("Everybody asks for themself."));
    }
    if (record().waiting().containsKey(accessAsked.person())) {
      judgement.addViolation(
          Reason.integrity("person", "That request waits for an answer already."));
    }
    if (blank(accessAsked.answers())) {
      judgement.addViolation(Reason.input(AccessRecord.REASON, "Give the reason why you ask."));
    }
  }

  private static boolean blank(Map<String, Value> answers) {
    Value value = answers.get(AccessRecord.REASON);
    return value == null || (value.open() instanceof Value.Text text && text.text().isBlank());
  }

  private void validateGrant(AccessGiven accessGiven) {
    checkPreconditions(accessGiven);
    checkDecider(
        new AnswerAgreed(
            accessGiven.person(),
            AnswerAgreed.Reply.GIVE,
            Optional.of(accessGiven.until()),
            Map.of()));
  }

  private void checkPreconditions(AnswerAgreed answerAgreed) {
    if (answerAgreed.act() == AnswerAgreed.Reply.END) {
      requireActiveGrant(answerAgreed.person());
    } else if (answerAgreed.said().orElse(null) instanceof AccessGiven given) {
      checkPreconditions(given);
    } else {
      requirePendingRequest(answerAgreed.person());
      if (answerAgreed.said().isEmpty()) {
        judgement.addViolation(
            Reason.input("until", "Give the last day on which they may open it."));
      }
    }
  }

  private void checkPreconditions(AccessGiven accessGiven) {
    requirePendingRequest(accessGiven.person());
    if (record().excluded().containsKey(accessGiven.person())) {
      judgement.addViolation(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .withRemedy("Refuse the request, or record first that the conflict has ended."));
    }
    if (accessGiven.until().isBefore(today())) {
      judgement.addViolation(Reason.input("until", "The last day has passed."));
    }
    LocalDate last = latestAllowedDay();
    if (accessGiven.until().isAfter(last)) {
      Reason tooLong =
          Reason.input(
              "until", "The last day cannot be later than " + LondonTime.format(last) + ".");
      judgement.addViolation(
          context.framework().access().rule().map(tooLong::withRule).orElse(tooLong));
    }
  }

  private LocalDate latestAllowedDay() {
    return context
        .framework()
        .access()
        .atMost()
        .map(most -> most.from(new AtInstant(context.proposal().now()), caseFile.calendar()).day())
        .orElseGet(() -> today().plusDays(DEFAULT_MAX_DAYS));
  }

  /** A decision requires a pending request. */
  private void requirePendingRequest(PersonId person) {
    if (!record().waiting().containsKey(person)) {
      judgement.addViolation(
          Reason.integrity("person", "That person has no request that waits for an answer.")
              .withRemedy("They have to ask first, and say why."));
    }
  }

  /** A user cannot decide their own request, or decide alone on behalf of a body. */
  private void checkDecider(AnswerAgreed answer) {
    PersonId person = answer.person();
    if (!isCaller(person) && accessManager().decidesRequests()) {
      accessManager()
          .jointBody()
          .ifPresent(
              body ->
                  new JointAccessDecisionValidator(answer, context, caseFile, judgement)
                      .requireEnoughAgreed(body));
    } else {
      Reason reason =
          Reason.authority(
                  isCaller(person)
                      ? "Nobody answers their own request."
                      : "Requests are answered by the business unit"
                          + context.framework().access().answeredBy().stream()
                              .map(owner -> " or " + owner.said())
                              .reduce("", String::concat)
                          + ".")
              .withRemedy("Ask them to answer it.");
      judgement.addViolation(
          context.framework().access().rule().map(reason::withRule).orElse(reason));
    }
  }

  private void requireActiveGrant(PersonId person) {
    if (!record().hasGrantOn(person, today())) {
      judgement.addViolation(
          Reason.integrity("person", "That person may not open the case on request."));
    }
  }
}
