package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.command.TenantUser;
import org.candour.application.files.AttachmentService;
import org.candour.application.files.FileKeys;
import org.candour.application.files.FileStorageConfig;
import org.candour.application.packs.PackService;
import org.candour.application.packs.PackWorkTrigger;
import org.candour.application.request.ReferenceDataCache;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DemoSignIns;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the demo on awkward days. {@link DemoContentTest} covers an ordinary Wednesday. */
@Tag("database")
@Tag("long")
class DemoRolesTest {
  /** Fails unless the person on each card has the work that it describes. */
  static void assertWorkIsWaiting(Casework casework) {
    for (DemoSignIns.Role role : DemoSignInProvider.bundledRoles()) {
      TenantUser user =
          new TenantUser(new PartnershipId(role.partnershipId()), new PersonId(role.personId()));
      List<?> waiting =
          switch (role.picture()) {
            case "report" -> casework.reports().tasks(user);
            case "chronology" ->
                casework.lists().meetings(user).stream()
                    .filter(meeting -> meeting.startsAt().start().isAfter(casework.now()))
                    .toList();
            case "reviewer" ->
                casework.commissions().assignedTo(user).orElseThrow().stream()
                    .filter(review -> review.requests() > 0)
                    .toList();
            default -> tasks(casework, user);
          };
      assertThat(waiting).as(role.title()).isNotEmpty();
    }
  }

  private static List<?> tasks(Casework casework, TenantUser user) {
    return Stream.concat(
            casework.lists().work(user, true, 1).due().rows().stream(),
            casework.lists().undatedTasks(user, true).stream())
        .toList();
  }

  /** Easter Sunday, a Monday before working hours, New Year's Eve and a leap day. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-03-28T12:00:00Z",
        "2027-06-06T23:30:00Z",
        "2027-12-31T22:00:00Z",
        "2028-02-29T08:00:00Z"
      })
  void every_role_has_work_waiting(Instant start) throws Exception {
    AtomicLong millis = new AtomicLong();
    InstantSource clock = () -> start.plusMillis(millis.getAndIncrement());
    try (InstallationFixture installation = InstallationFixture.start()) {
      ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
      FileStorageConfig storage =
          FileStorageConfig.of(new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])));
      Casework casework = new Casework(installation.store(), cache, clock);
      DemoDocuments documents =
          new DemoDocumentGenerator(
              new AttachmentService(installation.store(), cache, clock, storage),
              new PackService(installation.store(), cache, clock, storage, new PackWorkTrigger()));
      PartnershipProvisioner provisioner =
          new PartnershipProvisioner(installation.store(), InstallationFixture.TEXTS, clock);

      List<String> stoppedEarly =
          new DemoSeeder(null, provisioner, casework, documents, clock).open();

      assertThat(stoppedEarly).isEmpty();
      assertWorkIsWaiting(casework);
    }
  }
}
