package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.database.DatabaseCrash;
import org.candour.deploy.fixture.Commands;
import org.candour.deploy.fixture.TestNode;
import org.candour.deploy.fixture.Values;
import org.candour.deploy.launch.Polling;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.AtInstant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Seeding the demo")
class DemoSeedingTest {
  private static final PartnershipId KENT = new PartnershipId("kent");

  @Test
  void lists_nobody_for_sign_in_whose_partnership_could_not_be_seeded() throws Exception {
    try (DemoFixture demo = new DemoFixture(InstallationFixture.create(), DemoFixture.START)) {
      DemoSignInProvider signIn =
          new DemoSignInProvider(
              null,
              demo.seeder,
              demo.casework.partnerships(),
              demo.provisioner,
              new DemoSeedingQueue(),
              demo.casework) {
            @Override
            public boolean demonstration() {
              return true;
            }
          };

      assertThat(signIn.people()).isEqualTo(DemoServiceUsers.all());
      assertThat(signIn.frameworks()).as("the policies that they would start on").hasSize(4);
    }
  }

  @Test
  void cannot_backdate_an_entry_through_the_services_that_serve_requests() {
    try (DemoFixture demo = DemoFixture.withPeople("kent")) {
      TenantUser manager = Values.user("kent", "diane-whitlock");
      String reference = demo.run(KENT, DemoFixture.scriptWith(KENT, "Isla Tremlett"));

      assertThat(demo.view(manager, reference).history())
          .anyMatch(entry -> entry.metadata().happened().start().isBefore(DemoFixture.START))
          .allMatch(entry -> !entry.metadata().recorded().isBefore(DemoFixture.START));

      var yesterday = new AtInstant(DemoFixture.START.minus(Duration.ofDays(1)));
      var earlierAct =
          new CommandOptions(
              EntryBasis.ACT,
              Optional.of(yesterday),
              Optional.empty(),
              Optional.empty(),
              Optional.empty());
      assertThat(
              demo.casework
                  .cases()
                  .execute(manager, reference, Commands.nameAgency("probation"), earlierAct))
          .isInstanceOf(Outcome.Refused.class)
          .asString()
          .contains("You cannot enter an earlier time");
    }
  }

  @Tag("long")
  @Test
  void gives_the_same_people_and_cases_if_the_database_dies_midway() throws Exception {
    List<String> undisturbed;
    AtomicInteger readings = new AtomicInteger();
    try (InstallationFixture installation = InstallationFixture.create()) {
      Demo demo = new Demo(installation, readings::incrementAndGet);
      demo.start();
      demo.awaitCompletion();
      undisturbed = demo.contents();
    }

    try (InstallationFixture installation = InstallationFixture.start()) {
      AtomicInteger untilCrash = new AtomicInteger(readings.get() / 4);
      Demo demo =
          new Demo(
              installation,
              () -> {
                if (untilCrash.decrementAndGet() == 0) {
                  DatabaseCrash.in(installation.home().folder());
                }
              });
      demo.start();

      assertThat(demo.queue.awaitUnlessStalled(KENT::equals))
          .as("a request is told that the demo is not ready")
          .isFalse();
      demo.awaitCompletion();
      assertThat(demo.contents()).contains("kent KE-2026-0001").isEqualTo(undisturbed);
      assertThat(installation.verify("", installation.heads())).isZero();

      Map<String, String> before = installation.database().checksums();
      demo.writer.write(KENT); // as after a commit whose response was lost
      assertThat(installation.database().checksums()).isEqualTo(before);
    }
  }

  /** A demo that was started before, and lacks only Kent and the two fictional partnerships. */
  private static final class Demo {
    final DemoSeedingQueue queue = new DemoSeedingQueue();
    final DemoPartnershipWriter writer;
    private final InstallationFixture installation;
    private final PartnershipProvisioner provisioner;
    private final DemoSeeding seeding;
    private final Path marker;

    /** Runs {@code onProgress} whenever the writer reads the clock. */
    Demo(InstallationFixture installation, Runnable onProgress) {
      this.installation = installation;
      DemoFixture services = new DemoFixture(installation, Instant.parse("2026-06-10T09:00:00Z"));
      InstantSource clock =
          () -> {
            onProgress.run();
            return services.clock.instant();
          };
      writer =
          new DemoPartnershipWriter(
              null, installation.store(), InstallationFixture.TEXTS, clock, TestNode.STORAGE);

      provisioner = services.provisioner;
      seeding = new DemoSeeding(provisioner, writer, queue, services.packPdfs);
      marker = installation.home().folder().resolve("demo-incomplete");
    }

    void start() throws Exception {
      provisioner.bundled().stream().filter(id -> !id.equals(KENT)).forEach(provisioner::open);
      Files.createFile(marker);
      seeding.start(installation.home().folder());
    }

    void awaitCompletion() {
      Polling.until("seeding has ended", () -> !seeding.isRunning());
      assertThat(queue.pending()).isEmpty();
      assertThat(marker).doesNotExist();
    }

    /** Lists the people, then the cases and the kinds of their entries in the order of writing. */
    List<String> contents() throws SQLException {
      List<String> lines = new ArrayList<>();
      try (Connection connection = installation.database().connect();
          Statement statement = connection.createStatement()) {
        for (String query :
            List.of(
                "select concat_ws(' ', partnership, name, address) from person order by 1",
                "select concat_ws(' ', partnership, reference) from review_case order by partnership, id",
                "select concat_ws(' ', e.partnership, c.reference, e.kind) from journal_entry e"
                    + " join review_case c on c.partnership = e.partnership and c.id = e.subject"
                    + " order by e.partnership, c.reference, e.place")) {
          try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
              lines.add(rows.getString(1));
            }
          }
        }
      }
      return lines;
    }
  }
}
