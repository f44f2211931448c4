package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.duties.RecurringDutyProjector;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackWorkTrigger;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.application.work.log.LogService;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.NestedTransactionStore;
import org.eclipse.microprofile.config.Config;

/**
 * Writes everything that a demo partnership starts with in one transaction. Nobody sees part of it,
 * and a service that stops meanwhile leaves nothing behind.
 */
@SingletonBean
public class DemoPartnershipWriter {
  private final Config config;
  private final Store store;
  private final PolicyTextService texts;
  private final InstantSource present;
  private final FileStorageConfig files;

  @Inject
  public DemoPartnershipWriter(
      Config config,
      Store store,
      PolicyTextService texts,
      InstantSource present,
      FileStorageConfig files) {
    this.config = config;
    this.store = store;
    this.texts = texts;
    this.present = present;
    this.files = files;
  }

  /**
   * Writes a partnership unless it exists, as it does if only the response to an earlier commit was
   * lost. Returns a reason for each script that stopped early.
   */
  public List<String> write(PartnershipId partnership) {
    return writeWithout(partnership, List.of());
  }

  List<String> writeWithout(PartnershipId partnership, List<JsonNode> scripts) {
    return NestedTransactionStore.use(store, nested -> write(partnership, scripts, nested));
  }

  private List<String> write(PartnershipId partnership, List<JsonNode> leftOut, Store nested) {
    if (nested.inTransaction(tx -> tx.partnerships().find(partnership)).isPresent()) {
      return List.of();
    }
    // not the service's own cache, which must never hold uncommitted data
    ReferenceDataCache cache = new ReferenceDataCache(texts, opened -> present.instant());
    DemoClock clock = new DemoClock(present);
    Casework casework = new Casework(nested, cache, clock, files);
    AttachmentService attachments = new AttachmentService(nested, cache, clock, files);
    // Recurring duties are counted from the day of opening. An earlier one would make them overdue.
    PartnershipProvisioner provisioner =
        new PartnershipProvisioner(
            nested, texts, present, new InitialAppointmentService(nested, cache, clock));
    DemoDocuments documents =
        new DemoDocumentGenerator(
            attachments,
            new PackService(nested, cache, clock, files, new PackWorkTrigger()),
            new PublicationService(nested, cache, clock, files),
            new PublicPageService(nested, cache, clock, files),
            new QuestionService(nested, cache, clock, files),
            new LogService(nested, cache, clock, files));
    DemoPast past = new DemoPast(partnership, clock, leftOut);
    DemoSeeder seeder =
        new DemoSeeder(config, provisioner, casework, documents, clock, Optional.of(past));

    DemoHistory history = new DemoHistory(provisioner, casework, seeder);
    history.plan(partnership, past);
    new DemoReports(casework.matters(), casework.periodReports(), past, attachments)
        .seed(partnership);

    past.begin();
    List<String> stoppedEarly = new ArrayList<>();
    if (provisioner.bundled().contains(partnership)) {
      TenantUser manager = new TenantUser(partnership, seeder.manager(partnership).person());
      past.at(
          DemoPublicReferrals.TURNED_ON,
          () -> DemoPrivacyNotice.seed(casework.privacyNotices(), manager));
      new DemoPublicReferrals(
              casework.referralInbox(),
              casework.lists(),
              new PublicReferralService(nested, cache, clock, files),
              past)
          .seed(manager);
      stoppedEarly.addAll(seeder.open(partnership));
      stoppedEarly.addAll(seeder.addAudits(partnership));
      stoppedEarly.addAll(seeder.addLearning(partnership));
    }
    try {
      history.seed(partnership);
    } catch (IllegalStateException refused) {
      stoppedEarly.add("the history of " + partnership + ": " + refused.getMessage());
    }
    dropRepliesToReferrers(partnership, nested);
    new RecurringDutyProjector(nested, cache, clock).rebuild(partnership);
    casework.backfills().backfillCaseProjections(partnership);
    return stoppedEarly;
  }

  /** They were queued in the past, so they would expire and be listed as undelivered. */
  private void dropRepliesToReferrers(PartnershipId partnership, Store nested) {
    nested.inTransaction(
        tx -> {
          OutboxRepository outbox = tx.repository(OutboxRepository.class);
          List<String> replies =
              outbox.since(partnership, Instant.EPOCH).stream()
                  .filter(row -> row.kind().equals(MailKind.REFERRAL.code()))
                  .map(OutboxRow::id)
                  .toList();
          if (!replies.isEmpty()) {
            Instant now = present.instant().truncatedTo(ChronoUnit.MICROS);
            outbox.end(partnership, replies, OutboxRow.State.DROPPED, "", now);
          }
          return replies;
        });
  }
}
