package org.candour.engine.cases;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.validation.SeparationOfDuties;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates what guards any step, whichever event takes it: separation of duties, and the report
 * that it sends.
 */
final class StepGuardValidator {
  private StepGuardValidator() {}

  static void validate(
      JournalEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    if (event instanceof StepDone
        || event instanceof DecisionMade
        || event instanceof EndorsementGiven
        || (event instanceof MemberAgreed agreed && MemberResponses.isResponse(agreed))
        || event instanceof NoticeSent) {
      (event instanceof MemberAgreed agreed
              ? Optional.of(new ReviewStepKey(agreed.review(), agreed.step()))
              : ReviewStepKey.from(event))
          .ifPresent(
              key -> {
                checkSeparationOfDuties(key, context, caseFile, result);
                ReportValidator.validateSending(key, context, result);
              });
    }
  }

  /**
   * Enforces separation of duties: a step may require a different person from the one who took
   * another step or made the referral.
   */
  private static void checkSeparationOfDuties(
      ReviewStepKey key, CaseContext context, CaseFile caseFile, ValidationResult result) {
    Optional<ReviewStatus> review = context.assessment().review(key.review());
    Optional<StepStatus> taken = review.flatMap(reviewStatus -> reviewStatus.step(key.step()));
    if (taken.isEmpty()) {
      return;
    }
    SeparationOfDuties separation =
        new SeparationOfDuties(taken.get().step(), context.authority(), context.proposal());
    for (StepGuard.Separation apart : taken.get().step().guard().separations()) {
      Optional<StepStatus> earlier = apart.step().flatMap(id -> review.get().step(id));
      String earlierActor =
          earlier
              .map(
                  step ->
                      (step.step().owner() instanceof Owner.OfBody
                              ? "those who took part in “"
                              : "the person who completed “")
                          + step.step().name()
                          + "”")
              .orElse("the person who made the referral");
      Optional<Long> sequence =
          apart.step().isPresent()
              ? earlier.flatMap(StepStatus::sequence)
              : caseFile.journal().stream()
                  .filter(
                      entry ->
                          entry.effective()
                              && entry.event() instanceof ReviewOpened reviewOpened
                              && reviewOpened.review().equals(key.review()))
                  .map(JournalEntry::sequence)
                  .findFirst();
      sequence
          .flatMap(sequenceNumber -> SeparationOfDuties.entryAt(sequenceNumber, caseFile.journal()))
          .ifPresent(
              entry ->
                  separation.validate(
                      apart, entry, membersWhoAgreed(entry, caseFile), earlierActor, result));
    }
  }

  private static Set<PersonId> membersWhoAgreed(JournalEntry taken, CaseFile caseFile) {
    Optional<ReviewStepKey> step = ReviewStepKey.from(taken.event());
    return caseFile.journal().stream()
        .filter(
            entry ->
                entry.event() instanceof MemberAgreed agreed
                    && MemberResponses.isResponse(agreed)
                    && step.equals(Optional.of(new ReviewStepKey(agreed.review(), agreed.step()))))
        .map(entry -> entry.metadata().by().person())
        .collect(Collectors.toSet());
  }
}
