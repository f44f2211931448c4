package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.engine.meetings.AgendaOrder.Direction.DOWN;
import static org.candour.engine.meetings.AgendaOrder.Direction.UP;
import static org.candour.persistence.TestStore.FILES;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Ids;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.AgendaLine;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.ConflictOutlook;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A booked meeting")
class MeetingAgendaTest {
  /** An online meeting next week, with one case on its agenda. */
  private static final class Fixture implements CaseworkFixture {
    final PanelFixture panel;
    final ReferenceDataCache cache = TestStore.newCache(Northshire.preparingMeetings());
    final Casework casework;
    final PackService packs;
    final TenantUser manager;
    final String reference;
    final String meeting;
    final String caseItem;
    Instant now;

    Fixture(TestStore db) {
      panel = PanelFixture.appointed(db);
      now = panel.now();
      db.giveAddress("director");
      casework = new Casework(db.store(), cache, () -> now);
      packs = new PackService(db.store(), cache, () -> now, FILES, new PackWorkTrigger());
      manager = panel.user("manager");
      reference = refer("officer", Commands.refer("police", "Alex fell."));
      NewMeetingCommand.CallMeeting booking =
          new NewMeetingCommand.CallMeeting(
              "panel", new AtInstant(PanelFixture.TEN), MeetingMode.REMOTE);
      MeetingView booked =
          done(
              casework
                  .meetings()
                  .call(
                      manager,
                      booking,
                      List.of(Commands.listItem(reference)),
                      CommandOptions.now()));
      meeting = booked.status().meeting();
      caseItem = booked.status().items().get(0).item();
    }

    @Override
    public TestStore db() {
      return panel.db();
    }

    @Override
    public Casework casework() {
      return casework;
    }

    Outcome<MeetingView> onMeeting(String person, MeetingCommand command) {
      return casework
          .meetings()
          .execute(panel.user(person), "panel", meeting, command, CommandOptions.now());
    }

    Outcome<MeetingView> move(String item, AgendaOrder.Direction direction) {
      return onMeeting("manager", new AgendaCommand.MoveItem(item, direction));
    }

    BusinessView onBusiness(BusinessCommand command) {
      return done(
          casework.business().execute(manager, "panel", meeting, command, CommandOptions.now()));
    }

    String add(String title) {
      return onBusiness(
              new BusinessCommand.AddItem(title, "", Optional.empty(), false, "", Optional.empty()))
          .items()
          .stream()
          .filter(item -> item.title().equals(title))
          .findFirst()
          .orElseThrow()
          .item()
          .id();
    }

    List<String> agenda(String person) {
      TenantUser reader = panel.user(person);
      return AgendaLine.all(
              casework.meetings().view(reader, "panel", meeting).orElseThrow(),
              casework.business().view(reader, "panel", meeting))
          .stream()
          .map(
              line ->
                  line.number()
                      + " "
                      + (line instanceof AgendaLine.OfBusiness ordinary
                          ? ordinary.item().title()
                          : "Case"))
          .toList();
    }

    void send(TenantUser sender) {
      done(
          packs.send(
              sender,
              new PackTarget.OfMeeting("panel", meeting),
              new PackCommand.SendPack(Map.of()),
              CommandOptions.now()));
    }

    void sendAndBuild() {
      send(manager);
      build();
    }

    void build() {
      new PackPdfGenerator(db().store(), cache, () -> now, FILES, new PackWorkTrigger())
          .run("node", true);
    }

    long lateTasks(String person) {
      return casework
          .home()
          .tasks(panel.user(person), ListRows.WorkFilter.Due.ALL, 1, false)
          .orElseThrow()
          .page()
          .rows()
          .stream()
          .filter(task -> task.kind() == ListedTask.Kind.LATE_PAPERS)
          .count();
    }

    List<RenderedMail> emails(MailKind kind) {
      now = now.plus(Duration.ofMinutes(5));
      return db().deliver(new MailOutbox(db().store(), cache, () -> now)).stream()
          .filter(mail -> mail.items().get(0).kind() == kind)
          .toList();
    }
  }

  @Test
  void has_one_order_that_the_business_unit_chooses_and_every_reader_shares(TestStore db) {
    Fixture at = new Fixture(db);
    String other = at.add("Other business");
    String welcome = at.add("Welcome");
    assertThat(at.agenda("manager")).containsExactly("1 Other business", "2 Welcome", "3 Case");

    done(at.move(other, DOWN));
    done(at.move(at.caseItem, UP));

    assertThat(at.agenda("manager")).containsExactly("1 Welcome", "2 Case", "3 Other business");
    assertThat(at.move(welcome, UP)).isInstanceOf(Outcome.Refused.class);
    assertThat(at.onMeeting("director", new AgendaCommand.MoveItem(at.caseItem, UP)))
        .isInstanceOf(Outcome.Refused.class);
    at.changeAccess("manager", at.reference, Commands.conflict("nurse", "An aunt."));
    assertThat(at.agenda("nurse")).containsExactly("1 Welcome", "3 Other business");
  }

  @Test
  void keeps_its_numbers_once_the_pack_is_sent(TestStore db) {
    Fixture at = new Fixture(db);
    at.add("Welcome");
    String budget = at.add("Budget");
    at.send(at.manager);

    String training = at.add("Training");
    at.add("Website");
    at.onBusiness(
        new BusinessCommand.CloseItem(
            budget, BusinessEvent.ItemOutcome.REMOVED, Optional.empty(), "Not ready."));
    assertThat(at.agenda("manager"))
        .containsExactly("1 Welcome", "2a Training", "2b Website", "3 Case");
    assertThat(at.move(at.caseItem, UP)).isInstanceOf(Outcome.Refused.class);
    assertThat(at.move(training, UP)).isInstanceOf(Outcome.Refused.class);

    done(at.move(training, DOWN));
    done(at.move(training, DOWN));
    at.send(at.manager);
    assertThat(at.agenda("manager"))
        .containsExactly("1 Welcome", "2a Website", "3 Case", "3a Training");
    assertThat(at.move(training, UP)).isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void gives_the_business_unit_one_task_while_anything_late_is_unsent(TestStore db) {
    Fixture at = new Fixture(db);
    at.onCase("manager", at.reference, Commands.doStep("request"));
    at.onCase("manager", at.reference, Commands.nameAgencies("police"));
    assertThat(at.lateTasks("manager")).isZero();
    at.sendAndBuild();
    assertThat(at.lateTasks("manager")).isZero();

    at.add("An item with no paper");
    assertThat(at.lateTasks("manager")).isOne();
    assertThat(at.lateTasks("director")).isZero();
    at.sendAndBuild();
    assertThat(at.lateTasks("manager")).isZero();

    at.onCase("officer", at.reference, Commands.sendReturn("police", "Seen twice."));
    assertThat(at.lateTasks("manager")).isOne();
    at.add("Another");
    at.now = PanelFixture.TEN.plus(Duration.ofMinutes(59));
    assertThat(at.lateTasks("manager")).isOne();
    at.now = PanelFixture.TEN.plus(Duration.ofHours(1));
    assertThat(at.lateTasks("manager")).isZero();
  }

  @Test
  void has_that_task_too_if_its_pack_was_sent_before_numbers_were_recorded(TestStore db) {
    Fixture at = new Fixture(db);
    PackTarget target = new PackTarget.OfMeeting("panel", at.meeting);
    done(at.packs.make(at.manager, target));
    at.build();
    db.run(
        tx -> {
          PackRepository packs = tx.repository(PackRepository.class);
          packs.markSent(
              db.here(),
              packs.of(db.here(), Ids.ofBody("panel"), target.about()).get(0).id(),
              at.now);
        });
    at.now = at.now.plusSeconds(1);
    assertThat(at.lateTasks("manager")).isZero();

    at.add("An item with no paper");

    assertThat(at.lateTasks("manager")).isOne();
  }

  @Test
  void that_moves_from_online_to_a_room_says_so_in_one_update(TestStore db) {
    Fixture at = new Fixture(db);
    done(at.onMeeting("manager", new ScheduleCommand.SetMeetingLink("https://video.example/1")));
    RenderedMail.Invitation first = at.emails(MailKind.MEETING).get(0).invitation().orElseThrow();
    MeetingCommand toRoom =
        new ScheduleCommand.ChangeMeeting(
            first.startsAt(), MeetingMode.IN_ROOM, "", "Room 2", Optional.of(60));

    assertThat(done(at.onMeeting("manager", toRoom)).status().mode())
        .isEqualTo(MeetingMode.IN_ROOM);

    assertThat(at.emails(MailKind.MEETING))
        .singleElement()
        .satisfies(
            mail -> {
              RenderedMail.Invitation update = mail.invitation().orElseThrow();
              assertThat(mail.subject()).startsWith("Updated: ");
              assertThat(mail.opening().toString()).contains("in person").doesNotContain("online");
              assertThat(update.uid()).isEqualTo(first.uid());
              assertThat(update.number()).isEqualTo(first.number() + 1);
              assertThat(update.details())
                  .isEqualTo(new MeetingDetails("", "Room 2", Optional.of(60)));
            });
    done(at.onMeeting("manager", toRoom));
    assertThat(at.emails(MailKind.MEETING)).as("nothing changed").isEmpty();
    at.now = PanelFixture.TEN;
    assertThat(
            at.casework
                .minutes()
                .view(at.manager, "panel", at.meeting, Optional.empty())
                .orElseThrow()
                .parts()
                .toString())
        .contains("Room 2")
        .doesNotContainIgnoringCase("online");
  }

  @Test
  void that_is_online_only_sends_nobody_to_a_room(TestStore db) {
    Fixture at = new Fixture(db);
    String link = "https://video.example/1";
    done(
        at.onMeeting(
            "manager", new ScheduleCommand.SetMeetingDetails(link, "Room 2", Optional.empty())));
    done(at.packs.make(at.manager, new PackTarget.OfMeeting("panel", at.meeting)));
    at.build();

    RenderedMail mail = at.emails(MailKind.MEETING).get(0);
    assertThat(mail.invitation().orElseThrow().details())
        .isEqualTo(MeetingDetails.NONE.withLink(link));
    assertThat(mail.opening().toString()).contains("The joining link is").doesNotContain("venue");
    assertThat(
            at.packs
                .view(at.manager, new PackTarget.OfMeeting("panel", at.meeting), 1)
                .orElseThrow()
                .cover()
                .toString())
        .contains("10am, online", "for case " + at.reference)
        .doesNotContain("Room 2");
    assertThat(
            at.onMeeting(
                "manager",
                new ScheduleCommand.ChangeMeeting(
                    new AtInstant(PanelFixture.TEN),
                    MeetingMode.REMOTE,
                    link,
                    "Room 3",
                    Optional.empty())))
        .isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void has_no_late_papers_for_a_case_that_it_has_decided(TestStore db) {
    Fixture at = new Fixture(db);
    at.onCase("manager", at.reference, Commands.doStep("request"));
    at.onCase("manager", at.reference, Commands.nameAgencies("police"));
    at.sendAndBuild();
    assertThat(at.emails(MailKind.PAPERS).get(0).opening().toString())
        .contains("The papers are ready for the meeting on Monday 19 January");
    at.onCase("officer", at.reference, Commands.sendReturn("police", "Seen twice."));
    PackTarget.OfMeeting target = new PackTarget.OfMeeting("panel", at.meeting);
    assertThat(at.packs.dispatch(at.manager, target).orElseThrow().contents().papers())
        .isNotEmpty();

    at.now = PanelFixture.TEN.plusSeconds(60);
    List.of("director", "inspector", "nurse")
        .forEach(member -> at.panel.minutes(0).arrive(at.meeting, member));
    done(at.onMeeting("manager", new AttendanceCommand.TakeChair(new PersonId("director"))));
    done(
        at.onMeeting(
            "manager",
            new AgendaCommand.DecideItem(
                at.caseItem,
                "review",
                Map.of("reasons", new Value.Text("It was serious.")),
                List.of(
                    new Vote(new PersonId("director"), "for-council", Ballot.AYE),
                    new Vote(new PersonId("inspector"), "for-police", Ballot.AYE),
                    new Vote(new PersonId("nurse"), "for-icb", Ballot.AYE)),
                Optional.empty())));

    assertThat(at.packs.dispatch(at.manager, target).orElseThrow().contents().papers()).isEmpty();
  }

  @Test
  void changes_its_time_and_place_together_or_not_at_all(TestStore db) {
    Fixture at = new Fixture(db);
    assertThat(at.emails(MailKind.MEETING)).hasSize(1);
    AtInstant later = new AtInstant(PanelFixture.TEN.plus(Duration.ofHours(2)));

    assertThat(
            at.onMeeting(
                "manager",
                new ScheduleCommand.ChangeMeeting(
                    later, MeetingMode.IN_ROOM, "no link", "", Optional.empty())))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(
            at.casework
                .meetings()
                .view(at.manager, "panel", at.meeting)
                .orElseThrow()
                .status()
                .mode())
        .isEqualTo(MeetingMode.REMOTE);

    done(
        at.onMeeting(
            "manager",
            new ScheduleCommand.ChangeMeeting(
                later, MeetingMode.IN_ROOM, "", "Room 2", Optional.empty())));
    assertThat(at.emails(MailKind.MEETING))
        .singleElement()
        .satisfies(mail -> assertThat(mail.opening().toString()).contains("midday", "in person"));
  }

  @Test
  void has_its_emails_signed_by_whoever_sent_them(TestStore db) {
    PanelFixture.manager(db, "diane");
    Fixture at = new Fixture(db);
    assertThat(at.emails(MailKind.MEETING))
        .extracting(mail -> mail.sender().name())
        .containsOnly("manager");

    for (String sender : List.of("diane", "manager")) {
      done(
          at.onMeeting(
              sender, new ScheduleCommand.SetMeetingLink("https://video.example/" + sender)));
      assertThat(at.emails(MailKind.MEETING))
          .extracting(mail -> mail.sender().name())
          .containsOnly(sender);
    }
    done(at.onMeeting("diane", new ScheduleCommand.SetMeetingLink("")));
    at.send(at.manager);
    assertThat(at.emails(MailKind.PAPERS))
        .extracting(mail -> mail.sender().name())
        .containsOnly("manager");
  }

  private static PackView pack(Fixture at, int number) {
    return at.packs
        .view(at.manager, new PackTarget.OfMeeting("panel", at.meeting), number)
        .orElseThrow();
  }

  @Test
  void keeps_a_case_in_its_sent_pack_after_the_case_is_taken_off(TestStore db) {
    Fixture at = new Fixture(db);
    at.add("Welcome");
    at.sendAndBuild();
    PackView sent = pack(at, 1);
    at.now = at.now.plusSeconds(60);

    done(at.onMeeting("manager", new AgendaCommand.RemoveItem(at.caseItem)));

    assertThat(at.agenda("manager")).containsExactly("1 Welcome");
    assertThat(pack(at, 1).parts()).isEqualTo(sent.parts()).asString().contains("Alex fell.");
    assertThat(at.lateTasks("manager")).isZero();
    at.changeAccess("manager", at.reference, Commands.conflict("nurse", "An aunt."));
    assertThat(
            at.packs
                .view(at.panel.user("nurse"), new PackTarget.OfMeeting("panel", at.meeting), 1)
                .toString())
        .doesNotContain("Alex", at.reference);
    assertThat(
            at.casework
                .meetings()
                .view(at.panel.user("nurse"), "panel", at.meeting)
                .orElseThrow()
                .permissions()
                .canSeeFiles())
        .isFalse();
  }

  @Test
  void never_sends_a_draft_with_a_case_that_has_been_taken_off(TestStore db) {
    Fixture at = new Fixture(db);
    PackTarget.OfMeeting target = new PackTarget.OfMeeting("panel", at.meeting);
    done(at.packs.make(at.manager, target));
    at.build();
    at.now = at.now.plusSeconds(60);
    done(at.onMeeting("manager", new AgendaCommand.RemoveItem(at.caseItem)));
    assertThat(
            at.packs.send(
                at.manager, target, new PackCommand.SendPack(Map.of()), CommandOptions.now()))
        .isInstanceOf(Outcome.Refused.class);

    at.add("Welcome");
    at.sendAndBuild();

    assertThat(pack(at, 1).parts().toString())
        .contains("Welcome")
        .doesNotContain("Alex", at.reference);
  }

  @Test
  void keeps_the_version_of_a_paper_that_it_sent_and_sends_the_new_one_late(TestStore db)
      throws IOException {
    Fixture at = new Fixture(db);
    AttachmentService files = new AttachmentService(db.store(), at.cache, () -> at.now, FILES);
    List<AttachmentTarget> targets =
        List.of(
            new AttachmentTarget.AtMeeting("panel", at.meeting, Optional.of(at.add("Budget"))),
            new AttachmentTarget.AtMeeting("panel", at.meeting));
    List<Long> first = new ArrayList<>();
    for (AttachmentTarget target : targets) {
      first.add(
          done(files.attach(
                  at.manager, target, text("Old.txt", Optional.empty()), CommandOptions.now()))
              .sequence());
    }
    at.sendAndBuild();
    at.now = at.now.plusSeconds(60);
    for (int i = 0; i < targets.size(); i++) {
      done(
          files.attach(
              at.manager,
              targets.get(i),
              text("New.txt", Optional.of(first.get(i))),
              CommandOptions.now()));
    }

    assertThat(pack(at, 1).parts())
        .allMatch(part -> part.shown())
        .extracting(part -> part.title())
        .containsSubsequence("Old.txt", "Old.txt")
        .doesNotContain("New.txt");
    assertThat(at.lateTasks("manager")).isOne();
    at.sendAndBuild();
    assertThat(pack(at, 2).parts())
        .extracting(part -> part.title())
        .containsExactly("New.txt", "New.txt");
  }

  private static IncomingFile text(String name, Optional<Long> replaces) {
    return new IncomingFile(
        name, new ByteArrayInputStream(name.getBytes(StandardCharsets.UTF_8)), replaces);
  }

  @Test
  void lists_late_papers_among_the_tasks_of_the_case_that_they_belong_to(TestStore db) {
    Fixture at = new Fixture(db);
    Supplier<List<String>> tasks =
        () ->
            at.casework.home().inCase(at.manager, at.reference).orElseThrow().rows().stream()
                .map(row -> row.listed().name())
                .toList();
    at.onCase("manager", at.reference, Commands.doStep("request"));
    at.onCase("manager", at.reference, Commands.nameAgencies("police"));
    at.sendAndBuild();
    at.add("Budget");
    assertThat(tasks.get()).doesNotContain("Send the late papers");

    at.onCase("officer", at.reference, Commands.sendReturn("police", "Seen twice."));
    assertThat(tasks.get()).containsOnlyOnce("Send the late papers");
    assertThat(
            at.packs
                .status(at.manager, new PackTarget.OfMeeting("panel", at.meeting))
                .lateWaiting())
        .isTrue();
    at.sendAndBuild();
    assertThat(tasks.get()).doesNotContain("Send the late papers");
  }

  @Test
  void tells_only_the_business_unit_of_a_conflict_and_its_risk_to_the_quorum(TestStore db) {
    Fixture at = new Fixture(db);
    Function<String, Map<String, ConflictOutlook>> seen =
        person ->
            at.casework
                .meetings()
                .view(at.panel.user(person), "panel", at.meeting)
                .orElseThrow()
                .caseItems()
                .conflicts();
    assertThat(seen.apply("manager")).isEmpty();

    at.changeAccess("nurse", at.reference, Commands.conflict("nurse", "An aunt."));

    assertThat(seen.apply("manager"))
        .hasEntrySatisfying(
            at.caseItem,
            outlook -> {
              assertThat(outlook.conflicted()).containsExactly(new PersonId("nurse"));
              assertThat(outlook.missing()).hasSize(1);
            });
    assertThat(seen.apply("director")).isEmpty();
  }
}
