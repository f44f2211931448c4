package org.candour.application.common.journal;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.Store;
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
import org.candour.domain.rule.Reason;

/**
 * Refuses entries and policies that the previous release cannot read, or would miscount, while one
 * of its nodes is serving. A node shows that it is serving by taking its release's lease at every
 * readiness probe.
 */
public final class RollingUpgrade {
  public static final String READINESS_LEASE = "ready-2";
  public static final String PREVIOUS_READINESS_LEASE = "ready";

  /** The kinds of entry that this release adds. */
  public static final Set<Class<? extends JournalEvent>> NEW_EVENTS =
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

  private static final Duration LONGEST_PROBE_INTERVAL = Duration.ofMinutes(1);

  private RollingUpgrade() {}

  static void requireReadable(JournalEntry entry, Store.Tx tx) {
    if (isNew(entry.event())
        || entry.verdict().has(EntryFlag.Kind.OUTSIDE)
        || continuesHistory(entry.event())) {
      requireFinished(tx);
    }
  }

  /** Refuses a policy in which a member chairs, while a node that cannot parse it is serving. */
  public static void requireReadable(Framework policy, Store.Tx tx) {
    if (policy.bodies().values().stream().anyMatch(each -> namesMember(each.body().chair()))) {
      requireFinished(tx);
    }
  }

  private static boolean namesMember(ChairRule rule) {
    return rule.member().isPresent()
        || (rule instanceof ChairAlone alone && namesMember(alone.chair()))
        || (rule instanceof ChairWithVice both && namesMember(both.vice()));
  }

  /** The previous release would count both the imported row and the case or action it became. */
  private static boolean continuesHistory(JournalEvent event) {
    return (event instanceof HistoryEvent.HistoryImported imported && imported.rows() == 0)
        || (event instanceof ActionPlanEvent.ActionAgreed agreed
            && agreed.answers().containsKey(ActionPlanEvent.ActionAgreed.IMPORTED));
  }

  private static void requireFinished(Store.Tx tx) {
    if (isUnderWay(tx)) {
      Reason reason =
          Reason.integrity(
                  "upgrade", "This cannot be recorded while the service is being upgraded.")
              .withRemedy("Try again in a few minutes.");
      throw RollbackException.refused(reason);
    }
  }

  /** The previous release also refuses an entry of a known kind that has a new field. */
  private static boolean isNew(JournalEvent event) {
    return NEW_EVENTS.contains(event.getClass())
        || (event instanceof ReviewEvent.ReviewOpened opened
            && opened.agency().isEmpty()
            && opened.answers().containsKey(Referrer.ORGANISATION))
        || (event instanceof ScrutinyEvent.ScrutinyNoted noted && noted.about().isPresent())
        || (event instanceof ReportEvent.ReportSubmitted submitted
            && submitted.layout().isPresent());
  }

  /** A probe from before this node started may have come from the process that it replaced. */
  private static boolean isUnderWay(Store.Tx tx) {
    long millis =
        Math.min(
            ManagementFactory.getRuntimeMXBean().getUptime(), LONGEST_PROBE_INTERVAL.toMillis());
    return tx.repository(LeaseRepository.class)
        .wasHeldWithin(PREVIOUS_READINESS_LEASE, Duration.ofMillis(millis));
  }
}
