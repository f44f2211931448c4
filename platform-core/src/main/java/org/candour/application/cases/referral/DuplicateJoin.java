package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseLinkHandler;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.carriers.ConflictCarrier;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.ReferralAccessRepository.Exclusion;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.contacts.Suspicion;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Journal;

/** Adds a duplicate case's referral to another case, links the two and closes the duplicate. */
record DuplicateJoin(CommandContext context, ReferralCommand.JoinDuplicate command) {
  /** Reads the duplicate, or rolls back with the reason why it cannot join the case. */
  DuplicateReferral check() {
    ReferralJoin.requireBusinessUnit(context);
    RequestContext.OpenedCase target = ReferralJoin.target(context, command.caseReference());
    RequestContext.OpenedCase opened =
        context
            .request()
            .open(command.reference())
            .map(CommandContext::requireDeclarations)
            .orElseThrow(
                RollbackException.refusal(
                    Reason.input(
                        "duplicate",
                        "Enter the reference of a duplicate case that you can open.")));
    if (opened.row().id().equals(target.row().id())) {
      throw RollbackException.refused(
          Reason.input("case", "That is the reference of the duplicate.")
              .withRemedy("Enter the reference of the case to keep."));
    }
    DuplicateReferral duplicate = DuplicateReferral.of(context.request(), opened);
    RollbackException.refuseIfAny(DuplicateReferral.obstacle(duplicate.view()).stream().toList());
    return duplicate;
  }

  /**
   * Joins it, and returns the reference of the case that is kept.
   *
   * @param copies a copy of each of the duplicate's files, by the id of the original
   */
  String apply(Map<String, ReferralFile> copies) {
    DuplicateReferral duplicate = check();
    String reference = duplicate.view().reference();
    String target = context.openCase(command.caseReference()).row().reference();
    List<PublicReferralCommand.ContactWarning> warnings = new ArrayList<>(command.warnings());
    warnings.addAll(laterWarnings(duplicate));
    SentReferral sent = duplicate.sent(files(duplicate, copies));
    var join = new ReferralJoin(context, reference, duplicate.received(), sent);
    String caseId =
        join.add(
            new PublicReferralCommand.AddReferral(reference, target, command.people(), warnings),
            sent.referral().agency());
    requireWarnedPeople(duplicate, target);
    requireSameLimitsOnContact(duplicate.view(), target);

    RequestContext.OpenedCase opened = context.openCase(reference);
    if (!CaseLinks.in(opened.journal().entries()).containsKey(target)) {
      new CaseLinkHandler(context.request())
          .apply(
              opened, new CaseLinkCommand.LinkCase(target, CaseLinkEvent.Relation.SAME_INCIDENT));
    }
    new CaseCommandHandler(join.followUp())
        .append(context.openCase(reference), new ReviewEvent.ReferralTakenOn());
    if (RetentionStatus.hold(opened.journal().entries()).isPresent()) {
      ReferralJoin.carryHold(context, reference, caseId);
    }
    new ConflictCarrier(ReferralSource.of(context.request()))
        .afterAcceptance(
            AccessRecord.of(opened.journal().entries()).conflicts().keySet().stream()
                .map(person -> new Exclusion(reference, person, Optional.of(opened.row().id())))
                .toList(),
            caseId);
    return target;
  }

  private List<FileView> files(DuplicateReferral duplicate, Map<String, ReferralFile> copies) {
    return duplicate.filesToCopy().stream()
        .map(
            file ->
                Optional.ofNullable(copies.get(file.id()))
                    .orElseThrow(
                        RollbackException.refusal(
                            Reason.integrity(
                                    "duplicate",
                                    "A file has just been added to the duplicate case.")
                                .withRemedy("Try again."))))
        .map(copy -> ReferralFileStore.view(context.request(), copy, context.now()))
        .toList();
  }

  /** The user did not enter these, so leaving such a person out needs a refusal of its own. */
  private List<PublicReferralCommand.ContactWarning> laterWarnings(DuplicateReferral duplicate) {
    List<PublicReferralCommand.ContactWarning> warnings = duplicate.laterWarnings();
    RollbackException.refuseIfAny(
        warnings.stream()
            .map(PublicReferralCommand.ContactWarning::person)
            .filter(
                person ->
                    command.people().stream()
                        .noneMatch(
                            choice ->
                                choice.person().equals(person)
                                    && choice.as()
                                        != PublicReferralCommand.PersonChoice.Place.LEFT_OUT))
            .map(
                person ->
                    Reason.input(
                            person,
                            "The duplicate case has a warning about this person, so they cannot be left out.")
                        .withRemedy("Say who they are in the case, or add them to it."))
            .toList());
    return warnings;
  }

  /** The link copies a warning only to someone whom both cases have. */
  private void requireWarnedPeople(DuplicateReferral duplicate, String target) {
    List<FamilyMember> kept =
        CaseService.currentView(context.request(), context.openCase(target)).family().members();
    RollbackException.refuseIfAny(
        duplicate.warnedOutsideReferral().stream()
            .filter(
                warned ->
                    kept.stream()
                        .noneMatch(member -> member.identity().isSamePerson(warned.identity())))
            .map(
                warned ->
                    Reason.integrity(
                            "duplicate",
                            "The duplicate case has a warning about "
                                + duplicate.view().family().nameWithRelationship(warned)
                                + ", who is not in its referral.")
                        .withRemedy("Add them to the family in case " + target + " first."))
            .toList());
  }

  /**
   * Neither a pause nor an allegation is copied, so the case that is kept must have its own first.
   */
  private void requireSameLimitsOnContact(CaseView duplicate, String target) {
    CaseView kept = CaseService.currentView(context.request(), context.openCase(target));
    List<Reason> reasons = new ArrayList<>();
    if (duplicate.contactPause().isPresent() && kept.contactPause().isEmpty()) {
      reasons.add(
          Reason.integrity(
                  "duplicate", "The duplicate case says that the family must not be approached.")
              .withRemedy(
                  "Pause contact in case "
                      + target
                      + " first, or end the pause if it no longer applies."));
    }
    for (FamilyMember person : duplicate.family().members()) {
      if (suspicion(duplicate, person) == Suspicion.YES
          && kept.family().members().stream()
              .noneMatch(
                  member ->
                      member.identity().isSamePerson(person.identity())
                          && suspicion(kept, member) != Suspicion.UNANSWERED)) {
        reasons.add(
            Reason.integrity(
                    "duplicate",
                    "The duplicate case says that "
                        + duplicate.family().nameWithRelationship(person)
                        + " is suspected of causing the harm.")
                .withRemedy(
                    "List them in case "
                        + target
                        + " with the same details, and answer that question there first."));
      }
    }
    RollbackException.refuseIfAny(reasons);
  }

  private static Suspicion suspicion(CaseView view, FamilyMember member) {
    return Suspicion.of(Journal.of(view.history()), member.id());
  }
}
