package org.candour.application.common.journal;

import java.util.Set;
import org.candour.domain.body.ChairAlone;
import org.candour.domain.body.ChairRule;
import org.candour.domain.body.ChairWithVice;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.Referrer;

/** What release 1.0.0 began to store, and earlier releases cannot read or would miscount. */
final class Version1Additions {
  private static final Set<Class<? extends JournalEvent>> EVENTS =
      Set.of(
          DisclosureEvent.MatchesConfirmed.class,
          CaseLinkEvent.CaseLinked.class,
          CaseLinkEvent.CaseUnlinked.class,
          PersonEvent.SessionsEnded.class,
          PrivacyEvent.PrivacyNoticeSaved.class,
          PublicReferralEvent.ReferralFormSwitched.class,
          PublicReferralEvent.PublicReferralHandled.class,
          FamilyEvent.SubjectRecorded.class,
          FamilyEvent.SubjectWithdrawn.class,
          BusinessEvent.MeetingSubmitted.class,
          ReportEvent.ReportRedirected.class,
          AccessEvent.InviteeJoined.class,
          ProgressEvent.PackSent.class,
          ReturnEvent.ReturnClosed.class,
          ReturnEvent.ReturnUploaded.class,
          ReturnEvent.MoreTimeAsked.class,
          ReturnEvent.ColleagueProposed.class,
          ReturnEvent.ReturnProposalAnswered.class,
          ReturnEvent.ReturnRestricted.class);

  private Version1Additions() {}

  static boolean areUsedBy(JournalEntry entry) {
    return EVENTS.contains(entry.event().getClass())
        || hasNewField(entry.event())
        || entry.verdict().has(EntryFlag.Kind.OUTSIDE)
        || continuesHistory(entry.event());
  }

  /** Whether a member chairs one of the policy's bodies. */
  static boolean areUsedBy(Framework policy) {
    return policy.bodies().values().stream().anyMatch(each -> namesMember(each.body().chair()));
  }

  private static boolean namesMember(ChairRule rule) {
    return rule.member().isPresent()
        || (rule instanceof ChairAlone alone && namesMember(alone.chair()))
        || (rule instanceof ChairWithVice both && namesMember(both.vice()));
  }

  /** An earlier release would count both the imported row and the case or action it became. */
  private static boolean continuesHistory(JournalEvent event) {
    return (event instanceof HistoryEvent.HistoryImported imported && imported.rows() == 0)
        || (event instanceof ActionPlanEvent.ActionAgreed agreed
            && agreed.answers().containsKey(ActionPlanEvent.ActionAgreed.IMPORTED));
  }

  /** An earlier release also refuses an entry of a known kind that has a new field. */
  private static boolean hasNewField(JournalEvent event) {
    return (event instanceof ReviewEvent.ReviewOpened opened
            && opened.agency().isEmpty()
            && opened.answers().containsKey(Referrer.ORGANISATION))
        || (event instanceof ScrutinyEvent.ScrutinyNoted noted && noted.about().isPresent())
        || (event instanceof ReportEvent.ReportSubmitted submitted
            && submitted.layout().isPresent());
  }
}
