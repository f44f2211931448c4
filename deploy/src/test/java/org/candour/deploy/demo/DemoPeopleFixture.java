package org.candour.deploy.demo;

import java.time.InstantSource;
import org.candour.application.Casework;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.tenancy.PartnershipId;

/** Opens bundled partnerships with their demo people and no cases, for tests in other packages. */
public final class DemoPeopleFixture {
  private DemoPeopleFixture() {}

  public static DemoSeeder open(
      InstallationFixture installation,
      Casework casework,
      InstantSource clock,
      String... partnerships) {
    PartnershipProvisioner provisioner =
        new PartnershipProvisioner(installation.store(), InstallationFixture.TEXTS, clock);
    DemoSeeder seeder = new DemoSeeder(null, provisioner, casework, null, clock);
    for (String id : partnerships) {
      provisioner.open(new PartnershipId(id));
      seeder.addPeople(new PartnershipId(id));
    }
    return seeder;
  }
}
