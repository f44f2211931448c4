package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.BEN;
import static org.candour.deploy.fixture.Commands.done;

import java.time.Duration;
import java.time.LocalDate;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.journal.RollingUpgrade;
import org.candour.application.common.store.Store;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionView;
import org.candour.deploy.PreviousRelease;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A rolling upgrade")
class RollingUpgradeTest {
  private static final LocalDate FROM = LocalDate.of(2026, 12, 22);

  @Test
  void holds_back_what_release_1_1_added_only_for_a_node_of_release_1_0() throws Exception {
    try (InstallationFixture own = InstallationFixture.create()) {
      PolicyEditingFixture office = PolicyEditingFixture.begunEarlier(own, "northshire");
      PreviousRelease older = new PreviousRelease(own.store());
      // The lease that release 1.1.0 takes, whatever the constant says.
      PreviousRelease newer = new PreviousRelease(own.store(), "ready-3");
      DraftView draft =
          office.changed(
              ANN,
              office.begunWithoutGap(),
              "\nfacts:\n",
              "$0  known-as: { name: Known as, takes: short text, means: name of the subject }\n");

      older.assertBlocks(() -> office.sent(draft, FROM));
      newer.wasProbed(Duration.ZERO);
      VersionView sent = done(office.sent(draft, FROM));

      PolicyVersionCommand approve =
          new PolicyVersionCommand.ApproveVersion(sent.version(), sent.sha256());
      older.assertBlocks(() -> office.version(BEN, approve));
      newer.wasProbed(Duration.ZERO);
      done(office.version(BEN, approve));

      assertThat(refuses(DelayEvent.DelayStarted.class, own.store())).isFalse();
      older.wasProbed(Duration.ZERO);
      assertThat(refuses(DelayEvent.DelayStarted.class, own.store())).isTrue();
      assertThat(RollingUpgrade.READINESS_LEASE).isNotIn(older.lease(), newer.lease());
    }
  }

  @Test
  void holds_back_what_release_1_2_added_only_for_an_earlier_node() throws Exception {
    try (InstallationFixture own = InstallationFixture.create()) {
      PolicyEditingFixture office = PolicyEditingFixture.begunEarlier(own, "northshire");
      // The leases that releases 1.1.0 and 1.2.0 take, whatever the constants say.
      PreviousRelease older = new PreviousRelease(own.store(), "ready-3");
      PreviousRelease newer = new PreviousRelease(own.store(), "ready-4");
      DraftView draft =
          office.changed(
              ANN,
              office.begunWithoutGap(),
              "\nfacts:\n",
              "$0  since: { name: Since, takes: date, means: start of the period under review }\n");

      new PreviousRelease(own.store()).assertBlocks(() -> office.sent(draft, FROM));
      older.assertBlocks(() -> office.sent(draft, FROM));
      newer.wasProbed(Duration.ZERO);
      done(office.sent(draft, FROM));

      assertThat(refuses(ReviewEvent.ReviewEndedEarly.class, own.store())).isFalse();
      older.wasProbed(Duration.ZERO);
      assertThat(refuses(ReviewEvent.ReviewEndedEarly.class, own.store())).isTrue();
      assertThat(RollingUpgrade.READINESS_LEASE).isNotEqualTo(newer.lease());
    }
  }

  private static boolean refuses(Class<? extends JournalEvent> kind, Store store) {
    return store.inTransactionWithRetry(tx -> RollingUpgrade.refuses(kind, tx));
  }
}
