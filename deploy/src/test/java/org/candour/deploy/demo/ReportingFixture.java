package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.candour.application.Casework;
import org.candour.application.command.TenantUser;
import org.candour.application.files.AttachmentService;
import org.candour.application.files.FileKeys;
import org.candour.application.files.FileStorageConfig;
import org.candour.application.packs.PackService;
import org.candour.application.packs.PackWorkTrigger;
import org.candour.application.publication.PublicPageService;
import org.candour.application.publication.PublicationService;
import org.candour.application.request.Caller;
import org.candour.application.request.ReferenceDataCache;
import org.candour.application.store.Store;
import org.candour.application.store.history.HistoryRepository;
import org.candour.application.store.history.PastItem;
import org.candour.application.store.history.PastReview;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.summary.ActionSummary;
import org.candour.proof.ByteString;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.TemplateRenderer;

/** Test fixture: the bundled partnerships with their demo people, and a way to give them a past. */
final class ReportingFixture implements AutoCloseable {

  static final LocalDate TODAY = LocalDate.of(2026, 6, 10);

  final InstallationFixture installation = InstallationFixture.start();
  final Casework casework;
  final AttachmentService attachments;
  final PublicationService publications;
  final PublicPageService publicPage;

  private final AtomicLong millis = new AtomicLong();
  private final InstantSource clock =
      () -> Instant.parse("2026-06-10T09:00:00Z").plusMillis(millis.getAndIncrement());
  private final TemplateRenderer templates = new TemplateRenderer();
  private final DemoSeeder seeder;
  private int imported;

  ReportingFixture() throws Exception {
    Store store = installation.store();
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    FileStorageConfig storage =
        FileStorageConfig.of(new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])));
    casework = new Casework(store, cache, clock);
    attachments = new AttachmentService(store, cache, clock, storage);
    publications = new PublicationService(store, cache, clock, storage);
    publicPage = new PublicPageService(store, cache, clock, storage);
    PartnershipProvisioner provisioner =
        new PartnershipProvisioner(store, InstallationFixture.TEXTS, clock);
    seeder =
        new DemoSeeder(
            null,
            provisioner,
            casework,
            new DemoDocumentGenerator(
                attachments, new PackService(store, cache, clock, storage, new PackWorkTrigger())),
            clock);
    for (PartnershipId partnership : provisioner.bundled()) {
      provisioner.open(partnership);
      seeder.addPeople(partnership);
    }
  }

  static TenantUser user(String partnership, String person) {
    return new TenantUser(new PartnershipId(partnership), new PersonId(person));
  }

  void advance(Duration time) {
    millis.addAndGet(time.toMillis());
  }

  void addDemoCases(String partnership) {
    assertThat(seeder.runScripts(new PartnershipId(partnership))).isEmpty();
  }

  /**
   * Imports reviews that were each signed off 6 months later, with a finding and a completed
   * action.
   */
  void importReviews(TenantUser unit, int count, String type, String outcome, LocalDate received) {
    importReviews(unit, count, type, outcome, received, ActionSummary.Status.REPORTED_DONE);
  }

  /** The same, with actions that have this status. */
  void importReviews(
      TenantUser unit,
      int count,
      String type,
      String outcome,
      LocalDate received,
      ActionSummary.Status status) {
    List<PastReview> reviews = new ArrayList<>();
    Optional<LocalDate> signedOff = Optional.of(received.plusMonths(6));
    Optional<LocalDate> done = Optional.of(received.plusMonths(7));
    for (int index = 0; index < count; index++) {
      String id = "%026d".formatted(++imported);
      List<PastItem> items =
          List.of(
              new PastItem(
                  "F" + id.substring(1),
                  PastItem.Kind.FINDING,
                  "1",
                  "",
                  "Concerns were not shared.",
                  List.of("information-sharing"),
                  false,
                  PastItem.Progress.NONE,
                  "",
                  ""),
              new PastItem(
                  "A" + id.substring(1),
                  PastItem.Kind.ACTION,
                  "1",
                  "",
                  "Agree a protocol.",
                  List.of(),
                  false,
                  new PastItem.Progress(
                      "icb",
                      status,
                      done,
                      done.filter(day -> !status.isOpen()),
                      Optional.of(ActionPlanEvent.ImpactChecked.Result.IMPROVED),
                      done),
                  "",
                  ""));
      reviews.add(
          new PastReview(
              id,
              "OLD-" + imported,
              type,
              "Private title",
              outcome,
              new PastReview.Dates(
                  received,
                  Optional.of(received.plusDays(7)),
                  Optional.empty(),
                  signedOff,
                  Optional.empty(),
                  done),
              List.of(),
              "",
              "",
              TODAY,
              items));
    }
    installation
        .store()
        .inTransactionWithRetry(
            tx -> {
              tx.repository(HistoryRepository.class).save(unit.partnership(), reviews);
              return true;
            });
  }

  String render(Caller caller, String template, Object view) {
    return templates.render(
        template,
        Map.of(
            "page",
            Page.of(caller, MenuSection.BUSINESS, "Title"),
            "view",
            view,
            "csrf",
            Page.NO_FORM));
  }

  @Override
  public void close() {
    installation.close();
  }
}
