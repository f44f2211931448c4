package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.cases.referral.ReferralInbox;
import org.candour.application.cases.referral.ReferralInboxService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
class DemoPublicReferralsTest {
  @Test
  void the_waiting_referral_can_be_accepted() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      InstantSource clock = InstantSource.fixed(Instant.parse("2027-02-01T09:00:00Z"));
      Casework casework = installation.at(clock.instant());
      PartnershipId dudley = new PartnershipId("dudley");
      DemoSeeder seeder = DemoPeopleFixture.open(installation, casework, clock, dudley.value());
      TenantUser manager = new TenantUser(dudley, seeder.manager(dudley).person());
      var form =
          new PublicReferralService(
              installation.store(),
              new ReferenceDataCache(InstallationFixture.TEXTS),
              clock,
              FileStorageConfig.of(
                  new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH]))));
      ReferralInboxService inbox = casework.referralInbox();

      seeder.runScripts(dudley); // without documents, which the case to add to does not need
      new DemoPublicReferrals(inbox, casework.lists(), form, clock).seed(manager);
      assertThat(
              inbox.list(manager, ReferralInbox.Filter.ACCEPTED, 1).orElseThrow().items().total())
          .as("added to a case")
          .isEqualTo(1);

      var waiting =
          inbox.list(manager, ReferralInbox.Filter.WAITING, 1).orElseThrow().items().rows();
      assertThat(waiting).hasSize(1);
      var accept =
          new PublicReferralCommand.AcceptReferral(
              waiting.get(0).row().reference(), Optional.empty());
      assertThat(inbox.execute(manager, accept, CommandOptions.now()))
          .isInstanceOf(Outcome.Done.class);
    }
  }
}
