package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.application.Casework;
import org.candour.application.assurance.learning.BulletinFiles;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackWorkTrigger;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Test fixture: the demo's people, with or without its cases, and a way to run lines of a demo
 * script.
 */
public final class LearningFixture implements AutoCloseable {
  public static final String REVIEW = "review-1";

  public final InstallationFixture installation = InstallationFixture.create();
  public final Casework casework;
  public final PublicationService publications;
  public final PublicPageService publicPage;
  public final BulletinFiles files;

  private final PartnershipProvisioner provisioner;
  private final DemoDocuments documents;
  private final DemoSeeder seeder;
  private final MailOutbox outbox;
  private final CaseExportService exports;
  private Instant now = Instant.parse("2026-06-10T09:00:00Z");

  public LearningFixture() throws Exception {
    Store store = installation.store();
    InstantSource clock = () -> now = now.plusMillis(1);
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    FileStorageConfig storage =
        FileStorageConfig.of(new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])));
    casework = new Casework(store, cache, clock);
    publications = new PublicationService(store, cache, clock, storage);
    publicPage = new PublicPageService(store, cache, clock, storage);
    files = new BulletinFiles(store, cache, clock, storage);
    outbox = new MailOutbox(store, cache, clock);
    exports =
        new CaseExportService(
            store,
            cache,
            clock,
            new TreeHeadSigner(
                store,
                SigningKey.generate(),
                new TreeHeadDirectory(installation.home().folder("heads")),
                clock));
    documents =
        new DemoDocumentGenerator(
            new AttachmentService(store, cache, clock, storage),
            new PackService(store, cache, clock, storage, new PackWorkTrigger()),
            publications,
            publicPage);
    provisioner = new PartnershipProvisioner(store, InstallationFixture.TEXTS, clock);
    seeder = new DemoSeeder(null, provisioner, casework, documents, clock);
  }

  public static TenantUser user(String partnership, String person) {
    return new TenantUser(new PartnershipId(partnership), new PersonId(person));
  }

  /** Opens a bundled partnership, in which these people have an email address. */
  public void open(TenantUser manager, String... reachable) throws Exception {
    DemoPeopleFixture.copyInto(installation, manager.partnership().value());
    for (String person : reachable) {
      DemoScriptRunner.requireSuccess(
          casework
              .people()
              .execute(
                  manager,
                  new PersonCommand.NamePerson(
                      new PersonId(person), person, Optional.of(person + "@example.org")),
                  CommandOptions.now()));
    }
  }

  /** Opens a bundled partnership with all its demo cases. */
  public void openWithCases(TenantUser manager) throws Exception {
    String partnership = manager.partnership().value();
    installation.database().copyFrom(DemoFixture.originalWith(partnership), List.of(partnership));
    pass(Duration.ofMinutes(10)); // until after they were seeded
  }

  /** Returns the reference of the case about one person. */
  public String caseOf(TenantUser manager, String name) {
    return casework.lists().find(manager, name, 1).rows().get(0).reference();
  }

  /** Runs script lines as this user, unless a line names another. Returns the case's reference. */
  public String run(TenantUser user, String yaml) {
    JsonNode lines =
        JsonSerialisation.MAPPER.valueToTree(
            new Load(LoadSettings.builder().build()).loadFromString(yaml));
    lines.forEach(
        line ->
            ((ObjectNode) line)
                .putIfAbsent("by", JsonSerialisation.MAPPER.valueToTree(user.person().value())));
    Framework framework = provisioner.framework(user.partnership());
    DemoScriptRunner runner =
        new DemoScriptRunner(
            casework,
            documents,
            user.partnership(),
            framework,
            new DemoScriptDates(today(), BankHolidays.of(framework.bankHolidays())));
    runner.run(lines);
    return runner.reference();
  }

  /** Runs the demo's script for the case about one person, and returns its reference. */
  public String demoCase(TenantUser manager, String name) {
    return run(
        manager,
        DemoDataFiles.read(manager.partnership().value())
            .valueStream()
            .filter(script -> script.toString().contains(name))
            .findFirst()
            .orElseThrow()
            .path("lines")
            .toString());
  }

  /** Adds the demo's learning, and returns why any script stopped. */
  public List<String> demoLearning(TenantUser manager) {
    return seeder.addLearning(manager.partnership());
  }

  /** Refers a child in Dudley, then runs the lines. */
  public String referChild(TenantUser manager, String name, String lines) {
    return run(
        manager,
        """
        - refer: child-rapid-review
          agency: hospitals
          facts: { child-name: %s, abuse: known, died: true }
          answers: { why-refer: A death., safeguarding-lead: The lead nurse, lead-agrees: true }
        """
                .formatted(name)
            + lines);
  }

  /** Returns the summary in this user's export of a case. */
  String exportSummary(TenantUser user, String reference) throws IOException {
    byte[] file = exports.ofCase(user, reference).orElseThrow().content().array();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().equals("summary.txt")) {
          return new String(zip.readAllBytes(), StandardCharsets.UTF_8);
        }
      }
    }
    throw new AssertionError("The export has no summary");
  }

  /** Leaves a case as an earlier release stored it, without progress or findings. */
  void forgetProjections(String reference) throws SQLException {
    DatabaseLogin owner = installation.database().owner();
    try (Connection connection =
        DriverManager.getConnection(owner.url(), owner.user(), owner.password())) {
      for (String rows : List.of("finding where case_id", "review_progress where subject")) {
        try (PreparedStatement delete =
            connection.prepareStatement(
                "delete from " + rows + " in (select id from review_case where reference = ?)")) {
          delete.setString(1, reference);
          delete.executeUpdate();
        }
      }
    }
  }

  public LocalDate today() {
    return LondonTime.dayOf(now);
  }

  public void pass(Duration time) {
    now = now.plus(time);
  }

  /** Sends every email that is waiting, and returns them. */
  public List<RenderedMail> emails(TenantUser anyone) {
    pass(Duration.ofMinutes(5));
    List<RenderedMail> sent = new ArrayList<>();
    for (Optional<RenderedMail> mail = outbox.next(anyone.partnership());
        mail.isPresent();
        mail = outbox.next(anyone.partnership())) {
      outbox.markSent(mail.get());
      sent.add(mail.get());
    }
    return sent;
  }

  @Override
  public void close() {
    installation.close();
  }
}
