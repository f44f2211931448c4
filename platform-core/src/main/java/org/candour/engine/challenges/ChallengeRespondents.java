package org.candour.engine.challenges;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Authority;

/**
 * Says who answers a challenge. The business unit always can, so none waits for a person who has
 * left.
 */
public record ChallengeRespondents(CaseFile caseFile, Assessment assessment, Authority authority) {
  public static ChallengeRespondents in(CaseFile caseFile, Assessment assessment) {
    return new ChallengeRespondents(caseFile, assessment, caseFile.authorityAt(assessment.about()));
  }

  /**
   * Whether the person is in the business unit, is an author of the subject or has a decision to
   * take.
   */
  public boolean includes(PersonId person, Challenge challenge) {
    if (authority.isBusinessUnit(person)) {
      return true;
    }
    if (challenge.isDisagreement()) {
      return decider(challenge).person().equals(Optional.of(person));
    }
    return !authority.isScrutineer(person)
        && (challenge.target().filter(target -> isAuthor(person, target)).isPresent()
            || assessment.reviews().stream()
                .filter(review -> challenge.concerns(review.review()))
                .anyMatch(review -> hasToDecide(person, review)));
  }

  /**
   * Returns the author who last worked on the subject outside a meeting, who gets the task. Empty
   * if it is the business unit's.
   */
  public Optional<PersonId> leadAuthor(Challenge.Target target) {
    return caseFile
        .journal()
        .active()
        .filter(entry -> isWorkOn(target, entry.event()))
        .map(entry -> entry.entry().metadata().by().person())
        .filter(
            person ->
                authority.isBusinessUnit(person)
                    || (!authority.isScrutineer(person) && isAuthor(person, target)))
        .reduce((earlier, later) -> later)
        .filter(person -> !authority.isBusinessUnit(person));
  }

  /** Returns who answers a disagreement. */
  public Decider decider(Challenge disagreement) {
    Optional<PersonId> auditor =
        Optional.of(disagreement.author().person()).filter(person -> !disagreement.isFromPanel());
    return disagreement
        .decision()
        .map(decision -> decider(decision, auditor))
        .orElse(Decider.BUSINESS_UNIT);
  }

  /**
   * Returns who would answer a disagreement with a decision. The business unit does if the auditor
   * made it, or if no one person holds the role.
   */
  public Decider decider(ReviewStepKey decision, Optional<PersonId> auditor) {
    ReviewStatus review = assessment.review(decision.review()).orElseThrow();
    Optional<StepStatus> status = review.step(decision.step());
    Owner owner = status.flatMap(made -> made.takenBy(assessment.facts())).orElse(null);
    if (owner == null) {
      return Decider.BUSINESS_UNIT;
    }
    if (owner instanceof Owner.OfBody || owner instanceof Owner.AgencyTagged) {
      return new Decider(Optional.of(owner), Optional.empty());
    }
    List<PersonId> holders =
        authority.people().distinct().filter(person -> holds(person, owner, review)).toList();
    Optional<PersonId> recorder =
        status
            .flatMap(StepStatus::sequence)
            .flatMap(caseFile.journal()::find)
            .map(entry -> entry.entry().metadata().by().person());
    if (auditor.isPresent() && auditor.equals(recorder)) {
      return Decider.BUSINESS_UNIT;
    }
    return recorder
        .filter(holders::contains)
        .or(() -> holders.size() == 1 ? Optional.of(holders.get(0)) : Optional.empty())
        .filter(person -> !auditor.equals(Optional.of(person)) && !authority.isBusinessUnit(person))
        .map(person -> new Decider(Optional.of(owner), Optional.of(person)))
        .orElse(Decider.BUSINESS_UNIT);
  }

  private static boolean isWorkOn(Challenge.Target target, JournalEvent event) {
    if (event instanceof ReportEvent.ReportSectionSaved saved) {
      return target.isIn(saved.review()) && target.section().equals(Optional.of(saved.section()));
    }
    return event.basedOnSitting().isEmpty()
        && ReviewStepKey.from(event).filter(target::includes).isPresent();
  }

  /** A review's own report has no step, and speaks for those who decide the review. */
  private boolean isAuthor(PersonId person, Challenge.Target target) {
    ReviewType type = target.review().type();
    Stream<Step> steps =
        target.steps().isEmpty()
            ? type.steps().stream().filter(Step.Decision.class::isInstance)
            : target.steps().stream();
    return Stream.concat(
            steps.map(Step::owner),
            PeriodReportTemplate.of(type).stream().flatMap(report -> report.editors(type)))
        .anyMatch(owner -> holds(person, owner, target.review()));
  }

  private boolean hasToDecide(PersonId person, ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> step.step() instanceof Step.Decision && !step.isDone())
        .flatMap(step -> step.takenBy(assessment.facts()).stream())
        .anyMatch(owner -> holds(person, owner, review));
  }

  private boolean holds(PersonId person, Owner owner, ReviewStatus review) {
    return !(owner instanceof Owner.ByAgency)
        && caseFile
            .frameworkOf(review)
            .filter(
                version ->
                    owner.isHeldBy(
                        person, authority.day(), authority.seats(version, assessment.facts())))
            .isPresent()
        && new ReviewRoles(caseFile, review).admits(owner, person, authority);
  }
}
