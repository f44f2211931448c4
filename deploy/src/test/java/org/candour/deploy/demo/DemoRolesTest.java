package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DemoSignIns;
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
    try (DemoFixture demo = new DemoFixture(InstallationFixture.create(), start)) {
      assertThat(demo.seeder.open()).as("scripts that stopped early").isEmpty();
      assertWorkIsWaiting(demo.casework);
    }
  }
}
