package org.candour.engine.files;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.MeetingFileAttached;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates attaching a file. Any user who may record facts can attach to the case, and a step's
 * owner can attach to the step. The business unit can attach anywhere, because it receives files
 * sent by other routes.
 */
public record AttachmentValidator(Authority authority, PersonId person, ValidationResult result) {

  /**
   * Validates an attachment in a case's journal.
   *
   * @param outsiderRefusal supplies the refusal if the caller may record nothing in the case
   */
  public void validate(
      FileAttached fileAttached,
      Assessment assessment,
      Framework framework,
      Journal journal,
      Supplier<Optional<Reason>> outsiderRefusal) {
    if (fileAttached.review().isPresent() || fileAttached.step().isPresent()) {
      onStep(fileAttached, assessment, framework, journal, outsiderRefusal);
    } else {
      result.addViolation(outsiderRefusal.get());
      fileAttached.agency().ifPresent(agency -> result.addViolation(notByAgency()));
    }
    validateReplacement(fileAttached, fileAttached.file(), journal);
  }

  /**
   * Validates an attachment in a body's journal. The caller's authority over its meetings has
   * already been checked.
   */
  public void validate(MeetingFileAttached meetingFileAttached, Journal journal) {
    validateReplacement(meetingFileAttached, meetingFileAttached.file(), journal);
  }

  /** Validates a paper for an agenda item, given the entries that attached its other papers. */
  public void validate(BusinessEvent.PaperAttached paper, List<JournalEntry> papers) {
    validateReplacement(paper, paper.file(), Journal.of(papers));
  }

  private void onStep(
      FileAttached fileAttached,
      Assessment assessment,
      Framework framework,
      Journal journal,
      Supplier<Optional<Reason>> outsiderRefusal) {
    Optional<ReviewStatus> review = fileAttached.review().flatMap(assessment::review);
    String id = fileAttached.step().orElse("");
    if (review.isEmpty()) {
      result.addViolation(
          Reason.integrity("review", "That review is not part of this case.")
              .withRemedy("Select one of this case’s reviews."));
    } else if (id.equals(Paper.REFERRAL)) {
      result.addViolation(outsiderRefusal.get());
    } else if (assessment.plan().action(id, review.get().review()).isPresent()) {
      onAction(fileAttached, assessment.plan().action(id, review.get().review()).get(), framework);
    } else {
      Optional<Step> step = review.get().type().step(id);
      if (step.isEmpty()) {
        result.addViolation(
            Reason.integrity("step", "That step is not part of this review.")
                .withRemedy("Select a step from “" + review.get().type().name() + "”."));
      } else {
        boolean chaired =
            SendingRule.isSentByChairOfMeeting(review.get(), step.get(), person, journal);
        requirePermissionToAttach(fileAttached, step.get(), chaired, assessment, framework);
      }
    }
  }

  /** Evidence for an action comes from the agency that owns it. */
  private void onAction(FileAttached fileAttached, ActionStatus action, Framework framework) {
    fileAttached.agency().ifPresent(agency -> result.addViolation(notByAgency()));
    if (!authority.isBusinessUnit(person) && !authority.represents(person, action.agency())) {
      result.addViolation(
          Reason.authority(
                  "Files can only be attached to this action by "
                      + (action.agency().isEmpty()
                          ? ""
                          : action.ownerIn(framework.register()) + " or ")
                      + "the business unit.")
              .withRemedy("Ask one of them to attach it, or attach it to the case as a whole."));
    }
  }

  private void requirePermissionToAttach(
      FileAttached fileAttached,
      Step step,
      boolean chaired,
      Assessment assessment,
      Framework framework) {
    Owner owner = step.owner();
    if (owner instanceof Owner.ByAgency) {
      String agency = fileAttached.agency().orElse("");
      if (!framework.knowsAgency(agency)) {
        result.addViolation(Reason.input("agency", "Select the agency that the file is from."));
        return;
      }
      owner = new Owner.OfAgency(agency, framework.register().agencyName(agency));
    } else if (fileAttached.agency().isPresent()) {
      result.addViolation(notByAgency());
    }
    boolean allowed =
        authority.isBusinessUnit(person)
            || chaired
            || owner.isHeldBy(
                person, authority.day(), authority.seats(framework, assessment.facts()));
    if (!allowed) {
      result.addViolation(
          Reason.authority(
                  "Files for “"
                      + step.name()
                      + "” can only be attached by "
                      + owner.displayText()
                      + " or the business unit.")
              .withRemedy("Ask one of them to attach it, or attach it to the case as a whole."));
    }
  }

  private static Reason notByAgency() {
    return Reason.input("agency", "This task is not completed separately by each agency.")
        .withRemedy("Do not select an agency.");
  }

  /** A new version must replace a current file attached to the same target. */
  private void validateReplacement(JournalEvent event, AttachedFile file, Journal journal) {
    if (file.replaces().isEmpty()) {
      return;
    }
    Optional<KnownEntry> before =
        journal
            .find(file.replaces().get())
            .filter(known -> known.isActive() && targetOf(known.event()).equals(targetOf(event)));
    if (before.isEmpty()) {
      result.addViolation(
          Reason.integrity("replaces", "The file to be replaced could not be found.")
              .withRemedy("Select one of the attached files, or attach this as a new file."));
    }
  }

  /** Returns the attachment's target, or an empty list if the event attaches nothing. */
  private static List<Object> targetOf(JournalEvent event) {
    if (event instanceof FileAttached fileAttached) {
      return List.of(fileAttached.review(), fileAttached.step(), fileAttached.agency());
    }
    if (event instanceof BusinessEvent.PaperAttached paper) {
      return List.of(paper.item());
    }
    return event instanceof MeetingFileAttached meetingFileAttached
        ? List.of(meetingFileAttached.meeting())
        : List.of();
  }
}
