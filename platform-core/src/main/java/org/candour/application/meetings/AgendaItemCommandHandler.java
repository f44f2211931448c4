package org.candour.application.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingItemRow;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.ConflictedVotes;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Handles commands on the agenda items of one meeting.
 *
 * <p>A command may append to both the body's journal and the case's. The appends are made in
 * subject id order, which keeps the lock order consistent.
 */
record AgendaItemCommandHandler(
    MeetingCommandHandler work,
    MeetingStatus status,
    BodyFile bodyFile,
    PartnershipData.StoredJournal journal) {

  PartnershipData.StoredJournal list(AgendaCommand.ListItem listItem) {
    RequestContext.OpenedCase opened = work.cases().context().openCase(listItem.reference());
    CaseRow row = opened.row();
    // Listing a review makes the body's members its readers, so only a reader may list it.
    if (opened.assessment().review(listItem.review()).isPresent()
        && !work.change().request().reads(row.id(), listItem.review())) {
      throw RollbackException.refused(
          Reason.authority("You do not have access to this review yet.")
              .withRemedy("Ask the business unit to put it on the agenda."));
    }
    String item = Ids.next(work.now());
    JournalEvent listed =
        new AgendaEvent.ItemListed(
            status.meeting(), item, row.id(), listItem.review(), listItem.step());
    JournalEvent planned =
        new ProgressEvent.DecisionScheduled(
            listItem.review(),
            listItem.step(),
            work.body(),
            status.meeting(),
            item,
            status.startsAt(),
            Map.of());
    List<JournalEntry> inBody = work.accept(bodyFile, journal, listed);
    PartnershipData.StoredJournal after =
        appendToBoth(row, caseJournal(row), planned, journal, inBody);
    work.saveMeeting(status.meeting(), status.startsAt(), "called", status.items().size() + 1);
    work.saveItem(status.meeting(), item, row.id(), listItem.review(), listItem.step(), "listed");
    return after;
  }

  PartnershipData.StoredJournal remove(AgendaCommand.RemoveItem command) {
    ItemStanding item = item(command.item());
    PartnershipData.StoredJournal after =
        endBooking(
            item,
            new AgendaEvent.ItemRemoved(status.meeting(), item.item()),
            new ProgressEvent.DecisionUnscheduled(
                item.review(), item.step(), work.body(), status.meeting(), item.item()));
    work.saveMeeting(status.meeting(), status.startsAt(), "called", status.items().size() - 1);
    work.saveItem(status.meeting(), item, MeetingItemRow.REMOVED);
    return after;
  }

  PartnershipData.StoredJournal defer(AgendaCommand.DeferItem command) {
    ItemStanding item = item(command.item());
    PartnershipData.StoredJournal after =
        endBooking(
            item,
            new AgendaEvent.ItemDeferred(status.meeting(), item.item()),
            new ProgressEvent.DecisionDeferred(
                item.review(), item.step(), work.body(), status.meeting(), item.item()));
    work.saveItem(status.meeting(), item, "deferred");
    return after;
  }

  /** A case that has been closed accepts no entry, but its item must still be able to go. */
  private PartnershipData.StoredJournal endBooking(
      ItemStanding item, AgendaEvent inBody, ProgressEvent.BookingEnded inCase) {
    List<JournalEntry> entries = work.accept(bodyFile, journal, inBody);
    CaseRow row = work.caseOf(item);
    PartnershipData.StoredJournal ofCase = caseJournal(row);
    return currentAssessment(row, ofCase).closure().isPresent()
        ? work.append(journal, entries)
        : appendToBoth(row, ofCase, inCase, journal, entries);
  }

  /** Appends to the case and to the body, in subject id order. */
  private PartnershipData.StoredJournal appendToBoth(
      CaseRow row,
      PartnershipData.StoredJournal ofCase,
      JournalEvent inCase,
      PartnershipData.StoredJournal journal,
      List<JournalEntry> inBody) {
    if (row.id().compareTo(work.subject()) < 0) {
      work.cases().append(row, ofCase, List.of(inCase));
      // The step may have listed its case on this body's next agenda.
      PartnershipData.StoredJournal current = work.journal();
      return current.head().equals(journal.head())
          ? work.append(journal, inBody)
          : work.append(
              current,
              work.accept(
                  work.bodyFile(current, Optional.of(status.meeting())),
                  current,
                  inBody.get(0).event()));
    }
    PartnershipData.StoredJournal after = work.append(journal, inBody);
    work.cases().append(row, ofCase, List.of(inCase));
    return after;
  }

  private PartnershipData.StoredJournal caseJournal(CaseRow row) {
    return work.change().data().journal(JournalSubject.ofCase(row.id()), row.id());
  }

  private ItemStanding item(String item) {
    return status.item(item).orElseThrow(MeetingCommandHandler::noSuchItem);
  }

  PartnershipData.StoredJournal invite(AgendaCommand.InviteToItem invite) {
    ItemStanding item = item(invite.item());
    work.change().requireKnownPerson(invite.person());
    JournalEvent invited =
        new AgendaEvent.InvitedToItem(status.meeting(), item.item(), invite.person());
    PartnershipData.StoredJournal after =
        work.append(journal, work.accept(bodyFile, journal, invited));
    work.tx()
        .meetings()
        .invite(work.partnership(), work.body(), status.meeting(), item.item(), invite.person());
    return after;
  }

  PartnershipData.StoredJournal endInvitation(AgendaCommand.EndInvitation endInvitation) {
    ItemStanding item = item(endInvitation.item());
    JournalEvent ended =
        new AgendaEvent.InvitationEnded(status.meeting(), item.item(), endInvitation.person());
    PartnershipData.StoredJournal after =
        work.append(journal, work.accept(bodyFile, journal, ended));
    work.tx()
        .meetings()
        .uninvite(
            work.partnership(), work.body(), status.meeting(), item.item(), endInvitation.person());
    return after;
  }

  /** Returns the snapshot of the sitting that is stored with a decision. */
  static Sitting sitting(ItemStanding item, PartnershipData.StoredJournal journal) {
    Sitting s = item.sitting();
    return new Sitting(
        s.body(),
        s.meeting(),
        s.item(),
        journal.entries().size(),
        journal.head().hex(),
        s.chair(),
        s.present(),
        s.votes(),
        s.withdrawn(),
        s.filled(),
        s.aside());
  }

  /** Records the body's decision, or its settlement of a disagreement escalated to it. */
  PartnershipData.StoredJournal decide(AgendaCommand.DecideItem decideItem) {
    ItemStanding item = item(decideItem.item());
    CaseRow row = work.caseOf(item);
    PartnershipData.StoredJournal ofCase = caseJournal(row);
    return conclude(
        row, ofCase, decisionEvent(decideItem, item, row, ofCase), decideItem.option(), item);
  }

  private JournalEvent decisionEvent(
      AgendaCommand.DecideItem decision,
      ItemStanding item,
      CaseRow row,
      PartnershipData.StoredJournal ofCase) {
    Optional<Sitting> sitting = Optional.of(sitting(item, journal).voting(decision.votes()));
    if (isEndorsement(item, row, ofCase)) {
      return new DecisionEvent.EndorsementGiven(
          item.review(), item.step(), decision.option(), decision.answers(), sitting);
    }
    if (nextEscalationLevel(item, row, ofCase).isPresent()) {
      return new DecisionEvent.DisagreementSettled(
          item.review(),
          item.step(),
          decision.option(),
          decision.answers(),
          sitting,
          decision.adopts());
    }
    return new DecisionEvent.DecisionMade(
        item.review(),
        item.step(),
        decision.option(),
        decision.answers(),
        sitting,
        decision.adopts());
  }

  /** Returns whether the body endorses another party's decision rather than making its own. */
  private boolean isEndorsement(
      ItemStanding item, CaseRow row, PartnershipData.StoredJournal ofCase) {
    return currentAssessment(row, ofCase)
        .stepDefinition(item.review(), item.step())
        .filter(Step.Endorsement.class::isInstance)
        .isPresent();
  }

  private Assessment currentAssessment(CaseRow row, PartnershipData.StoredJournal ofCase) {
    Instant known = work.cases().latest(ofCase.entries());
    return Engine.assess(work.change().data().asCaseFile(row.id(), ofCase), known, known);
  }

  /**
   * Records that the body cannot agree. This raises a disagreement, or escalates the one that it
   * was considering.
   */
  PartnershipData.StoredJournal disagree(AgendaCommand.DisagreeOnItem disagreeOnItem) {
    ItemStanding item = item(disagreeOnItem.item());
    CaseRow row = work.caseOf(item);
    PartnershipData.StoredJournal ofCase = caseJournal(row);
    Optional<Sitting> sitting = Optional.of(sitting(item, journal).voting(disagreeOnItem.votes()));
    Map<String, Value> answers =
        Disagreement.toAnswers(
            disagreeOnItem.reason(), disagreeOnItem.option(), disagreeOnItem.answers());
    JournalEvent escalation =
        nextEscalationLevel(item, row, ofCase)
            .<JournalEvent>map(
                level ->
                    new DecisionEvent.DisagreementEscalated(
                        item.review(), item.step(), level, answers, sitting))
            .orElseGet(
                () ->
                    new DecisionEvent.DisagreementRaised(
                        item.review(), item.step(), answers, sitting));
    return conclude(row, ofCase, escalation, "disagreement", item);
  }

  /**
   * Returns the next escalation level, if this body is considering a disagreement or has settled
   * one.
   */
  private Optional<Integer> nextEscalationLevel(
      ItemStanding item, CaseRow row, PartnershipData.StoredJournal ofCase) {
    Assessment assessment = currentAssessment(row, ofCase);
    return assessment
        .step(item.review(), item.step())
        .filter(step -> isThisBody(step.takenBy(assessment.facts())))
        .flatMap(StepStatus::escalationPosition)
        .map(
            position ->
                position
                    .next(assessment.facts())
                    .map(EscalationPath.ReachedLevel::number)
                    .orElse(position.from() + 1));
  }

  private boolean isThisBody(Optional<Owner> owner) {
    return owner.orElse(null) instanceof Owner.OfBody ofBody && ofBody.body().equals(work.body());
  }

  private PartnershipData.StoredJournal conclude(
      CaseRow row,
      PartnershipData.StoredJournal ofCase,
      JournalEvent inCase,
      String option,
      ItemStanding item) {
    JournalEvent concluded = new AgendaEvent.ItemConcluded(status.meeting(), item.item(), option);
    List<JournalEntry> inBody = work.accept(bodyFile, journal, concluded);
    List<Reason> conflicted =
        ConflictedVotes.in(
            inCase.basedOnSitting().orElseThrow(), Optional.of(row.id()), status, bodyFile);
    RollbackException.refuseIfAny(conflicted);
    PartnershipData.StoredJournal after = appendToBoth(row, ofCase, inCase, journal, inBody);
    work.saveItem(status.meeting(), item, "concluded");
    return after;
  }
}
