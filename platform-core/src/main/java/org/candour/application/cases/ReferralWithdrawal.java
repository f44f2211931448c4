package org.candour.application.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.referral.ReferralCodec;
import org.candour.application.common.referral.ReferralEvents;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Reason;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.KnownEntry;
import org.candour.proof.ByteString;

/**
 * Takes a referral out of the case that it was added to. A duplicate case's referral reopens that
 * case, and any other waits for a decision.
 */
record ReferralWithdrawal(
    CommandContext context, RequestContext.OpenedCase opened, CaseReferral referral) {

  /** Returns the further referral that an entry added, unless the case was opened from it. */
  static Optional<CaseReferral> referralAt(CaseFile caseFile, long sequence) {
    var referrals = new CaseReferrals(caseFile.journal(), caseFile.frameworks().versions());
    return referrals
        .find(sequence)
        .filter(
            found ->
                found.acceptance().isEmpty()
                    && found.entry().event() instanceof FurtherReferralEvent.ReferralAdded);
  }

  CaseCommandHandler.UpdatedCase apply(Corrected withdrawal) {
    var merge = new MergedReferral(opened.caseFile(), opened.assessment().facts(), referral);
    List<JournalEvent> events = new ArrayList<>(List.of(withdrawal));
    if (context.caller().inBusinessUnit()) {
      events.addAll(merge.undoing());
    }
    CaseCommandHandler.UpdatedCase updated = new CaseCommandHandler(context).append(opened, events);
    // Checked last, because it reveals what the entry is.
    if (!context.caller().inBusinessUnit()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can withdraw a referral.")
              .withRemedy("Ask the business unit to withdraw it."));
    }
    String reference = added().referral();
    Optional<CaseRow> duplicate = context.data().caseOf(reference);
    if (duplicate.isPresent()) {
      return reopenDuplicate(duplicate.get())
          ? new CaseCommandHandler(context).reloaded(opened.row())
          : updated;
    }
    Optional<PublicReferralRow> row = referrals().find(context.partnership(), reference);
    if (row.isEmpty()) {
      listTyped(reference);
      reopen(reference, merge.entries());
    } else if (row.flatMap(PublicReferralRow::decided)
        .flatMap(PublicReferralRow.Decided::caseId)
        .equals(Optional.of(opened.row().id()))) {
      reopen(reference, merge.entries());
    }
    return updated;
  }

  /**
   * Reopens and unlinks the case that the referral came from, and returns whether it was closed.
   */
  private boolean reopenDuplicate(CaseRow row) {
    LoadedCase loaded = context.load(row);
    Optional<CaseClosure> closure = loaded.assessment().closure().filter(CaseClosure::takenOn);
    if (closure.isEmpty() || RetentionStatus.ended(loaded.journal().entries()).isPresent()) {
      return false;
    }
    RequestContext.OpenedCase duplicate =
        context
            .request()
            .open(row)
            .orElseThrow(
                RollbackException.refusal(
                    Reason.authority("You cannot open the case that this referral would reopen.")
                        .withRemedy("Ask a colleague to withdraw it.")));
    new CaseCommandHandler(context.forFollowUp())
        .append(duplicate, Corrected.withdrawalOf(closure.get().sequence()));
    if (CaseLinks.in(opened.journal().entries()).containsKey(row.reference())) {
      new CaseLinkHandler(context.request())
          .apply(
              context.openCase(opened.row().reference()),
              new CaseLinkCommand.UnlinkCase(row.reference()));
    }
    return true;
  }

  /** A referral that was typed straight into the case has never been on the waiting list. */
  private void listTyped(String reference) {
    ByteString answers = ReferralCodec.write(asSent());
    referrals()
        .add(
            context.partnership(),
            new PublicReferralRow(
                reference,
                referral.type(),
                referral.framework().version(),
                referral.received().start(),
                PublicReferralRow.State.WAITING,
                false,
                Optional.empty()),
            new PublicReferralRepository.Content(answers, List.of(), ""),
            ByteString.utf8(reference).sha256(),
            Optional.empty());
  }

  /** Refuses to reopen a duplicate by itself, which would leave its referral in two live cases. */
  static void requireNotTakenOn(RequestContext.OpenedCase opened, long sequence) {
    if (opened
        .assessment()
        .closure()
        .filter(closure -> closure.takenOn() && closure.sequence() == sequence)
        .isPresent()) {
      throw RollbackException.refused(
          Reason.integrity("place", "This case cannot be reopened here.")
              .withRemedy(
                  "The business unit can reopen it by withdrawing the entry that added its referral."));
    }
  }

  /**
   * The case's conflicts and legal hold may be there because of this referral, so it keeps them.
   */
  private void reopen(String reference, List<KnownEntry> entries) {
    referrals()
        .reopen(
            context.partnership(),
            reference,
            new PublicReferralRepository.Content(
                ReferralCodec.write(asSent()),
                entries.stream().flatMap(entry -> file(entry.event()).stream()).toList(),
                ""));
    if (!AccessEngine.access(opened.caseFile()).excluded().isEmpty()) {
      context
          .repository(ReferralAccessRepository.class)
          .addMatches(context.partnership(), opened.row().id(), List.of(reference));
    }
    if (RetentionStatus.hold(opened.journal().entries()).isPresent()) {
      Value reason = new Value.Text("Carried over from the case that it was withdrawn from.");
      var held =
          new PublicReferralEvent.PublicReferralHandled(
              reference,
              PublicReferralEvent.Handling.HOLD_PLACED,
              Map.of(PublicReferralEvent.REASON, reason));
      PartnershipJournal.append(context.forFollowUp(), List.of(held));
      referrals().hold(context.partnership(), reference, true);
    }
  }

  /** A case holds a question that is also a fact only once, and lists an unlisted referrer. */
  private ReferralCommand.Refer asSent() {
    // This includes anyone whose own entry has already been withdrawn.
    CaseReferral whole =
        new CaseReferrals(opened.caseFile().journal(), opened.caseFile().frameworks().versions())
            .containing(added())
            .orElseThrow();
    ReferralCommand.Refer held = ReferralEvents.asSent(whole);
    Map<String, Value> answers = new HashMap<>(held.answers());
    referral.framework().pathway(held.type()).stream()
        .flatMap(type -> type.referral().questions().stream())
        .map(question -> question.field().id())
        .forEach(
            id ->
                Optional.ofNullable(held.facts().get(id))
                    .ifPresent(value -> answers.putIfAbsent(id, value)));
    boolean inPolicy =
        referral.framework().policyAgencies().stream()
            .anyMatch(agency -> agency.id().equals(held.agency()));
    if (!inPolicy) {
      answers.putIfAbsent(Referrer.ORGANISATION, new Value.Text(whole.from()));
    }
    return new ReferralCommand.Refer(
        held.type(), inPolicy ? held.agency() : "", held.facts(), answers, held.family());
  }

  /** An erased file has no name. */
  private static Optional<ReferralFile> file(JournalEvent event) {
    Facts about = new Facts(event.answers());
    return event
        .attachedFile()
        .filter(file -> about.of(AttachedFile.NAME).open() instanceof Value.Text)
        .map(
            file ->
                new ReferralFile(
                    file,
                    about.of(AttachedFile.NAME).displayText(),
                    about.of(AttachedFile.HASH).displayText()));
  }

  private FurtherReferralEvent added() {
    return (FurtherReferralEvent) referral.entry().event();
  }

  private PublicReferralRepository referrals() {
    return context.repository(PublicReferralRepository.class);
  }
}
