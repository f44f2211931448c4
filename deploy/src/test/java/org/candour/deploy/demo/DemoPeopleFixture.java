package org.candour.deploy.demo;

import java.time.Instant;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/** Opens bundled partnerships with their demo people and no cases, for tests in other packages. */
public final class DemoPeopleFixture {
  private static final Instant SEEDED = Instant.parse("2026-06-10T08:50:00Z");
  private static @Nullable DemoFixture original;

  private DemoPeopleFixture() {}

  /**
   * Copies them as they were before 09:00 UTC on 10 June 2026. Each is seeded once for each
   * process.
   */
  public static synchronized void copyInto(
      InstallationFixture installation, String... partnerships) {
    for (String id : partnerships) {
      if (original == null) {
        // never closed, so that no test reuses it
        original = new DemoFixture(InstallationFixture.create(), SEEDED);
      }
      PartnershipId partnership = new PartnershipId(id);
      if (original.provisioner.open(partnership)) {
        original.seeder.addPeople(partnership);
      }
      installation.copyFrom(original.installation.database(), id);
    }
  }
}
