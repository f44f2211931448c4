package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.StubPolicyTextService;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.RecordCopy;
import org.candour.engine.RuleFixtures;
import org.candour.engine.people.AppointmentStatus;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Page 1 of a sent pack")
class SentPackCoverTest {
  private static final LocalDate JANUARY = LocalDate.of(2026, 1, 1);
  private static final LocalDate BEFORE_THE_MEETING = LocalDate.of(2026, 1, 16);
  private static final ByteString SECOND = ByteString.utf8("second");

  /** A meeting next week with one case. Every appointment is in the journal, as in production. */
  private static final class Fixture implements CaseworkFixture {
    final TestStore db;
    final ReferenceDataCache cache =
        new ReferenceDataCache(
            new StubPolicyTextService(
                policy(1, JANUARY, "Panel", "Apologies", "Risks"),
                SECOND,
                policy(2, BEFORE_THE_MEETING, "Review Group", "Apologies", "Finance")));
    final Casework casework;
    final PackService packs;
    final TenantUser manager;
    final PackTarget.OfMeeting target;
    final String caseItem;
    Instant now = TestStore.NOW;

    Fixture(TestStore db) {
      this.db = db;
      casework = new Casework(db.store(), cache, () -> now);
      packs = new PackService(db.store(), cache, () -> now, FILES, new PackWorkTrigger());
      manager = db.user("manager");
      db.appointFirst(
          cache,
          () -> now,
          "Ann Carter",
          Commands.appoint(new PersonId("manager"), "council", post("manager"), JANUARY));
      appoint("Dev Rao", "council", "director");
      appoint("Ian Pike", "police", "inspector");
      String reference = refer("manager", Commands.refer("council", "Alex fell."));
      MeetingView booked =
          done(
              casework
                  .meetings()
                  .call(
                      manager,
                      new NewMeetingCommand.CallMeeting(
                          "panel", new AtInstant(PanelFixture.TEN), MeetingMode.REMOTE),
                      List.of(Commands.listItem(reference)),
                      CommandOptions.now()));
      target = new PackTarget.OfMeeting("panel", booked.status().meeting());
      caseItem = booked.status().items().get(0).item();
    }

    @Override
    public TestStore db() {
      return db;
    }

    @Override
    public Casework casework() {
      return casework;
    }

    void appoint(String name, String agency, String post) {
      PersonId person = idOf(name);
      PersonCommand naming = new PersonCommand.NamePerson(person, name, Optional.empty());
      done(casework.people().execute(manager, naming, CommandOptions.now()));
      change(Commands.appoint(person, agency, post(post), JANUARY));
    }

    void change(AppointmentCommand command) {
      done(casework.people().execute(manager, command, CommandOptions.now()));
    }

    AppointmentStatus appointmentOf(String name) {
      return casework
          .people()
          .view(manager, Optional.empty())
          .orElseThrow()
          .roster()
          .held()
          .stream()
          .filter(held -> held.appointment().person().equals(idOf(name)))
          .findFirst()
          .orElseThrow();
    }

    void onMeeting(MeetingCommand command) {
      done(
          casework
              .meetings()
              .execute(manager, "panel", target.meeting(), command, CommandOptions.now()));
    }

    void publishSecondVersion() {
      StoredFramework second =
          new StoredFramework(2, BEFORE_THE_MEETING, SECOND, SECOND.sha256(), now);
      db.run(
          tx -> {
            tx.partnerships().publish(db.here(), second);
          });
    }

    /** Builds whatever pack is waiting, and lets a minute pass. */
    void build() {
      new PackPdfGenerator(db.store(), cache, () -> now, FILES, new PackWorkTrigger())
          .run("node", true);
      now = now.plusSeconds(60);
    }

    void send() {
      done(packs.send(manager, target, new PackCommand.SendPack(Map.of()), CommandOptions.now()));
      build();
    }

    PackView pack(int number) {
      return packs.view(manager, target, number).orElseThrow();
    }

    String cover(int number) {
      return pack(number).cover().toString();
    }
  }

  private static PersonId idOf(String name) {
    return new PersonId(name.replace(' ', '-'));
  }

  private static Holding post(String id) {
    return new HoldsPost(id);
  }

  private static Framework policy(int version, LocalDate from, String panel, String... standing) {
    Framework plain = Northshire.version(version, from, PathwayFixtures.rapidReview(10));
    List<AgendaItem> items = Stream.of(standing).map(SentPackCoverTest::standing).toList();
    Map<String, Constitution> bodies = new HashMap<>(plain.bodies());
    bodies.computeIfPresent(
        "panel",
        (id, rules) ->
            RecordCopy.with(RecordCopy.with(rules, "agenda.items", items), "body.name", panel));
    return RecordCopy.with(plain, "structure.bodies", bodies);
  }

  private static AgendaItem standing(String name) {
    return new AgendaItem(
        name,
        name,
        RuleFixtures.rule("NS-I-09", "The panel has standing items."),
        Set.of(),
        AgendaItem.Publicity.NOT_SET,
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  @Test
  void keeps_its_standing_items_and_the_groups_name_after_a_new_policy(TestStore db) {
    Fixture at = new Fixture(db);
    at.send();
    String sent = at.cover(1);
    assertThat(sent).contains("Apologies", "Risks");

    at.publishSecondVersion();

    assertThat(at.cover(1)).isEqualTo(sent);
    assertThat(at.pack(1).toString()).contains("Item 2 (Risks) has been taken off the agenda");
    at.send();
    assertThat(at.cover(2)).contains("Review Group", "Finance").doesNotContain("Risks");
    assertThat(at.cover(1)).isEqualTo(sent);
  }

  @Test
  void follows_a_policy_that_was_scheduled_when_it_was_sent_even_if_that_is_withdrawn(
      TestStore db) {
    Fixture at = new Fixture(db);
    at.publishSecondVersion();
    at.send();
    String sent = at.cover(1);
    assertThat(sent).contains("Finance").doesNotContain("Risks");

    db.run(
        tx -> {
          tx.partnerships().withdraw(db.here(), 2, at.now);
        });
    at.appoint("Nia Long", "icb", "nurse");

    assertThat(at.cover(1)).isEqualTo(sent);
  }

  @Test
  void keeps_its_chair_and_invitees_when_members_join_and_leave(TestStore db) {
    Fixture at = new Fixture(db);
    at.send();
    String sent = at.cover(1);
    assertThat(sent).contains("Dev Rao", "Ian Pike");

    at.appoint("Nia Long", "icb", "nurse");
    assertThat(at.cover(1)).isEqualTo(sent);

    at.change(Commands.leave(at.appointmentOf("Dev Rao").id()));
    at.change(Commands.leave(at.appointmentOf("Ian Pike").id()));
    assertThat(at.cover(1)).isEqualTo(sent);
  }

  @Test
  void keeps_its_guests_when_an_items_invitations_change(TestStore db) {
    Fixture at = new Fixture(db);
    at.appoint("Gus Hale", "council", "scrutineer");
    at.appoint("Mo Khan", "council", "manager");
    at.onMeeting(new AgendaCommand.InviteToItem(at.caseItem, idOf("Gus Hale")));
    at.send();
    String sent = at.cover(1);
    assertThat(sent).contains("Gus Hale");

    at.onMeeting(new AgendaCommand.EndInvitation(at.caseItem, idOf("Gus Hale")));
    at.onMeeting(new AgendaCommand.InviteToItem(at.caseItem, idOf("Mo Khan")));

    assertThat(at.cover(1)).isEqualTo(sent);
  }

  @Test
  void leaves_out_an_appointment_that_is_withdrawn_as_a_mistake(TestStore db) {
    Fixture at = new Fixture(db);
    at.send();

    at.appoint("Nia Long", "icb", "nurse");
    at.change(
        new AppointmentCommand.WithdrawAppointment(
            at.appointmentOf("Ian Pike").sequence(), "The wrong person."));

    assertThat(at.cover(1)).contains("Dev Rao").doesNotContain("Ian Pike", "Nia Long");
  }

  @Test
  void has_what_changed_between_creating_the_pack_and_sending_it(TestStore db) {
    Fixture at = new Fixture(db);
    done(at.packs.make(at.manager, at.target));
    at.build();

    at.appoint("Nia Long", "icb", "nurse");
    at.send();

    assertThat(at.cover(1)).contains("Nia Long");
  }
}
