package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.retention.RetentionStatus;

/** Gives a case the conflicts of interest and the legal hold of a referral that it takes in. */
record ProtectionTransfer(CommandContext context, PublicReferralRow referral) {
  /** Call while the referral is still stored as waiting. */
  void to(String caseId) {
    var now =
        new CommandContext(context.request(), context.options().forFollowUp(), context.fileTexts());
    LoadedCase target = load(caseId);
    Set<PersonId> declared = Engine.access(target.caseFile()).conflicts().keySet();
    Map<String, Value> reason =
        Map.of(
            AccessRecord.REASON,
            new Value.Text("Carried over from referral " + referral.reference() + "."));
    List<JournalEvent> events = new ArrayList<>();
    ReferralAccess.of(context.request()).exclusions(referral).stream()
        .filter(this::isConflict)
        .map(ReferralAccessRepository.Exclusion::person)
        .distinct()
        .filter(person -> !declared.contains(person))
        .forEach(person -> events.add(new AccessEvent.ConflictDeclared(person, reason)));
    if (referral.held() && RetentionStatus.hold(target.journal().entries()).isEmpty()) {
      events.add(new RetentionEvent.HoldPlaced(Optional.empty(), Optional.empty(), reason));
    }
    if (!events.isEmpty()) {
      new CaseCommandHandler(now)
          .append(
              context.tx().cases().byId(context.partnership(), caseId).orElseThrow(),
              target.journal(),
              events);
    }
    if (referral.held()) {
      context.tx().cases().updateRetention(context.partnership(), caseId, true, false);
      context
          .tx()
          .repository(PublicReferralRepository.class)
          .hold(context.partnership(), referral.reference(), false);
    }
  }

  /** A blind audit also closes a case, but is no conflict. */
  private boolean isConflict(ReferralAccessRepository.Exclusion exclusion) {
    return exclusion
        .caseId()
        .map(id -> Engine.access(load(id).caseFile()).conflicts().containsKey(exclusion.person()))
        .orElse(true);
  }

  private LoadedCase load(String caseId) {
    return context.data().cases().load(caseId, context.now());
  }
}
