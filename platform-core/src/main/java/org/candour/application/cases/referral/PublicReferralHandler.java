package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.carriers.ConflictCarrier;
import org.candour.application.cases.carriers.LiftedSourceListener;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.disclosure.ErasedDetails;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PublicReferralNotifier;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicReferralEvent.Handling;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.Engine;

/**
 * Handles the business unit's commands on public referrals. Each appends to the partnership's
 * journal as it was before the referral was read. Of two at once, one therefore has a write
 * conflict, and sees the other's decision when it is retried.
 */
final class PublicReferralHandler {
  private final CommandContext context;
  private final CaseService cases;
  private final PartnershipData.StoredJournal journal;
  private final PublicReferralRepository referrals;

  PublicReferralHandler(CommandContext context, CaseService cases) {
    this.context = context;
    this.cases = cases;
    this.journal = PartnershipJournal.of(context.request()).journal();
    this.referrals = context.repository(PublicReferralRepository.class);
  }

  void turn(boolean on) {
    if (on && SandboxId.isSandbox(context.partnership())) {
      throw refusal("A practice area cannot have a public form.");
    }
    if (on != OpenReferralForm.isOn(context.partnership(), context.data())) {
      append(new PublicReferralEvent.ReferralFormSwitched(on));
    }
  }

  void handle(PublicReferralCommand.OnReferral command) {
    PublicReferralView view =
        new PublicReferralReader(context.request())
            .view(command.referral())
            .orElseThrow(() -> RollbackException.notFound("referral"));
    if (command instanceof PublicReferralCommand.HoldReferral hold) {
      hold(unaccepted(view.item().row()), hold);
    } else if (command instanceof PublicReferralCommand.EraseReferral erase) {
      erase(unaccepted(view.item().row()), erase);
    } else if (command instanceof PublicReferralCommand.DeclineReferral decline) {
      decline(List.of(decline.referral()), decline.reason());
    } else {
      accept(view, command);
    }
  }

  void decline(List<String> references, String reason) {
    if (references.isEmpty()) {
      throw RollbackException.refused(
          Reason.input("referrals", "Select the referrals to decline."));
    }
    var reader = new PublicReferralReader(context.request());
    List<JournalEvent> events = new ArrayList<>();
    List<PublicReferralRow> rows = reader.open(references);
    if (rows.size() < references.size()) {
      throw RollbackException.notFound("referral");
    }
    for (PublicReferralRow row : rows) {
      requireWaiting(reader.item(row));
      // The reason may name people, so it is kept and erased with the referral.
      events.add(
          new PublicReferralEvent.PublicReferralHandled(
              row.reference(), Handling.DECLINED, Map.of()));
    }
    requireReason(reason);
    references.forEach(this::requireNotRedactedByCaller);
    append(events);
    for (String reference : references) {
      referrals.decline(context.partnership(), reference, decided(Optional.empty()), reason);
      emailOutcome(reference);
    }
  }

  /** One person cannot both decline a referral and erase from it, in either order. */
  private void requireNotRedactedByCaller(String reference) {
    if (journal
        .entries()
        .active(PublicReferralEvent.PublicReferralRedacted.class)
        .anyMatch(
            event -> event.reference().equals(reference) && event.by().equals(context.person()))) {
      throw refusal(
          "You erased a person from referral "
              + reference
              + ". Accept it, or ask a colleague to decline it.");
    }
  }

  private void emailOutcome(String reference) {
    new PublicReferralNotifier(MailEnqueuer.of(context.request()))
        .decided(reference, context.person());
  }

  private void accept(PublicReferralView view, PublicReferralCommand.OnReferral command) {
    requireWaiting(view.item());
    String reference = command.referral();
    append(new PublicReferralEvent.PublicReferralHandled(reference, Handling.ACCEPTED, Map.of()));
    var transfer = new ReferralTransfer(context, view.item(), view.sent().orElseThrow());
    String caseId;
    if (command instanceof PublicReferralCommand.AddReferral add) {
      caseId = transfer.toExistingCase(add);
    } else if (command instanceof PublicReferralCommand.AcceptAsLedElsewhere elsewhere) {
      caseId = transfer.toCaseLedElsewhere(cases, elsewhere);
    } else {
      caseId = transfer.toNewCase(cases, (PublicReferralCommand.AcceptReferral) command);
    }
    context.data().savedTexts().discard();
    PublicReferralRow row = view.item().row();
    if (row.held()) {
      ReferralJoin.carryHold(context, reference, caseId);
      referrals.hold(context.partnership(), reference, false);
    }
    var exclusions = ReferralAccess.of(context.request()).exclusions(row);
    referrals.accept(context.partnership(), reference, decided(Optional.of(caseId)));
    conflictCarrier().afterAcceptance(exclusions, caseId);
    emailOutcome(reference);
  }

  private ConflictCarrier conflictCarrier() {
    return new ConflictCarrier(ReferralSource.of(context.request()));
  }

  private PublicReferralRow.Decided decided(Optional<String> caseId) {
    return new PublicReferralRow.Decided(context.person(), context.now(), caseId);
  }

  private static void requireWaiting(ReferralInbox.Item item) {
    if (item.row().state() != PublicReferralRow.State.WAITING) {
      throw refusal(
          item.decidedBy().orElseThrow()
              + " has already "
              + (item.row().state() == PublicReferralRow.State.ACCEPTED ? "accepted" : "declined")
              + " referral "
              + item.row().reference()
              + ". Your decision was not recorded.");
    }
  }

  private UnacceptedReferral unaccepted(PublicReferralRow row) {
    return UnacceptedReferral.of(context.request(), row)
        .orElseThrow(
            () ->
                refusal(
                    row.state() == PublicReferralRow.State.ACCEPTED
                        ? "This referral is part of a case. Do this under Manage case."
                        : "This referral has already been erased."));
  }

  /**
   * Unlike in a case, the last member of the business unit may stand aside, and a scrutineer is
   * then told.
   */
  void recordConflict(PublicReferralCommand.RecordReferralConflict command) {
    var reader = new PublicReferralReader(context.request());
    PublicReferralRow row =
        reader.open(List.of(command.referral())).stream()
            .findFirst()
            .map(this::unaccepted)
            .orElseThrow(() -> RollbackException.notFound("referral"))
            .row();
    context.requireKnownPerson(command.person());
    append(
        new PublicReferralEvent.ReferralConflictRecorded(
            row.reference(), command.person(), command.conflicted()));
    if (reader.access().ownConflicts(row).contains(command.person()) == command.conflicted()) {
      throw RollbackException.refused(
          Reason.integrity(
              "person",
              command.conflicted()
                  ? "This conflict of interest has already been declared."
                  : "No conflict of interest is recorded for that person on this referral."));
    }
    context
        .repository(ReferralAccessRepository.class)
        .setConflict(
            context.partnership(), row.reference(), command.person(), command.conflicted());
    if (command.conflicted()) {
      conflictCarrier().afterDeclaration(row.reference(), command.person());
    } else {
      LiftedSourceListener.recheck(
          context, row.reference(), Set.of(ProtectionKey.conflict(command.person())));
    }
    new PublicReferralNotifier(MailEnqueuer.of(context.request())).accessChanged();
  }

  private void hold(UnacceptedReferral referral, PublicReferralCommand.HoldReferral hold) {
    PublicReferralRow row = referral.row();
    Map<String, Value> reason = Map.of(RetentionEvent.REASON, new Value.Text(hold.reason()));
    JournalEvent inCase =
        hold.held()
            ? new RetentionEvent.HoldPlaced(Optional.empty(), Optional.empty(), reason)
            : new RetentionEvent.HoldLifted(Optional.empty(), Optional.empty(), reason);
    CommandContext.requireAccepted(
        Engine.validate(
            referral.caseFile(),
            context.proposal(List.of(inCase)).notBefore(referral.caseFile().journal())));
    appendWithReason(row, hold.held() ? Handling.HOLD_PLACED : Handling.HOLD_LIFTED, hold.reason());
    referrals.hold(context.partnership(), row.reference(), hold.held());
  }

  private void erase(UnacceptedReferral referral, PublicReferralCommand.EraseReferral erase) {
    PublicReferralRow row = referral.row();
    if (row.state() == PublicReferralRow.State.WAITING) {
      throw refusal("Accept or decline this referral first.");
    }
    RollbackException.refuseIfAny(referral.erasureRefusal(context.request()));
    CaseIdentifiers erased =
        context.data().cases().identifiersIn("", referral.caseFile().journal()).ofPeople("");
    appendWithReason(row, Handling.ERASED, ErasedDetails.removeFromReason(erased, erase.reason()));
    referrals.erase(context.partnership(), row.reference());
  }

  private void appendWithReason(PublicReferralRow row, Handling handling, String reason) {
    append(
        new PublicReferralEvent.PublicReferralHandled(
            row.reference(),
            handling,
            Map.of(PublicReferralEvent.REASON, new Value.Text(requireReason(reason)))));
  }

  private void append(PublicReferralEvent event) {
    append(List.of(event));
  }

  private void append(List<JournalEvent> events) {
    PartnershipJournal.append(context.forFollowUp(), journal, events);
  }

  private static String requireReason(String reason) {
    if (reason.isBlank()) {
      throw RollbackException.refused(
          Reason.input(PublicReferralEvent.REASON, "Enter the reason."));
    }
    return reason;
  }

  private static RollbackException refusal(String message) {
    return RollbackException.refused(Reason.integrity("referral", message));
  }
}
