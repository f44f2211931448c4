package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.AccessDecisionApproved;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.AccessRevoked;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessManagementRights;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.ReviewPanels;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates events about access to a case: conflicts of interest, declarations, access requests and
 * participation.
 */
record CaseAccessValidator(CaseContext context, CaseFile caseFile, ValidationResult result) {
  /** The longest grant of access, in days, if the framework sets no limit. */
  private static final int DEFAULT_MAX_DAYS = 366;

  void validate(AccessEvent event) {
    if (event instanceof ConflictDeclared conflictDeclared) {
      validateConflictDeclared(conflictDeclared.person());
    } else if (event instanceof ConflictEnded conflictEnded) {
      validateConflictEnded(conflictEnded.person());
    } else if (event instanceof DeclarationsMade declarationsMade) {
      declarations(declarationsMade);
    } else if (event instanceof AccessRequested accessAsked) {
      validateRequest(accessAsked);
    } else if (event instanceof AccessGranted accessGiven) {
      validateGrant(accessGiven);
    } else if (event instanceof AccessRefused accessRefused) {
      requirePendingRequest(accessRefused.person());
      checkDecider(
          new AccessDecisionApproved(
              accessRefused.person(),
              AccessDecisionApproved.Reply.REFUSE,
              Optional.empty(),
              Map.of()));
    } else if (event instanceof AccessRevoked accessEnded) {
      requireActiveGrant(accessEnded.person());
      checkDecider(
          new AccessDecisionApproved(
              accessEnded.person(), AccessDecisionApproved.Reply.END, Optional.empty(), Map.of()));
    } else if (event instanceof AccessDecisionApproved answerAgreed) {
      new JointAccessDecisionValidator(answerAgreed, context, caseFile, result)
          .validateAgreement(accessManager());
      checkPreconditions(answerAgreed);
    } else if (event instanceof RepresentativeAdded takesPart) {
      participationValidator().validateJoin(takesPart);
    } else if (event instanceof AccessEvent.InviteeJoined) {
      result.addViolation(Reason.authority("This is recorded when the invitation is accepted."));
    } else if (event instanceof RepresentativeRemoved takesPartNoLonger) {
      participationValidator().validateLeave(takesPartNoLonger);
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
    if (context
        .authority()
        .appointments()
        .heldBy(context.proposal().by().person(), today())
        .isEmpty()) {
      result.addViolation(
          Reason.authority("You do not have a role in this partnership.")
              .withRemedy("Ask the business unit to give you a role."));
    }
  }

  private ParticipationValidator participationValidator() {
    return new ParticipationValidator(context, caseFile, result);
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
    if (record().conflicts().containsKey(person)) {
      result.addViolation(
          Reason.integrity("person", "This conflict of interest has already been declared."));
    }
    if (!isCaller(person) && !accessManager().canDeclareConflicts()) {
      result.addViolation(
          Reason.authority(
                  "Only the business unit or a chair can declare a conflict of interest"
                      + " for another person.")
              .withRemedy("Ask the business unit to record it."));
    }
    Set<PersonId> runners = context.authority().businessUnitMembers();
    Set<PersonId> excluded = record().excluded().keySet();
    if (runners.contains(person)
        && runners.stream()
            .allMatch(personId -> personId.equals(person) || excluded.contains(personId))) {
      result.addViolation(
          Reason.integrity(
                  "person", "This would leave no one in the business unit able to open the case.")
              .withRemedy("Add another person to the business unit first."));
    }
  }

  private void validateConflictEnded(PersonId person) {
    if (!record().excluded().containsKey(person)) {
      result.addViolation(
          Reason.integrity("person", "That person has no conflict of interest in this case."));
    }
    if (isCaller(person) || !accessManager().canDeclareConflicts()) {
      result.addViolation(
          Reason.authority(
                  "Only the business unit or a chair can end a conflict of interest, and"
                      + " they cannot end their own.")
              .withRemedy("Ask the business unit to record it."));
    }
  }

  // --- declarations required before papers are shown ---

  private void declarations(DeclarationsMade declarationsMade) {
    Set<String> known = context.framework().access().declarations().keySet();
    if (declarationsMade.declarations().isEmpty()) {
      result.addViolation(Reason.input("declarations", "Select at least one declaration."));
    }
    declarationsMade.declarations().stream()
        .filter(id -> !known.contains(id))
        .forEach(
            id ->
                result.addViolation(UnknownIds.refusal(id, "declarations", known, "declaration")));
    if (!isCaller(declarationsMade.person()) && !context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("You cannot make a declaration for another person.")
              .withRemedy("If they signed it on paper, the business unit can record it."));
    }
  }

  // --- access requests ---

  private void validateRequest(AccessRequested accessAsked) {
    boolean own = isCaller(accessAsked.person());
    if (!own && !context.isBusinessUnit()) {
      result.addViolation(Reason.authority("You cannot request access for another person."));
    } else if (!own) {
      result.addViolation(checkPanelGuest(accessAsked.person()));
    }
    if (record().waiting().containsKey(accessAsked.person())) {
      result.addViolation(
          Reason.integrity("person", "This request is already awaiting a decision."));
    }
    if (blank(accessAsked.answers())) {
      result.addViolation(
          Reason.input(
              AccessRecord.REASON, "Enter why " + (own ? "you" : "they") + " need access."));
    }
  }

  private Optional<Reason> checkPanelGuest(PersonId person) {
    if (ReviewPanels.ableToMeet(context.assessment()).isEmpty()) {
      return Optional.of(
          Reason.integrity("person", "This case has no panel for them to join.")
              .withRemedy("Ask them to request access themselves."));
    }
    if (context.authority().appointments().heldBy(person, today()).isEmpty()) {
      return Optional.of(
          Reason.integrity("person", "That person has no role in this partnership.")
              .withRemedy("Add them to the partnership first."));
    }
    return record().excluded().containsKey(person)
        ? Optional.of(
            Reason.integrity("person", "That person has a conflict of interest in this case.")
                .withRemedy("Select a different person."))
        : Optional.empty();
  }

  private static boolean blank(Map<String, Value> answers) {
    Value value = answers.get(AccessRecord.REASON);
    return value == null || (value.open() instanceof Value.Text text && text.text().isBlank());
  }

  private void validateGrant(AccessGranted accessGiven) {
    checkPreconditions(accessGiven);
    checkDecider(
        new AccessDecisionApproved(
            accessGiven.person(),
            AccessDecisionApproved.Reply.GIVE,
            Optional.of(accessGiven.until()),
            Map.of()));
  }

  private void checkPreconditions(AccessDecisionApproved answerAgreed) {
    if (answerAgreed.act() == AccessDecisionApproved.Reply.END) {
      requireActiveGrant(answerAgreed.person());
    } else if (answerAgreed.agreedEvent().orElse(null) instanceof AccessGranted given) {
      checkPreconditions(given);
    } else {
      requirePendingRequest(answerAgreed.person());
      if (answerAgreed.agreedEvent().isEmpty()) {
        result.addViolation(Reason.input("until", "Enter the date their access ends."));
      }
    }
  }

  private void checkPreconditions(AccessGranted accessGiven) {
    requirePendingRequest(accessGiven.person());
    if (record().excluded().containsKey(accessGiven.person())) {
      result.addViolation(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .withRemedy("Refuse the request, or first record that the conflict has ended."));
    }
    if (accessGiven.until().isBefore(today())) {
      result.addViolation(Reason.input("until", "The end date must be today or in the future."));
    }
    LocalDate last = latestAllowedDay();
    if (accessGiven.until().isAfter(last)) {
      Reason tooLong =
          Reason.input(
              "until", "The end date must be on or before " + LondonTime.format(last) + ".");
      result.addViolation(
          context.framework().access().rule().map(tooLong::withRule).orElse(tooLong));
    }
  }

  private LocalDate latestAllowedDay() {
    return context
        .framework()
        .access()
        .atMost()
        .map(
            maximum ->
                maximum.from(new AtInstant(context.proposal().now()), caseFile.calendar()).day())
        .orElseGet(() -> today().plusDays(DEFAULT_MAX_DAYS));
  }

  /** A decision requires a pending request. */
  private void requirePendingRequest(PersonId person) {
    if (!record().waiting().containsKey(person)) {
      result.addViolation(
          Reason.integrity("person", "That person has no access request awaiting a decision.")
              .withRemedy("Ask them to request access and give a reason."));
    }
  }

  /** A user cannot decide their own request, or decide alone on behalf of a body. */
  private void checkDecider(AccessDecisionApproved answer) {
    PersonId person = answer.person();
    if (!isCaller(person) && accessManager().decidesRequests()) {
      accessManager()
          .jointBody()
          .ifPresent(
              body ->
                  new JointAccessDecisionValidator(answer, context, caseFile, result)
                      .requireEnoughAgreed(body));
    } else {
      Reason reason =
          Reason.authority(
                  isCaller(person)
                      ? "You cannot decide your own access request."
                      : "Access requests are decided by the business unit"
                          + context.framework().access().answeredBy().stream()
                              .map(owner -> " or " + owner.displayText())
                              .reduce("", String::concat)
                          + ".")
              .withRemedy("Ask them to decide it.");
      result.addViolation(context.framework().access().rule().map(reason::withRule).orElse(reason));
    }
  }

  private void requireActiveGrant(PersonId person) {
    if (!record().hasGrantOn(person, today())) {
      result.addViolation(
          Reason.integrity("person", "That person has not been granted access to this case."));
    }
  }
}
