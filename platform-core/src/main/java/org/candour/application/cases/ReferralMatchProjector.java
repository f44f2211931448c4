package org.candour.application.cases;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.referral.ReferralMatcher;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.CommandContext;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PublicReferralNotifier;
import org.candour.domain.journal.AccessEvent;
import org.candour.engine.Engine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.CasePeople;

/** Closes referrals when a case gains an exclusion, or the people in such a case change. */
final class ReferralMatchProjector implements CaseListener {
  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (!hasExclusions(update.derived().caseFile())) {
      return;
    }
    CasePeople after = ReferralMatcher.people(update.derived());
    Optional<CasePeople> before =
        update.before().filter(was -> hasExclusions(was.caseFile())).map(ReferralMatcher::people);
    if (!before.equals(Optional.of(after))
        || update.appended().stream()
            .anyMatch(entry -> entry.event() instanceof AccessEvent.ConflictDeclared)) {
      new ReferralMatcher(ReferralSource.of(context.request()))
          .matchCase(
              update.caseId(),
              Stream.concat(before.stream(), Stream.of(after)).distinct().toList());
      new PublicReferralNotifier(MailEnqueuer.of(context.request())).accessChanged();
    }
  }

  private static boolean hasExclusions(CaseFile caseFile) {
    return !Engine.access(caseFile).excluded().isEmpty();
  }
}
