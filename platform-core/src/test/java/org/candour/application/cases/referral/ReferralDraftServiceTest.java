package org.candour.application.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.cases.files.FileMaintenanceService;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.referral.ReferralDraftRepository;
import org.candour.application.common.store.referral.ReferralDraftRow;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A referral's draft")
class ReferralDraftServiceTest {
  private static final Map<String, List<String>> TYPED = Map.of("summary", List.of("Elsie fell."));

  /** A partnership whose form is on, and a visitor who has typed in draft "a". */
  private static final class Desk {
    final TestStore db;
    final PanelFixture panel;
    final ReferralDraftService drafts;
    final PublicReferralService form;
    final MailOutbox outbox;
    final DraftOwner.Visitor jo;
    Instant now = TestStore.NOW;

    Desk(TestStore db) {
      this.db = db;
      panel = new PanelFixture(db, now);
      var cache = TestStore.newCache();
      var mo = new PersonId("manager");
      db.appointFirst(
          cache,
          () -> now,
          "Mo",
          Commands.appoint(mo, "council", new HoldsPost("manager"), LocalDate.of(2026, 1, 1)));
      var casework = new Casework(db.store(), cache, () -> now);
      for (PeopleCommand command :
          List.<PeopleCommand>of(
              new PersonCommand.NamePerson(mo, "Mo", Optional.of("mo@example.org")),
              new PersonCommand.NamePerson(new PersonId("pc"), "Pat"),
              Commands.appoint(
                  new PersonId("pc"),
                  "police",
                  new WorksFor("police"),
                  LocalDate.of(2026, 1, 1)))) {
        done(casework.people().execute(panel.user("manager"), command, CommandOptions.now()));
      }
      done(casework.referralInbox().turn(panel.user("manager"), true, CommandOptions.now()));
      form = new PublicReferralService(db.store(), cache, () -> now, FILES);
      drafts = new ReferralDraftService(casework.cases(), form, FILES);
      outbox = new MailOutbox(db.store(), cache, () -> now);
      jo = new DraftOwner.Visitor(db.here(), Secret.generate());
      done(drafts.save(jo, "a", "rapid", fields -> TYPED));
    }

    Outcome<ReferralDraft> type(DraftOwner owner, String id) {
      return drafts.save(owner, id, "rapid", fields -> TYPED);
    }

    Outcome<ReferralDraft> upload(DraftOwner owner, String id, IncomingFile... files) {
      return drafts.upload(owner, id, ReferralFileStore.Uploads.of(List.of(files)));
    }

    void waitHours(int hours) {
      now = now.plus(Duration.ofHours(hours));
      new FileMaintenanceService(db.store(), FILES, () -> now)
          .run("node", Duration.ZERO, (all, visit) -> visit.accept(db.here()));
      drafts.purgeExpired(db.here());
    }

    List<String> stored(String columnFromTable) {
      return db.withSql(
          sql ->
              sql.strings(
                  "select " + columnFromTable + " where partnership = ?",
                  List.of(db.here().value())));
    }

    List<String> warnings() {
      return db.deliver(outbox).stream()
          .flatMap(mail -> mail.items().stream())
          .map(MailItem::subject)
          .filter(subject -> subject.contains("referral form"))
          .toList();
    }

    /** Stores a stranger's draft that counts for many. */
    void crowd(int answers, long files) {
      db.run(
          tx -> {
            var rows = tx.repository(ReferralDraftRepository.class);
            rows.put(
                db.here(),
                new ReferralDraftRow(
                    "crowd",
                    ByteString.utf8("x"),
                    "",
                    now.plus(Duration.ofDays(1)),
                    answers,
                    ByteString.utf8("")),
                now);
            tx.repository(FileRepository.class).begin(db.here(), "crowd", false, now);
            rows.hold(db.here(), "crowd", "crowd", files);
          });
    }
  }

  private static IncomingFile file(String name) {
    return new IncomingFile(name, new ByteArrayInputStream(name.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void is_private_and_goes_with_its_files_a_day_after_its_last_use(TestStore db) {
    Desk desk = new Desk(db);
    done(desk.upload(desk.jo, "a", file("Elsie.txt")));
    assertThat(desk.stored("content from referral_draft").toString()).doesNotContain("Elsie");
    for (DraftOwner other :
        List.of(
            new DraftOwner.Visitor(db.here(), Secret.generate()),
            new DraftOwner.Visitor(db.there(), desk.jo.browser()),
            new DraftOwner.Member(desk.panel.user("manager")))) {
      assertThat(desk.drafts.find(other, "a")).isEmpty();
    }
    assertThat(done(desk.drafts.save(desk.jo, "b", "rapid", fields -> fields)).fields()).isEmpty();
    for (int day = 0; day < 2; day++) {
      desk.waitHours(23);
      assertThat(desk.drafts.find(desk.jo, "a").orElseThrow().files()).hasSize(1);
    }
    desk.waitHours(24);
    assertThat(desk.stored("id from referral_draft")).isEmpty();
    assertThat(desk.stored("id from attached_file")).isEmpty();
  }

  @Test
  void survives_a_lost_upload_and_is_sent_once_with_the_files_that_it_holds(TestStore db) {
    Desk desk = new Desk(db);
    InputStream cut =
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new EOFException();
          }

          @Override
          public int read(byte[] into, int at, int length) throws IOException {
            return read();
          }
        };
    var broken =
        new IncomingFile(
            "Cut.txt", new SequenceInputStream(file("a".repeat(600_000)).content(), cut));
    assertThat(
            desk.upload(desk.jo, "a", file("Maps.txt"), file("Maps.txt"), file("Wrong.txt"), broken)
                .toString())
        .contains("could not be uploaded");
    ReferralDraft draft = desk.drafts.find(desk.jo, "a").orElseThrow();
    assertThat(draft.fields()).isEqualTo(TYPED);
    done(desk.drafts.removeFile(desk.jo, "a", draft.files().get(1).stored().id()));
    ReferralReceipt receipt =
        done(desk.drafts.send(desk.jo, "a", Commands.referPublicly("A fall.")));
    assertThat(receipt.files()).containsExactly("Maps.txt");
    assertThat(done(desk.drafts.send(desk.jo, "a", Commands.referPublicly("Changed."))))
        .isEqualTo(receipt.repeated());
    ReferralDraft sent = desk.drafts.find(desk.jo, "a").orElseThrow();
    assertThat(sent.receipt()).contains(receipt);
    assertThat(sent.fields()).isEmpty();
    assertThat(desk.type(desk.jo, "a").toString()).contains("already been sent");
    desk.waitHours(25);
    assertThat(desk.stored("id from attached_file")).hasSize(1);
  }

  @Test
  void of_a_signed_in_person_lasts_for_weeks_and_opens_one_case_with_its_files(TestStore db) {
    Desk desk = new Desk(db);
    var pat = new DraftOwner.Member(desk.panel.user("pc"));
    done(desk.type(pat, "a"));
    done(desk.upload(pat, "a", file("Log.txt"), file("Maps.txt")));
    desk.waitHours(29 * 24);
    assertThat(desk.drafts.unsent(pat)).hasSize(1);
    for (int click = 0; click < 2; click++) {
      assertThat(
              done(desk.drafts.send(
                      pat, "a", Commands.referPublicly("A fall."), List.of(), CommandOptions.now()))
                  .files())
          .hasSize(2);
    }
    assertThat(desk.stored("id from review_case")).hasSize(1);
    assertThat(desk.stored("file from file_entry")).hasSize(2);
    assertThat(desk.drafts.unsent(pat)).isEmpty();
  }

  @Test
  void gives_up_its_files_for_room_only_when_idle_and_says_so(TestStore db) {
    Desk desk = new Desk(db);
    done(desk.upload(desk.jo, "a", file("Old.txt")));
    desk.waitHours(1);
    desk.crowd(1, DraftRoom.ALLOWANCE - 10);
    done(desk.type(desk.jo, "b"));
    assertThat(desk.upload(desk.jo, "b", file("New.txt")).toString()).contains("no room");
    desk.waitHours(2);
    done(desk.upload(desk.jo, "b", file("New.txt")));
    assertThat(desk.drafts.find(desk.jo, "a").orElseThrow().fields()).isEqualTo(TYPED);
    assertThat(desk.drafts.send(desk.jo, "a", Commands.referPublicly("A fall.")).toString())
        .contains("no longer have “Old.txt”");
  }

  @Test
  void can_be_finished_in_a_flood_which_is_reported_and_then_cleared(TestStore db) {
    Desk desk = new Desk(db);
    desk.crowd((int) DraftRoom.ALLOWANCE - 3 * DraftRoom.RESERVED, 1);
    done(desk.type(desk.jo, "b"));
    assertThat(desk.warnings()).singleElement().asString().contains("may soon close");
    done(desk.type(desk.jo, "c"));
    assertThat(desk.warnings()).singleElement().asString().contains("has closed");
    assertThat(desk.type(desk.jo, "d")).isInstanceOf(Outcome.Refused.class);
    desk.waitHours(2);
    done(desk.type(desk.jo, "a"));
    desk.waitHours(1);
    done(desk.type(desk.jo, "d"));
    done(desk.drafts.send(desk.jo, "a", Commands.referPublicly("A fall.")));
  }

  @Test
  @Tag("long")
  void is_kept_when_waiting_referrals_close_the_form_after_a_warning(TestStore db) {
    Desk desk = new Desk(db);
    for (int number = 1; number <= ReferralIntake.MAX_WAITING; number++) {
      if (number == ReferralIntake.MAX_WAITING) {
        assertThat(desk.warnings()).singleElement().asString().contains("may soon close");
      }
      done(
          desk.form.send(
              db.here().value(), Commands.referPublicly("Fall " + number), Optional::empty));
    }
    assertThat(desk.warnings()).singleElement().asString().contains("has closed");
    assertThat(desk.drafts.send(desk.jo, "a", Commands.referPublicly("A fall.")))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(desk.drafts.unsent(desk.jo)).hasSize(1);
  }
}
