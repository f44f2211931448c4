package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.candour.application.Casework;
import org.candour.deploy.admin.InstallationFixture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the demo on awkward days. {@link DemoContentTest} covers an ordinary Wednesday. */
@Tag("database")
@Tag("long")
class DemoRolesTest {
  /** Fails unless the person on each card has the work that it describes. */
  static void assertWorkIsWaiting(Casework casework, Instant seeded) {
    DemoPromises promises = new DemoPromises(casework);
    DemoSignInProvider.bundledRoles().forEach(promises::assertKept);
    promises.assertOpensOnFullHealthyCase(seeded);
    promises.assertOneReviewIsDelayed();
  }

  /** Easter Sunday, and a leap day that is a Monday, before working hours. */
  @ParameterizedTest
  @ValueSource(strings = {"2027-03-28T12:00:00Z", "2044-02-29T00:30:00Z"})
  void every_role_has_work_waiting(Instant start) throws Exception {
    try (DemoFixture demo = new DemoFixture(InstallationFixture.create(), start)) {
      assertThat(demo.seeder.open()).as("scripts that stopped early").isEmpty();
      assertWorkIsWaiting(demo.casework, start);
    }
  }
}
