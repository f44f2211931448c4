package org.candour.application.common.journal;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.Store;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.OldestReader;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MinutesEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReportStatus;

/**
 * Refuses entries and policies that an earlier release cannot read, or would miscount, while one of
 * its nodes is serving. A node shows that it is serving by taking its release's lease at every
 * readiness probe. An operator may skip a release, so each lease since 1.0.0 is checked. Nodes from
 * before that must be stopped for an upgrade.
 */
public final class RollingUpgrade {
  public static final String READINESS_LEASE = "ready-5";
  public static final String RELEASE_1_2_LEASE = "ready-4";
  public static final String RELEASE_1_1_LEASE = "ready-3";
  public static final String RELEASE_1_0_LEASE = "ready-2";

  /** The kinds of entry that no release has yet. */
  public static final Set<Class<? extends JournalEvent>> NEW_EVENTS =
      Set.of(
          ActionPlanEvent.ActionTimeDeclined.class,
          ActionPlanEvent.ActionTimeRequested.class,
          AgencyEvent.AgenciesLeftOut.class,
          ReviewEvent.ReviewContinued.class,
          QuestionEvent.QuestionAsked.class,
          QuestionEvent.QuestionChased.class,
          QuestionEvent.QuestionReplied.class,
          QuestionEvent.QuestionWithdrawn.class,
          ScrutinyAuditEvent.JointAuditJoined.class,
          MeetingEvent.AgendaOrdered.class,
          CommentEvent.DraftSentToAgency.class,
          CommentEvent.FactCheckDeclined.class,
          CommentEvent.FactCheckProposed.class,
          MeetingEvent.MeetingModeChanged.class,
          ProposalEvent.ActionProposed.class,
          ProposalEvent.ProposalAdopted.class,
          ProposalEvent.ProposalRemoved.class,
          ProposalEvent.RecommendationProposed.class,
          ScrutinyEvent.DecisionChallenged.class,
          ScrutinyEvent.DecisionReopened.class,
          ProtectionEvent.ProtectionCarried.class,
          ProtectionEvent.ProtectionReviewed.class);

  private static final Set<Class<? extends JournalEvent>> RELEASE_1_2_EVENTS =
      Set.of(ReviewEvent.ReviewEndedEarly.class);

  private static final Set<Class<? extends JournalEvent>> RELEASE_1_1_EVENTS =
      Set.of(
          ReviewEvent.CasePassedOn.class,
          DelayEvent.DelayStarted.class,
          DelayEvent.DelayReviewed.class,
          DelayEvent.DelayEnded.class,
          FurtherReferralEvent.ReferralAdded.class,
          FurtherReferralEvent.PersonReferred.class,
          FurtherReferralEvent.FactsReferred.class,
          PublicReferralEvent.PublicReferralRedacted.class,
          PublicReferralEvent.ReferralConflictRecorded.class,
          ReportEvent.ReportTextChecked.class,
          ProtectionEvent.ProtectionsRecorded.class);

  private static final Duration LONGEST_PROBE_INTERVAL = Duration.ofMinutes(1);

  private static final Reason UPGRADING =
      Reason.integrity("upgrade", "This cannot be recorded while the service is being upgraded.")
          .withRemedy("Try again in a few minutes.");

  private RollingUpgrade() {}

  static void requireReadable(JournalEntry entry, Store.Tx tx) {
    JournalEvent event = entry.event();
    if (refuses(event.getClass(), tx)
        || (asksAboutAddress(event) && isOlderServing(OldestReader.UNRELEASED, tx))
        || (needsSummaryPage(event) && isOlderServing(OldestReader.UNRELEASED, tx))
        || (labelsFiles(event) && isOlderServing(OldestReader.UNRELEASED, tx))
        || (answersInReport(event) && isOlderServing(OldestReader.RELEASE_1_1, tx))) {
      throw RollbackException.refused(UPGRADING);
    }
  }

  /**
   * Returns an event as it can be recorded now. To an earlier release every mark or warning hides
   * the address, so a "yes" beside one is left out rather than holding it up.
   */
  public static JournalEvent recordable(JournalEvent event, Store.Tx tx) {
    return asksAboutAddress(event) ? event.withAnswers(recordable(event.answers(), tx)) : event;
  }

  /**
   * The same for minutes. An earlier release would show the chair the first layout, so those are
   * the words that are sent.
   */
  public static MinutesEvent.MinutesSent recordable(MinutesEvent.MinutesSent sent, Store.Tx tx) {
    return isOlderServing(OldestReader.UNRELEASED, tx)
        ? new MinutesEvent.MinutesSent(sent.meeting(), sent.chair(), sent.texts())
        : sent;
  }

  /** The same for a referral that waits for the business unit. It refuses any other answer. */
  public static ReferralCommand.Refer recordable(ReferralCommand.Refer referral, Store.Tx tx) {
    return new ReferralCommand.Refer(
        referral.type(),
        referral.agency(),
        referral.facts(),
        referral.answers(),
        referral
            .family()
            .map(
                family ->
                    new ReferralCommand.ReferredFamily(
                        requireRecordable(family.subject(), tx),
                        family.relatives().stream()
                            .map(details -> requireRecordable(details, tx))
                            .toList(),
                        family.subjects())));
  }

  private static Map<String, Value> requireRecordable(Map<String, Value> details, Store.Tx tx) {
    Map<String, Value> rest = recordable(details, tx);
    if (rest.containsKey(FamilyFields.HIDE_ADDRESS)
        && isOlderServing(OldestReader.UNRELEASED, tx)) {
      throw RollbackException.refused(UPGRADING);
    }
    return rest;
  }

  private static Map<String, Value> recordable(Map<String, Value> details, Store.Tx tx) {
    Map<String, Value> rest = new HashMap<>(details);
    return rest.remove(FamilyFields.HIDE_ADDRESS, new Value.YesNo(true))
            && PersonWarnings.needsAnswer(rest)
            && isOlderServing(OldestReader.UNRELEASED, tx)
        ? rest
        : details;
  }

  private static boolean asksAboutAddress(JournalEvent event) {
    return event.answers().containsKey(FamilyFields.HIDE_ADDRESS)
        && WarnedAddresses.memberOf(event).isPresent()
        && !WarnedAddresses.holdsFacts(event);
  }

  /** Refuses a policy while a node that cannot parse it is serving. */
  public static void requireReadable(Framework policy, Store.Tx tx) {
    if (refusal(policy, tx).isPresent()) {
      throw RollbackException.refused(UPGRADING);
    }
  }

  /** Returns why a policy cannot be stored yet, if a node that cannot parse it is serving. */
  public static Optional<Reason> refusal(Framework policy, Store.Tx tx) {
    return isOlderServing(policy.edition().oldestReader(), tx)
        ? Optional.of(UPGRADING)
        : Optional.empty();
  }

  /** Whether an entry of this kind would be refused now. */
  public static boolean refuses(Class<? extends JournalEvent> kind, Store.Tx tx) {
    return isOlderServing(oldestReader(kind), tx);
  }

  private static OldestReader oldestReader(Class<? extends JournalEvent> kind) {
    if (NEW_EVENTS.contains(kind)) {
      return OldestReader.UNRELEASED;
    }
    if (RELEASE_1_2_EVENTS.contains(kind)) {
      return OldestReader.RELEASE_1_2;
    }
    return RELEASE_1_1_EVENTS.contains(kind) ? OldestReader.RELEASE_1_1 : OldestReader.RELEASE_1_0;
  }

  private static boolean isOlderServing(OldestReader reader, Store.Tx tx) {
    return switch (reader) {
      case RELEASE_1_0 -> false;
      case RELEASE_1_1 -> isServing(RELEASE_1_0_LEASE, tx);
      case RELEASE_1_2 ->
          isServing(RELEASE_1_1_LEASE, tx) || isOlderServing(OldestReader.RELEASE_1_1, tx);
      case UNRELEASED ->
          isServing(RELEASE_1_2_LEASE, tx) || isOlderServing(OldestReader.RELEASE_1_2, tx);
    };
  }

  /** A probe from before this node started may have come from the process that it replaced. */
  private static boolean isServing(String lease, Store.Tx tx) {
    long millis =
        Math.min(
            ManagementFactory.getRuntimeMXBean().getUptime(), LONGEST_PROBE_INTERVAL.toMillis());
    return tx.repository(LeaseRepository.class).wasHeldWithin(lease, Duration.ofMillis(millis));
  }

  /** Release 1.2.0 would print the report in other words, and without the text of these boxes. */
  private static boolean needsSummaryPage(JournalEvent event) {
    return ReportStatus.signerOf(event).isPresent()
        ? ReportStatus.layoutOf(event) >= ReportStatus.FIRST_WITH_SUMMARY
        : ReportBoxIds.savedBy(event).findAny().isPresent();
  }

  /** Release 1.2.0 would drop the labels, and count a copy as a report that was kept back. */
  private static boolean labelsFiles(JournalEvent event) {
    return event instanceof PublicationEvent.ReleasePrepared draft
        && draft.files().stream().anyMatch(file -> draft.kindOf(file) != PublishedFileKind.OTHER);
  }

  /** Release 1.0.0 would print the report without these answers. */
  private static boolean answersInReport(JournalEvent event) {
    return event instanceof ReportEvent.ReportSectionSaved
        && event.answers().keySet().stream()
            .anyMatch(
                key ->
                    key.startsWith(ReportEvent.ReportSectionSaved.ANSWER)
                        || key.startsWith(ReportEvent.ReportSectionSaved.RECOMMENDATION));
  }
}
