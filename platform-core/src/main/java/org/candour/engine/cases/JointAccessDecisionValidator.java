package org.candour.engine.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.journal.AccessEvent.AccessDecisionApproved;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.AccessRevoked;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessManagementRights;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a body's joint decision on an access request, which needs as many members to agree as
 * its rule requires.
 */
record JointAccessDecisionValidator(
    AccessDecisionApproved answer,
    CaseContext context,
    CaseFile caseFile,
    ValidationResult result) {

  /** Validates one member's agreement. */
  void validateAgreement(AccessManagementRights rights) {
    PersonId by = context.proposal().by().person();
    if (by.equals(answer.person())) {
      result.addViolation(Reason.authority("You cannot decide your own access request."));
    } else if (rights.jointBody().isEmpty()) {
      result.addViolation(
          Reason.authority(
                  "Only members of a group that decides access requests can agree to this.")
              .withRemedy(
                  "If you can decide access requests on your own, grant or refuse this one."));
    } else if (context.reported()) {
      result.addViolation(
          Reason.integrity(
              "basis",
              "Each member must give their own agreement. It cannot be recorded as a past"
                  + " event."));
    } else if (Optional.ofNullable(latestAgreements().get(by)).filter(answer::isSame).isPresent()) {
      result.addViolation(
          Reason.integrity("person", "You have already agreed to this.")
              .withRemedy("It takes effect when enough members have agreed."));
    }
  }

  /** Checks that enough members have agreed. */
  void requireEnoughAgreed(Owner.OfBody body) {
    context
        .framework()
        .access()
        .rule()
        .ifPresent(
            rule ->
                new MemberConsensusValidator(
                        context,
                        body,
                        Optional.empty(),
                        latestAgreements().entrySet().stream()
                            .filter(agreement -> answer.isSame(agreement.getValue()))
                            .map(Map.Entry::getKey)
                            .collect(Collectors.toSet()),
                        rule)
                    .validate(result));
  }

  /** Returns each member's latest agreement since the request or the last decision on it. */
  private Map<PersonId, AccessDecisionApproved> latestAgreements() {
    Map<PersonId, AccessDecisionApproved> last = new HashMap<>();
    List<KnownEntry> known =
        caseFile.journal().asOf(context.assessment().knownAt()).active().toList();
    for (KnownEntry entry : known) {
      if (entry.event() instanceof AccessDecisionApproved answerAgreed
          && answerAgreed.person().equals(answer.person())) {
        last.put(entry.entry().metadata().by().person(), answerAgreed);
      } else if (resetsAgreements(entry.event())) {
        last.clear();
      }
    }
    return last;
  }

  private boolean resetsAgreements(JournalEvent event) {
    PersonId person = answer.person();
    return (event instanceof AccessRequested asked && asked.person().equals(person))
        || (event instanceof AccessGranted given && given.person().equals(person))
        || (event instanceof AccessRefused refused && refused.person().equals(person))
        || (event instanceof AccessRevoked ended && ended.person().equals(person));
  }
}
