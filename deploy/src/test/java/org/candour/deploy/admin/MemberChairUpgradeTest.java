package org.candour.deploy.admin;

import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.BEN;
import static org.candour.deploy.admin.PolicyEditingFixture.done;

import java.time.Duration;
import java.time.LocalDate;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionView;
import org.candour.deploy.PreviousRelease;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
@DisplayName("A policy in which a member chairs")
class MemberChairUpgradeTest {
  private static final LocalDate FROM = LocalDate.of(2026, 12, 22);

  @ParameterizedTest
  @ValueSource(strings = {"member: police", "post: business-manager, vice member: police"})
  void waits_for_a_rolling_upgrade_to_finish(String chair) throws Exception {
    try (InstallationFixture own = InstallationFixture.create()) {
      PolicyEditingFixture office = PolicyEditingFixture.begunEarlier(own, "northshire");
      PreviousRelease old = PreviousRelease.beforeVersion1(own.store());
      DraftView draft =
          office.changed(
              ANN,
              office.begun(office.inForce()),
              "chair: not set",
              "chair: { rule: NA-S-01, " + chair + " }");

      new PreviousRelease(own.store()).wasProbed(Duration.ZERO); // which can parse it
      old.assertBlocks(() -> office.sent(draft, FROM));
      VersionView sent = done(office.sent(draft, FROM));

      PolicyVersionCommand approve =
          new PolicyVersionCommand.ApproveVersion(sent.version(), sent.sha256());
      old.assertBlocks(() -> office.version(BEN, approve));
      done(office.version(BEN, approve));
    }
  }
}
