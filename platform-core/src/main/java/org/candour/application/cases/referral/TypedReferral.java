package org.candour.application.cases.referral;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.ReferrerEmailCheck;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.referral.ReferralEvents;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.rule.Reason;
import org.candour.engine.Engine;
import org.candour.engine.validation.Proposal;

/** Adds a referral that the business unit has typed in to a case. */
record TypedReferral(CommandContext context, ReferralCommand.ReferIntoCase command) {
  /** Returns the reference of the case. */
  String add(List<ReferralFile> files) {
    ReferralJoin.requireBusinessUnit(context);
    String target = ReferralJoin.target(context, command.caseReference()).row().reference();
    ReferralCommand.Refer referral = requireValid(command.sent());
    var sent =
        new SentReferral(
            referral,
            context.caller().framework(),
            files.stream()
                .map(file -> ReferralFileStore.view(context.request(), file, context.now()))
                .toList());
    String reference = ReferralIntake.newReference(context.now());
    new ReferralJoin(context, reference, context.happened(), sent)
        .add(
            new PublicReferralCommand.AddReferral(
                reference, target, command.people(), command.warnings()),
            referral.agency());
    return target;
  }

  /**
   * Checks it as if it were to open a case. It opens no review, so a rule that yields to a reason
   * needs none.
   */
  private ReferralCommand.Refer requireValid(ReferralCommand.Refer referral) {
    if (context.data().cases().isMatter(referral.type())) {
      throw RollbackException.refused(Reason.input("type", "Select a type of review."));
    }
    ReferrerEmailCheck.require(referral.answers());
    Proposal opening = context.proposal(List.of());
    CommandContext.requireAccepted(
        Engine.validate(
            context.data().asCaseFile(Ids.next(context.now()), List.of()),
            new Proposal(
                ReferralEvents.of(referral),
                opening.happened(),
                opening.now(),
                opening.by(),
                opening.basis(),
                Optional.of("It joins a case"))));
    return referral;
  }
}
