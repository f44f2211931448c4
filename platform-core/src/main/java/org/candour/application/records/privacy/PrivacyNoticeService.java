package org.candour.application.records.privacy;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.referral.OpenReferralForm;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.SavePrivacyNotice;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;

/** Reads and saves a partnership's privacy notice, which is the last one in its journal. */
public record PrivacyNoticeService(CommandRunner runner, QueryRunner queries) {

  /** Returns the notice, or empty if the user has no role in the partnership. */
  public Optional<PrivacyNotice> find(TenantUser user) {
    return queries.read(user, request -> notice(request, PartnershipJournal.of(request).journal()));
  }

  /**
   * Returns the notice for a visitor. Empty alike if it is not public and if there is no such
   * partnership.
   */
  public Optional<PrivacyNotice> findPublic(PartnershipId partnership) {
    return queries.store().inIdempotentTransaction(tx -> findPublic(partnership, tx));
  }

  private Optional<PrivacyNotice> findPublic(PartnershipId partnership, Store.Tx tx) {
    if (tx.partnerships().newest(partnership).isEmpty()) {
      return Optional.empty();
    }
    Instant now = queries.now();
    PartnershipData data = new PartnershipData(partnership, tx, queries.cache(), now);
    PartnershipJournal journal = new PartnershipJournal(partnership, tx, data, now);
    return data.history()
        .on(LondonTime.dayOf(now))
        .map(policy -> notice(journal, journal.journal(), policy))
        .filter(PrivacyNotice::isPublic);
  }

  /** Replaces the partnership's details. Only the business unit may. */
  public Outcome<PrivacyNotice> save(
      TenantUser user, SavePrivacyNotice command, CommandOptions options) {
    return runner.onPartnership(
        user, "privacy", command, options, context -> save(context, command), () -> find(user));
  }

  private static PrivacyNotice save(CommandContext context, SavePrivacyNotice command) {
    if (command.published() && SandboxId.isSandbox(context.partnership())) {
      throw RollbackException.refused(
          Reason.integrity("published", "A practice area cannot publish a privacy notice."));
    }
    Map<String, Value> answers = new HashMap<>();
    for (PrivacyDetail detail : PrivacyDetail.values()) {
      if (!command.text(detail).isBlank()) {
        answers.put(detail.key(), new Value.Text(command.text(detail).strip()));
      }
    }
    JournalEvent saved = new PrivacyEvent.PrivacyNoticeSaved(command.published(), answers);
    return notice(context.request(), PartnershipJournal.append(context, List.of(saved)));
  }

  private static PrivacyNotice notice(
      RequestContext request, PartnershipData.StoredJournal stored) {
    return notice(PartnershipJournal.of(request), stored, request.framework());
  }

  private static PrivacyNotice notice(
      PartnershipJournal journal, PartnershipData.StoredJournal stored, Framework policy) {
    PrivacyEvent.PrivacyNoticeSaved last = new PrivacyEvent.PrivacyNoticeSaved(false, Map.of());
    for (JournalEntry entry : stored.entries()) {
      if (entry.event() instanceof PrivacyEvent.PrivacyNoticeSaved saved) {
        last = saved;
      }
    }
    Map<PrivacyDetail, String> details = new EnumMap<>(PrivacyDetail.class);
    for (PrivacyDetail detail : PrivacyDetail.values()) {
      if (last.answers().getOrDefault(detail.key(), new Value.NotKnown()).open()
          instanceof Value.Text text) {
        details.put(detail, text.text());
      }
    }
    PartnershipId partnership = journal.partnership();
    boolean isPublic =
        !SandboxId.isSandbox(partnership)
            && (last.published()
                || PublicPageService.isOn(partnership, journal.tx())
                || OpenReferralForm.isOn(partnership, journal.data()));
    return new PrivacyNotice(
        partnership,
        policy.name(),
        details,
        last.published(),
        isPublic,
        RetentionSummary.of(policy));
  }
}
