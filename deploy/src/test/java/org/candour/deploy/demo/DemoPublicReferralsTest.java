package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;

import java.util.Optional;
import org.candour.application.cases.referral.ReferralInbox;
import org.candour.application.cases.referral.ReferralInboxService;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
class DemoPublicReferralsTest {
  @Test
  void the_waiting_referral_can_be_accepted() throws Exception {
    try (DemoFixture demo = DemoFixture.copyOf("dudley")) {
      PartnershipId dudley = new PartnershipId("dudley");
      TenantUser manager = new TenantUser(dudley, demo.seeder.manager(dudley).person());

      ReferralInboxService inbox = demo.casework.referralInbox();

      new DemoPublicReferrals(
              inbox, demo.casework.lists(), demo.form, new ImmediateTimeline(demo.clock))
          .seed(manager);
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
      done(inbox.execute(manager, accept, NOW));
    }
  }
}
