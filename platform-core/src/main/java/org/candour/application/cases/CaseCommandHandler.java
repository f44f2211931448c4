package org.candour.application.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.carriers.ConflictCarrier;
import org.candour.application.cases.carriers.ProtectionCarrier;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProceedingsCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TargetCommand;
import org.candour.application.common.disclosure.DisclosureGate;
import org.candour.application.common.disclosure.MaskedEdits;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ProtectionRecorder;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.protections.MaskedEdit;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.proof.ByteString;

/** Handles commands on one case within a transaction. */
public record CaseCommandHandler(CommandContext context) {
  /** The state of the case after the entries were appended. */
  public record UpdatedCase(
      CaseRow row, List<JournalEntry> entries, Assessment assessment, ByteString head) {}

  /** Appends any events, and returns the case as it then is. */
  public RequestContext.OpenedCase appendAndReload(
      RequestContext.OpenedCase opened, List<JournalEvent> events) {
    if (events.isEmpty()) {
      return opened;
    }
    append(opened.row(), opened.journal(), events);
    return context.openCase(opened.row().reference());
  }

  /**
   * The same for events that send something, which is sent once if it is asked for twice at once.
   * The repeat succeeds, provided that the engine would accept it.
   */
  public RequestContext.OpenedCase appendOnce(
      RequestContext.OpenedCase opened, List<JournalEvent> events) {
    Journal entries = opened.journal().entries();
    boolean repeated =
        RepeatedCommand.matches(events, entries, context.now())
            && ruling(opened.row(), opened.journal(), context.proposal(events).notBefore(entries))
                instanceof Ruling.Admitted;
    return repeated ? opened : appendAndReload(opened, events);
  }

  public UpdatedCase append(RequestContext.OpenedCase opened, JournalEvent event) {
    return append(opened, List.of(event));
  }

  public UpdatedCase append(RequestContext.OpenedCase opened, List<JournalEvent> events) {
    return append(opened.row(), opened.journal(), events);
  }

  /** Appends the events if the engine accepts them, and otherwise rolls back. */
  public UpdatedCase append(
      CaseRow row, PartnershipData.StoredJournal journal, List<JournalEvent> events) {
    MaskedEdits edits = new MaskedEdits(context.request(), row.id());
    List<MaskedEdit.Restored> restored = events.stream().map(edits::restore).toList();
    Proposal proposal =
        context
            .proposal(restored.stream().map(MaskedEdit.Restored::event).toList())
            .notBefore(journal.entries());
    Ruling ruling = ruling(row, journal, proposal);
    if (ruling instanceof Ruling.Refused refused && !context.caller().inBusinessUnit()) {
      CaseFile caseFile = context.data().asCaseFile(row.id(), journal);
      Assessment assessment = Engine.assess(caseFile, proposal.now(), proposal.now());
      throw RollbackException.refused(
          AccessEngine.visibility(caseFile, assessment, context.person())
              .refusal(events, refused.reasons()));
    }
    return write(
        row,
        journal,
        CommandContext.requireAccepted(ruling),
        restored.stream().flatMap(edit -> edit.texts().stream()).toList());
  }

  /** Appends events that erase values, and returns the reloaded case. */
  public UpdatedCase erase(
      CaseRow row, PartnershipData.StoredJournal journal, List<JournalEvent> events) {
    return new CaseEraser(this).erase(row, journal, events);
  }

  private Ruling ruling(CaseRow row, PartnershipData.StoredJournal journal, Proposal proposal) {
    CaseFile caseFile = context.data().asCaseFile(row.id(), journal);
    return context
        .data()
        .cases()
        .alreadyDerived(row.id(), journal)
        .map(derived -> Engine.validate(caseFile, derived.assessment(), proposal))
        .orElseGet(() -> Engine.validate(caseFile, proposal));
  }

  /**
   * Appends the events if the engine accepts them. A refusal returns empty, without rolling back
   * the transaction or being reported.
   */
  public Optional<UpdatedCase> appendIfAccepted(
      CaseRow row, PartnershipData.StoredJournal journal, List<JournalEvent> events) {
    Proposal proposal = context.proposal(events).notBefore(journal.entries());
    return ruling(row, journal, proposal) instanceof Ruling.Admitted admitted
        ? Optional.of(write(row, journal, admitted.entries(), List.of()))
        : Optional.empty();
  }

  private UpdatedCase write(
      CaseRow row,
      PartnershipData.StoredJournal journal,
      List<JournalEntry> accepted,
      List<MaskedEdit.Text> edited) {
    List<JournalEntry> entries =
        withProtections(
            journal.entries(),
            new DisclosureGate(context, edited)
                .pass(Optional.of(row), journal.entries(), accepted));
    List<JournalEntry> all = journal.entries().plus(entries);
    Optional<DerivedCase> before = context.data().cases().alreadyDerived(row.id(), journal);
    JournalWriter writer = context.writer();
    JournalWriter.Appended stored =
        writer.appendAndReturnStored(
            row.id(), entries, journal.head(), context.caller().framework());
    ByteString head = stored.head();
    DerivedCase derived;
    if (latest(all).isAfter(context.now())) { // a current assessment would omit the new entries
      context.data().cases().markChanged(row.id());
      derived = derived(row.id(), all);
    } else {
      derived =
          context
              .data()
              .cases()
              .appended(row.id(), stored, context.now())
              .map(LoadedCase::derived)
              .orElseGet(() -> derived(row.id(), all));
    }
    writer.updateCase(row.id(), head, derived);
    CaseUpdate update = new CaseUpdate(row.id(), all, entries, before, derived);
    CaseListeners.publish(context, update);
    boolean conflicted = conflictCarrier().afterChange(row, journal.entries(), derived);
    boolean carried =
        protectionCarrier().follow(row.id(), journal.entries(), derived.caseFile().journal());
    List<JournalEvent> questions = new SearchQuestions(context, update).raised();
    if (!questions.isEmpty()) {
      return new CaseCommandHandler(context.forFollowUp())
          .append(row, context.load(row.id()).journal(), questions);
    }
    return carried || conflicted
        ? reloaded(row)
        : new UpdatedCase(row, all, derived.assessment(), head);
  }

  ConflictCarrier conflictCarrier() {
    return new ConflictCarrier(ReferralSource.of(context.request()));
  }

  ProtectionCarrier protectionCarrier() {
    return new ProtectionCarrier(ReferralSource.of(context.request()));
  }

  UpdatedCase reloaded(CaseRow row) {
    LoadedCase loaded = context.load(row.id());
    return new UpdatedCase(
        row, loaded.journal().entries(), loaded.assessment(), loaded.journal().head());
  }

  List<JournalEntry> withProtections(List<JournalEntry> journal, List<JournalEntry> added) {
    return new ProtectionRecorder(context.data()).follow(journal, added);
  }

  DerivedCase derived(String id, List<JournalEntry> all) {
    CaseFile appended = context.data().asCaseFile(id, all);
    return new DerivedCase(appended, Engine.assess(appended, latest(all), context.now()));
  }

  /** Returns the current time, or the last entry's recorded time if clock skew makes that later. */
  public Instant latest(List<JournalEntry> all) {
    Instant last = all.get(all.size() - 1).metadata().recorded();
    return last.isAfter(context.now()) ? last : context.now();
  }

  /** Appends the events of a command. The caller has checked the access to the case. */
  public UpdatedCase onCase(
      CaseRow row, PartnershipData.StoredJournal journal, CaseCommand command) {
    if (command instanceof ErasureCommand.Erase erase) {
      return new CaseEraser(this).erase(row, journal, erase);
    }
    List<JournalEvent> events = toEvents(row, journal, command);
    JournalEvent event = events.get(0);
    if (event instanceof DecisionEvent.MemberAgreed agreed && agreed.agreedEvent().isPresent()) {
      // the agreement of the last required member also records the body's decision
      LoadedCase loaded = context.load(row);
      for (JournalEvent act :
          MemberResponses.completedBy(
              agreed, context.person(), loaded.caseFile(), loaded.assessment())) {
        Optional<UpdatedCase> together = appendIfAccepted(row, journal, List.of(event, act));
        if (together.isPresent()) {
          return together.get();
        }
      }
    }
    if (event instanceof CorrectionEvent.Corrected correction
        && correction.field().equals(CorrectionEvent.Corrected.WITHDRAWN)) {
      RequestContext.OpenedCase opened = context.openCase(row.reference());
      keepReadReturn(opened, correction.sequence());
      ReferralWithdrawal.requireNotTakenOn(opened, correction.sequence());
      Optional<CaseReferral> referral =
          ReferralWithdrawal.referralAt(opened.caseFile(), correction.sequence());
      if (referral.isPresent()) {
        return new ReferralWithdrawal(context, opened, referral.get()).apply(correction);
      }
      return withdraw(row, journal, correction);
    }
    UpdatedCase updated = append(row, journal, events);
    requireAddressShown(event, journal.entries(), updated);
    return updated;
  }

  /** An answer that asks only for an address to be shown must not succeed while it stays hidden. */
  private void requireAddressShown(JournalEvent event, Journal before, UpdatedCase after) {
    Optional<String> member = WarnedAddresses.memberOf(event);
    PersonWarnings given = PersonWarnings.NONE.after(event.answers());
    if (member.isEmpty()
        || given.any()
        || given.answer().isEmpty()
        || WarnedAddresses.holdsFacts(event)) {
      return;
    }
    Meanings meanings = context.data().history().meanings();
    WarnedAddresses was = WarnedAddresses.in(before, meanings);
    if (was.hides(member.get(), Long.MAX_VALUE)
        && !was.of(member.get()).hidesAddress()
        && WarnedAddresses.in(Journal.of(after.entries()), meanings)
            .hides(member.get(), Long.MAX_VALUE)) {
      throw RollbackException.refused(
          Reason.input(
                  FamilyFields.HIDE_ADDRESS,
                  "This address stays hidden, because it may be the same house as one that is hidden for someone else.")
              .withRemedy(
                  "Check the protections. If that person lives elsewhere, record their address first."));
    }
  }

  /** Withdraws an entry and, if it is an uploaded return, its original. */
  public UpdatedCase withdraw(
      CaseRow row, PartnershipData.StoredJournal journal, CorrectionEvent.Corrected withdrawal) {
    List<JournalEvent> events = new ArrayList<>(List.of(withdrawal));
    if (journal
                .entries()
                .find(withdrawal.sequence())
                .filter(KnownEntry::isActive)
                .map(KnownEntry::event)
                .orElse(null)
            instanceof ProgressEvent.StepDone sent
        && new Value.YesNo(true).equals(withdrawal.answers().get(withdrawal.field()))) {
      UploadedReturn.withdrawalOfOriginal(sent, journal.entries()).ifPresent(events::add);
    }
    return append(row, journal, events);
  }

  /**
   * An agency cannot withdraw a return that has been read. The business unit can, if it is in the
   * wrong case.
   */
  private void keepReadReturn(RequestContext.OpenedCase opened, long sequence) {
    for (JournalEntry entry : opened.journal().entries()) {
      if (entry.sequence() == sequence
          && entry.event() instanceof ProgressEvent.StepDone sent
          && sent.agency().isPresent()
          && !context.caller().inBusinessUnit()
          && Authority.at(context.now(), context.data().history(), opened.caseFile().appointments())
              .represents(context.person(), sent.agency().get())) {
        new ReturnReadCheck(context.request(), opened, sent.review())
            .requireUnread(entry, sent.agency().get());
      }
    }
  }

  private List<JournalEvent> toEvents(
      CaseRow row, PartnershipData.StoredJournal journal, CaseCommand command) {
    if (command instanceof DelayCommand delayCommand) {
      return List.of(DelayEventMapper.eventFor(delayCommand));
    }
    if (command instanceof TargetCommand.SetTargets targets) {
      return TargetEventMapper.eventsFor(targets);
    }
    if (command instanceof ReviewCommand reviewCommand) {
      return new ReviewEventMapper(context, row, journal).eventsFor(reviewCommand);
    }
    if (command instanceof AgencyCommand agencyCommand) {
      return new AgencyRequestEventMapper(context, row.id(), journal).eventsFor(agencyCommand);
    }
    if (command instanceof ActionCommand actionCommand) {
      return new ActionEventMapper(context, journal).eventsFor(actionCommand);
    }
    if (command instanceof ProposalCommand proposalCommand) {
      return new ProposalEventMapper(context, PlanProposals.in(journal.entries()))
          .eventsFor(proposalCommand);
    }
    if (command instanceof ProgressCommand progressCommand) {
      return new ProgressEventMapper(context, row).eventsFor(progressCommand);
    }
    if (command instanceof DecisionCommand decisionCommand) {
      return List.of(DecisionEventMapper.eventFor(decisionCommand));
    }
    if (command instanceof CorrectionCommand correctionCommand) {
      return List.of(new CorrectionEventMapper(context, journal).eventFor(correctionCommand));
    }
    if (command instanceof ProceedingsCommand.UpdateProceedings update) {
      return List.of(ProceedingsEventMapper.eventFor(update));
    }
    if (command instanceof ContactCommand contactCommand) {
      return List.of(new ContactEventMapper(context, journal.entries()).eventFor(contactCommand));
    }
    if (command instanceof FamilyCommand.RecordDeath death) {
      return new DeathEventMapper(context, row).eventsFor(death);
    }
    if (command instanceof FamilyCommand.WithdrawDeath withdrawal) {
      return new DeathEventMapper(context, row).eventsFor(withdrawal);
    }
    if (command instanceof FamilyCommand familyCommand) {
      return FamilyEventMapper.eventsFor(familyCommand, journal.entries());
    }
    if (command instanceof ScrutinyCommand scrutinyCommand) {
      return List.of(ScrutinyEventMapper.eventFor(scrutinyCommand, () -> context.load(row)));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }
}
