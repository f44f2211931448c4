package org.candour.engine.meetings;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemChanged;
import org.candour.domain.journal.BusinessEvent.ItemClosed;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.BusinessEvent.MeetingPublished;
import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.journal.BusinessEvent.PaperAttached;
import org.candour.domain.journal.BusinessEvent.QuestionReceived;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.files.AttachmentValidator;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/** Validates the ordinary business in a body's journal. */
record BusinessValidator(
    BodyFile bodyFile,
    Framework framework,
    Authority authority,
    Proposal proposal,
    ValidationResult result) {

  /** Returns whether this validator, and not that of case items, is responsible for the event. */
  boolean handles(JournalEvent event) {
    if (event instanceof InterestDeclared interest) {
      return BusinessAgenda.of(bodyFile).item(interest.meeting(), interest.item()).isPresent();
    }
    return event instanceof BusinessEvent
        || (event instanceof Corrected corrected
            && target(corrected)
                .filter(entry -> entry.event() instanceof BusinessEvent)
                .isPresent());
  }

  void validate(JournalEvent event) {
    if (event instanceof Corrected corrected) {
      validateWithdrawal(corrected, target(corrected).orElseThrow());
    } else if (event instanceof InterestDeclared interest) {
      meeting(interest.meeting()).ifPresent(meeting -> validateInterest(interest, meeting));
    } else if (event instanceof ItemRaised raised && raised.meeting().isEmpty()) {
      validateForNextMeeting(raised);
    } else if (event instanceof MeetingPublished published && !published.published()) {
      // Even a cancelled meeting can be taken down.
      requireBusinessUnit();
    } else {
      ((BusinessEvent) event)
          .namedMeeting()
          .flatMap(this::meeting)
          .ifPresent(meeting -> validate(event, meeting));
    }
  }

  private void validate(JournalEvent event, MeetingStatus meeting) {
    if (event instanceof ItemRaised raised) {
      requireMember();
      validateDetails(raised, raised.business(), BusinessSitting.rules(bodyFile, meeting));
      validatePublicity(
          raised, raised.inPublic(), raised.caseId(), BusinessSitting.rules(bodyFile, meeting));
    } else if (event instanceof BusinessEvent.OfItem of) {
      BusinessAgenda.of(bodyFile)
          .item(of.meeting(), of.item())
          .ifPresentOrElse(
              item -> validate(event, item, meeting),
              () ->
                  result.addViolation(
                      Reason.integrity("item", "That item is not on this meeting’s agenda.")));
    } else {
      PublicMeetingValidator validator =
          new PublicMeetingValidator(bodyFile, meeting, authority, proposal, result);
      if (event instanceof MeetingPublished && validator.isChecker()) {
        requireMember();
      } else {
        requireBusinessUnit();
      }
      validator.validate(event);
    }
  }

  private void validate(JournalEvent event, BusinessItem item, MeetingStatus meeting) {
    if (event instanceof ItemChanged changed) {
      requireBusinessUnitOr(item.wasRaisedBy(person()), "the person who added this item");
      validateChange(changed, item, BusinessSitting.rules(bodyFile, meeting));
    } else if (event instanceof ItemClosed closed) {
      validateOutcome(closed, item, meeting);
    } else if (event instanceof MotionPut motion) {
      requireBusinessUnitOrChair(meeting);
      requireOpen(item);
      requireUnderWay(meeting);
      TextAnswers.require(
          result, motion, BusinessEvent.WORDING, FieldKind.NARRATIVE, "the wording of the motion");
      validateVote(motion, item, meeting);
    } else if (event instanceof PaperAttached paper) {
      requireMember();
      new AttachmentValidator(authority, person(), result).validate(paper, item.papers());
    } else {
      requireBusinessUnit();
      requireAttended(meeting);
    }
  }

  /** Anyone may cause a case to be listed, by taking a step in it. */
  private void validateForNextMeeting(ItemRaised raised) {
    if (raised.caseId().isEmpty() && !MeetingRecorders.canRaiseItems(person(), authority)) {
      result.addViolation(
          Reason.authority("Only members of a group and the business unit can raise an item."));
    }
    Constitution rules = Objects.requireNonNull(framework.bodies().get(bodyFile.body()));
    validateDetails(raised, raised.business(), rules);
    if (raised.inPublic()) {
      validatePublicity(raised, true, raised.caseId(), rules);
    }
  }

  private void validateDetails(JournalEvent event, Optional<String> business, Constitution rules) {
    TextAnswers.require(result, event, BusinessEvent.TITLE, FieldKind.TEXT, "a title for the item");
    TextAnswers.check(result, event, BusinessEvent.SUMMARY, FieldKind.NARRATIVE);
    TextAnswers.check(result, event, BusinessEvent.EXEMPTION, FieldKind.NARRATIVE);
    if (business.filter(kind -> !rules.business().containsKey(kind)).isPresent()) {
      result.addViolation(
          Reason.input("business", "Select one of this group’s kinds of business."));
    }
  }

  private void validatePublicity(
      JournalEvent event, boolean inPublic, Optional<String> caseId, Constitution rules) {
    Optional<Rule> rule = rules.agenda().meetsInPublic();
    if (inPublic && caseId.isPresent()) {
      result.addViolation(
          Reason.input("inPublic", "An item about a case cannot be taken in public."));
    } else if (inPublic && rule.isEmpty()) {
      result.addViolation(Reason.input("inPublic", "This group does not meet in public."));
    } else if (!inPublic
        && rule.isPresent()
        && caseId.isEmpty()
        && event.displayTextOf(BusinessEvent.EXEMPTION).isBlank()) {
      result.addViolation(
          Reason.input(BusinessEvent.EXEMPTION, "Enter why the item is exempt.")
              .withRule(rule.get()));
    }
  }

  private void validateChange(ItemChanged changed, BusinessItem item, Constitution rules) {
    validateDetails(changed, changed.business(), rules);
    validatePublicity(changed, changed.inPublic(), item.caseId(), rules);
    if (!changed.business().equals(item.details().business())
        && !item.events(MotionPut.class).isEmpty()) {
      result.addViolation(
          Reason.integrity("business", "You cannot change the kind of business after a vote.")
              .withRemedy("Add a new item and put the motion again."));
    }
    item.standing()
        .filter(
            standing -> changed.inPublic() && standing.publicity() == AgendaItem.Publicity.EXEMPT)
        .ifPresent(
            standing ->
                result.addViolation(
                    Reason.input(
                            "inPublic",
                            "The policy makes this item exempt, so it cannot be taken in public.")
                        .withRule(standing.rule())));
  }

  private void validateVote(MotionPut motion, BusinessItem item, MeetingStatus meeting) {
    List<Reason> conflicted =
        ConflictedVotes.in(motion.sitting(), item.caseId(), meeting, bodyFile);
    if (conflicted.isEmpty()) {
      validateVotes(
          BusinessSitting.of(bodyFile.withConflictsToday(), meeting, item, times().eventTime()),
          motion);
    } else {
      result.addViolation(conflicted);
    }
  }

  private void validateOutcome(ItemClosed closed, BusinessItem item, MeetingStatus meeting) {
    requireOpen(item);
    TextAnswers.check(result, closed, BusinessEvent.NOTE, FieldKind.NARRATIVE);
    if (closed.outcome() == ItemOutcome.REMOVED) {
      validateRemoval(closed, item);
    } else {
      requireBusinessUnitOrChair(meeting);
    }
    if (closed.outcome() == ItemOutcome.NOTED || closed.outcome() == ItemOutcome.REFERRED) {
      requireUnderWay(meeting);
    }
    if (closed.outcome() == ItemOutcome.AGREED) {
      // Agreeing is deciding, so it needs the quorum and the chair that a motion does.
      requireUnderWay(meeting);
      result.addViolation(
          BusinessSitting.of(bodyFile, meeting, item, times().eventTime()).obstacles());
    }
    boolean toAnother =
        closed
            .to()
            .filter(to -> !to.equals(bodyFile.body()) && framework.body(to).isPresent())
            .isPresent();
    if (closed.outcome() == ItemOutcome.REFERRED && !toAnother) {
      result.addViolation(Reason.input("to", "Select the group that the item is referred to."));
    } else if (closed.outcome() != ItemOutcome.REFERRED && closed.to().isPresent()) {
      result.addViolation(Reason.input("to", "Only name a group if the item is referred."));
    }
  }

  private void validateRemoval(ItemClosed closed, BusinessItem item) {
    requireBusinessUnitOr(
        item.wasRaisedBy(person()) && item.caseId().isEmpty(), "the person who added this item");
    TextAnswers.require(
        result, closed, BusinessEvent.NOTE, FieldKind.NARRATIVE, "why the item is removed");
    if (!item.events(MotionPut.class).isEmpty()) {
      result.addViolation(Reason.integrity("outcome", "You cannot remove an item after a vote."));
    }
    item.standing()
        .ifPresent(
            standing ->
                result.addViolation(
                    Reason.of(
                            standing.rule(),
                            "outcome",
                            "The policy puts “" + standing.name() + "” on this agenda.")
                        .withRemedy(
                            "If there is nothing to discuss, record it as noted at the meeting.")));
  }

  private void validateInterest(InterestDeclared interest, MeetingStatus meeting) {
    if (!interest.person().equals(person())) {
      requireBusinessUnitOrChair(meeting);
    }
    BusinessItem item =
        BusinessAgenda.of(bodyFile).item(interest.meeting(), interest.item()).orElseThrow();
    if (item.interests().contains(interest.person())) {
      result.addViolation(
          Reason.integrity("person", "That person has already declared an interest."));
    }
  }

  private void validateWithdrawal(Corrected corrected, KnownEntry target) {
    requireBusinessUnit();
    JournalEvent event = target.event();
    boolean withdrawable =
        event instanceof ItemClosed
            || event instanceof MotionPut
            || event instanceof PaperAttached
            || event instanceof QuestionReceived;
    if (!withdrawable || !corrected.field().equals(Corrected.WITHDRAWN)) {
      result.addViolation(
          Reason.integrity(
              "place", "You can only withdraw an outcome, a motion, a paper or a question."));
    } else if (target.withdrawn()) {
      result.addViolation(Reason.integrity("place", "That entry has already been withdrawn."));
    } else if (event instanceof ItemClosed closed && isTakenUpLater(closed)) {
      result.addViolation(
          Reason.integrity(
              "place",
              "A later meeting has taken up this item, so its deferral cannot be withdrawn."));
    }
  }

  private boolean isTakenUpLater(ItemClosed closed) {
    return BusinessAgenda.of(bodyFile).all().stream()
        .filter(item -> item.id().equals(closed.item()))
        .dropWhile(item -> !item.meeting().equals(Optional.of(closed.meeting())))
        .skip(1)
        .anyMatch(item -> !item.entries().isEmpty());
  }

  private Optional<KnownEntry> target(Corrected corrected) {
    return bodyFile.journal().find(corrected.sequence());
  }

  private Optional<MeetingStatus> meeting(String id) {
    Optional<MeetingStatus> meeting =
        new MeetingReader(bodyFile, times().eventTime())
            .read(id)
            .filter(status -> !status.cancelled());
    if (meeting.isEmpty()) {
      result.addViolation(
          Reason.integrity("meeting", "That meeting was cancelled or could not be found."));
    }
    return meeting;
  }

  private void requireOpen(BusinessItem item) {
    if (item.closed().isPresent()) {
      result.addViolation(
          Reason.integrity("item", "This item already has an outcome.")
              .withRemedy("If it is wrong, ask the business unit to withdraw it."));
    }
  }

  private void requireUnderWay(MeetingStatus meeting) {
    times().validateConclusionTime(meeting);
    requireAttended(meeting);
  }

  private void requireAttended(MeetingStatus meeting) {
    if (!meeting.attended()) {
      result.addViolation(
          Reason.integrity("attendance", "No attendance has been recorded for this meeting.")
              .withRemedy("Record attendance first."));
    }
  }

  private void requireMember() {
    requireBusinessUnitOr(
        MeetingRecorders.includes(person(), bodyFile.body(), authority), "a member of this group");
  }

  private void requireBusinessUnitOrChair(MeetingStatus meeting) {
    requireBusinessUnitOr(
        meeting.chair().equals(Optional.of(person())), "the chair of the meeting");
  }

  private void requireBusinessUnitOr(boolean permitted, String others) {
    if (!permitted && !authority.isBusinessUnit(person())) {
      result.addViolation(
          Reason.authority("Only the business unit or " + others + " can do this."));
    }
  }

  private void requireBusinessUnit() {
    if (!authority.isBusinessUnit(person())) {
      result.addViolation(Reason.authority("Only the business unit can do this."));
    }
  }

  private PersonId person() {
    return proposal.by().person();
  }

  private MeetingTimeValidator times() {
    return new MeetingTimeValidator(bodyFile, proposal, result);
  }

  /** Validates a motion against the body's chair, quorum and voting rules. It may be lost. */
  private void validateVotes(BusinessSitting sitting, MotionPut motion) {
    result.addViolation(sitting.obstacles());
    if (sitting.quorum().verdict().allows()) {
      result.note(sitting.rules().quorumRule(), sitting.quorum().verdict().message());
    }
    sitting
        .chair()
        .chosen(sitting.sitting())
        .ifPresent(message -> result.note(sitting.rules().chairRule(), message));
    VoteVerdict verdict = sitting.count(motion.sitting().votes());
    verdict
        .refused()
        .forEach(
            reason ->
                result.addViolation(
                    sitting.rules().votingRule().map(reason::withRule).orElse(reason)));
    result.note(sitting.rules().votingRule(), verdict.message());
    if (verdict.state() == VoteVerdict.State.NOT_SET) {
      return;
    }
    // Otherwise a vote that was overlooked would lose the motion.
    if (!verdict.notVoted().isEmpty()) {
      result.addViolation(
          Reason.input(
              "votes",
              "Record a vote or an abstention for: " + Sentence.and(verdict.notVoted()) + "."));
    } else if (motion.carried() != (verdict.state() == VoteVerdict.State.CARRIED)) {
      result.addViolation(
          Reason.input("carried", "The votes give a different result. " + verdict.message()));
    }
  }
}
