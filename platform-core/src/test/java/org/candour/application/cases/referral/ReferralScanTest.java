package org.candour.application.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.cases.files.ClamAvClient;
import org.candour.application.cases.files.FakeClamAvServer;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A public referral's file")
class ReferralScanTest {
  private static Outcome<ReferralReceipt> send(TestStore db, ClamAvClient scanner, String text) {
    var storage =
        new FileStorageConfig(
            new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])),
            Optional.empty(),
            Optional.of(scanner),
            1_000);
    var referral = Commands.referPublicly("A fall.");
    var file =
        new IncomingFile(
            "Note.txt", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    return new PublicReferralService(db.store(), TestStore.newCache(), () -> TestStore.NOW, storage)
        .send(db.here().value(), referral, ReferralFileStore.Uploads.of(List.of(file)));
  }

  @Test
  void is_refused_with_a_virus_and_waits_while_the_scanner_is_down(TestStore db)
      throws IOException {
    PanelFixture panel = new PanelFixture(db, TestStore.NOW);
    var manager =
        Commands.appoint(
            new PersonId("manager"), "council", new HoldsPost("manager"), LocalDate.of(2026, 1, 1));
    db.appointFirst(TestStore.newCache(), () -> TestStore.NOW, "Mo", manager);
    ReferralInboxService inbox = panel.casework().referralInbox();
    done(inbox.turn(panel.user("manager"), true, CommandOptions.now()));
    ClamAvClient scanner;
    try (FakeClamAvServer server = new FakeClamAvServer()) {
      scanner = server.scanner();
      assertThat(send(db, scanner, FakeClamAvServer.HARMFUL).toString())
          .contains("contains a virus");
    }

    String reference = done(send(db, scanner, "A note.")).reference();

    FileView file = inbox.view(panel.user("manager"), reference).orElseThrow().files().get(0);
    assertThat(file.state()).isEqualTo(FileView.State.BEING_CHECKED);
    List<FileRow> queued = db.repository(FileRepository.class).unscanned(db.here(), 5);
    assertThat(queued).extracting(FileRow::id).containsExactly(file.id());
  }
}
