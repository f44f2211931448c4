package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.engine.meetings.AgendaOrder.Direction.DOWN;
import static org.candour.engine.meetings.AgendaOrder.Direction.UP;
import static org.candour.persistence.TestStore.FILES;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.ReadKind;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.AgendaLine;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BusinessItem;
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

  /** Attaches a paper to an item, or else to the meeting, and returns its entry's number. */
  private static long attach(Fixture at, Optional<String> item, String name) throws IOException {
    return done(new AttachmentService(at.db().store(), at.cache, () -> at.now, FILES)
            .attach(
                at.manager,
                new AttachmentTarget.AtMeeting("panel", at.meeting, item),
                text(name, Optional.empty()),
                CommandOptions.now()))
        .sequence();
  }

  /** Sends the pack, and returns it a minute later. */
  private static PackView sent(Fixture at) {
    at.sendAndBuild();
    at.now = at.now.plusSeconds(60);
    return pack(at, 1);
  }

  private static void assertUnchanged(Fixture at, PackView sent) {
    assertThat(pack(at, 1))
        .extracting(PackView::parts, PackView::cover)
        .containsExactly(sent.parts(), sent.cover());
  }

  private static String packOf(Fixture at, String person) {
    return at.packs
        .view(at.panel.user(person), new PackTarget.OfMeeting("panel", at.meeting), 1)
        .map(pack -> pack.parts().toString() + pack.cover())
        .orElse("");
  }

  /** Replaces the review that is on the agenda with one for another group. */
  private static void setAside(Fixture at) {
    at.onCase(
        "manager",
        at.reference,
        new ReviewCommand.OpenReview("forum-review", "council", Map.of(), Map.of())
            .replacing(Set.of("review-1")));
  }

  private static long remove(Fixture at, String item) {
    return at.onBusiness(
            new BusinessCommand.CloseItem(
                item, BusinessEvent.ItemOutcome.REMOVED, Optional.empty(), "Not ready."))
        .item(item)
        .flatMap(BusinessView.Item::outcome)
        .orElseThrow()
        .sequence();
  }

  @Test
  void keeps_removed_business_in_its_sent_pack_until_the_paper_is_withdrawn(TestStore db)
      throws IOException {
    Fixture at = new Fixture(db);
    String budget = at.add("Budget");
    long paper = attach(at, Optional.of(budget), "Costs.txt");
    PackView sent = sent(at);

    remove(at, budget);

    assertThat(at.agenda("manager")).containsExactly("2 Case");
    assertUnchanged(at, sent);
    assertThat(packOf(at, "nurse")).contains("Budget", "Costs.txt");
    assertThat(at.lateTasks("manager")).isZero();
    at.onBusiness(new BusinessCommand.WithdrawBusinessEntry(paper));
    assertThat(packOf(at, "nurse")).contains("Budget").doesNotContain("Costs.txt");
  }

  @Test
  void keeps_business_as_it_was_sent_when_it_is_reworded_restored_or_its_meeting_is_cancelled(
      TestStore db) throws IOException {
    Fixture at = new Fixture(db);
    String budget = at.add("Budget");
    attach(at, Optional.of(budget), "Costs.txt");
    long removal = remove(at, at.add("Training"));
    PackView sent = sent(at);

    at.onBusiness(
        new BusinessCommand.ChangeItem(budget, "Savings", "", Optional.empty(), false, ""));
    at.onBusiness(new BusinessCommand.WithdrawBusinessEntry(removal));
    assertThat(at.agenda("manager")).containsExactly("1 Savings", "1a Training", "2 Case");
    assertUnchanged(at, sent);

    done(at.onMeeting("manager", new ScheduleCommand.CancelMeeting("Snow.")));
    assertUnchanged(at, sent);
  }

  @Test
  void hides_removed_business_in_a_sent_pack_after_a_conflict_or_an_erasure(TestStore db)
      throws IOException {
    Fixture at = new Fixture(db);
    String other = at.refer("officer", Commands.refer("police", "Sam fell."));
    BusinessItem item =
        at.onBusiness(
                new BusinessCommand.AddItem(
                    "Press", "Zelda rang.", Optional.empty(), false, "", Optional.of(other)))
            .items()
            .get(0)
            .item();
    attach(at, Optional.of(item.id()), "Statement.txt");
    sent(at);
    remove(at, item.id());
    assertThat(packOf(at, "nurse")).contains("Statement.txt", "Zelda");

    at.changeAccess("manager", other, Commands.conflict("nurse", "An aunt."));
    assertThat(packOf(at, "nurse"))
        .contains("Alex fell.")
        .doesNotContain("Statement.txt", "Zelda", other);

    done(
        at.onMeeting(
            "manager",
            new ErasureCommand.Erase(
                List.of(
                    new ErasureCommand.Erase.Answer(
                        item.raised().orElseThrow().sequence(), BusinessEvent.SUMMARY)),
                "She asked.")));
    assertThat(packOf(at, "manager")).contains("Statement.txt").doesNotContain("Zelda");
  }

  @Test
  void keeps_a_case_in_its_sent_pack_after_another_meeting_decides_it(TestStore db) {
    Fixture at = new Fixture(db);
    at.onCase("manager", at.reference, Commands.doStep("request"));
    at.onCase("manager", at.reference, Commands.nameAgencies("police"));
    at.onCase("officer", at.reference, Commands.sendReturn("police", "Seen twice."));
    done(
        at.onMeeting(
            "manager",
            new ScheduleCommand.RescheduleMeeting(
                new AtInstant(PanelFixture.TEN.plus(Duration.ofDays(1))))));
    PackView sent = sent(at);

    at.now = DecidedCase.on(new PanelFixture(db, at.now), at.reference).at().now();

    assertThat(at.agenda("manager")).isEmpty();
    assertUnchanged(at, sent);
    assertThat(packOf(at, "nurse")).contains("Seen twice.");
    assertThat(at.lateTasks("manager")).isZero();
  }

  @Test
  void keeps_a_review_that_is_set_aside_in_its_sent_pack_for_those_who_may_still_read_it(
      TestStore db) throws IOException {
    Fixture at = new Fixture(db);
    attach(at, Optional.empty(), "Briefing.txt");
    at.changeAccess("manager", at.reference, Commands.conflict("nurse", "An aunt."));
    PackView sent = sent(at);

    setAside(at);

    assertThat(at.agenda("manager")).isEmpty();
    assertUnchanged(at, sent);
    assertThat(packOf(at, "director")).contains("Alex fell.", "Briefing.txt");
    assertThat(packOf(at, "nurse")).doesNotContain("Alex", at.reference, "Briefing.txt");
  }

  @Test
  void hides_its_files_from_a_member_with_a_conflict_in_a_case_that_has_left(TestStore db) {
    Fixture at = new Fixture(db);
    at.changeAccess("manager", at.reference, Commands.conflict("nurse", "An aunt."));

    setAside(at);

    assertThat(List.of("manager", "director", "nurse"))
        .filteredOn(
            person ->
                at.casework
                    .meetings()
                    .view(at.panel.user(person), "panel", at.meeting)
                    .orElseThrow()
                    .permissions()
                    .canSeeFiles())
        .containsExactly("manager", "director");
  }

  @Test
  void never_sends_a_draft_with_a_case_or_business_that_has_since_left(TestStore db)
      throws IOException {
    Fixture at = new Fixture(db);
    at.add("Welcome");
    String budget = at.add("Budget");
    attach(at, Optional.of(budget), "Costs.txt");
    done(at.packs.make(at.manager, new PackTarget.OfMeeting("panel", at.meeting)));
    at.build();
    at.now = at.now.plusSeconds(60);
    remove(at, budget);
    setAside(at);

    assertThat(sent(at).parts()).allMatch(part -> part.shown());

    assertThat(packOf(at, "manager"))
        .contains("Welcome")
        .doesNotContain("Alex", at.reference, "Budget", "Costs.txt");
  }

  @Test
  void does_not_rebuild_a_draft_without_a_case_that_it_has_no_item_for(TestStore db) {
    Fixture at = new Fixture(db);
    PackTarget listed = new PackTarget.OfMeeting("panel", at.meeting);
    done(at.packs.make(at.manager, listed));
    at.build();
    PackTarget empty =
        new PackTarget.OfMeeting(
            "panel",
            done(at.panel.book(new AtInstant(PanelFixture.TEN.plus(Duration.ofDays(1)))))
                .status()
                .meeting());

    Optional<Integer> next =
        new QueryRunner(db.store(), at.cache, () -> at.now)
            .find(
                at.manager,
                ReadKind.MEETING,
                request -> {
                  PackContent content = PackContent.of(request, empty, at.now).orElseThrow();
                  List<PackRow> withCase = PackPreparer.of(request, listed, content).packs();
                  return Optional.of(
                      new PackPreparer(request, empty, content, withCase).nextNumber());
                });

    assertThat(next).contains(2);
  }

  @Test
  void keeps_a_case_that_is_closed_as_a_mistake_in_its_sent_pack(TestStore db) {
    Fixture at = new Fixture(db);
    PackView sent = sent(at);

    at.onCase("manager", at.reference, new ReviewCommand.VoidCase(Optional.empty(), "Sent twice."));

    assertUnchanged(at, sent);
    assertThat(packOf(at, "director")).contains("Alex fell.");
  }

  /** Lists a case, lets a minute pass, and returns the new item. */
  private static String list(Fixture at, String reference) {
    String item =
        done(at.onMeeting("manager", Commands.listItem(reference))).history().stream()
            .flatMap(
                entry ->
                    entry.event() instanceof AgendaEvent.ItemListed listed
                        ? Stream.of(listed.item())
                        : Stream.<String>empty())
            .reduce((earlier, later) -> later)
            .orElseThrow();
    at.now = at.now.plusSeconds(60);
    return item;
  }

  private static void takeOff(Fixture at, String item) {
    done(at.onMeeting("manager", new AgendaCommand.RemoveItem(item)));
    at.now = at.now.plusSeconds(60);
  }

  private static String printed(Fixture at, int number) throws IOException {
    PackTarget target = new PackTarget.OfMeeting("panel", at.meeting);
    at.packs.requestPdf(at.manager, target, number);
    at.build();
    assertThat(pack(at, number).file().orElseThrow().failure()).isEmpty();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    at.packs.open(at.manager, target, number).orElseThrow().content().writeTo(out);
    try (PDDocument pdf = Loader.loadPDF(out.toByteArray())) {
      assertThat(pdf.getNumberOfPages()).isEqualTo(pack(at, number).pages());
      return new PDFTextStripper().getText(pdf).replaceAll("[\\s\\u00a0]+", " ");
    }
  }

  @Test
  void gives_a_case_that_is_put_back_its_number_from_the_sent_pack(TestStore db) {
    Fixture at = new Fixture(db);
    String other = at.refer("officer", Commands.refer("police", "Sam fell."));
    list(at, other);
    PackView sent = sent(at);

    String item = at.caseItem;
    for (int time = 0; time < 2; time++) {
      takeOff(at, item);
      assertThat(at.agenda("manager")).containsExactly("2 Case");
      item = list(at, at.reference);
      assertThat(at.agenda("manager")).containsExactly("1 Case", "2 Case");
      assertUnchanged(at, sent);
    }
    assertThat(at.lateTasks("manager")).isZero();
    assertThat(at.move(item, DOWN)).isInstanceOf(Outcome.Refused.class);

    String third = at.refer("officer", Commands.refer("police", "Jo fell."));
    list(at, third);
    assertThat(at.agenda("manager")).containsExactly("1 Case", "2 Case", "2a Case");
    at.sendAndBuild();
    assertUnchanged(at, sent);
    assertThat(pack(at, 2).cover().toString())
        .contains("Item 1. ", "Item 2a. ", third)
        .contains(third + ": What happens next\nAdded after the pack was sent")
        .doesNotContain(at.reference + ": What happens next\nAdded after");
  }

  @Test
  void numbers_a_case_that_was_put_back_between_creating_and_sending_its_pack(TestStore db) {
    Fixture at = new Fixture(db);
    done(at.packs.make(at.manager, new PackTarget.OfMeeting("panel", at.meeting)));
    at.build();
    at.now = at.now.plusSeconds(60);
    takeOff(at, at.caseItem);
    list(at, at.reference);

    assertThat(sent(at).cover().passages().toString())
        .containsOnlyOnce("Item 1. ")
        .doesNotContain("Item 1a", "Added after");
    assertThat(at.agenda("manager")).containsExactly("1 Case");
  }

  @Test
  void leaves_a_case_that_is_listed_while_its_pack_is_built_for_the_late_papers(TestStore db) {
    Fixture at = new Fixture(db);
    String other = at.refer("officer", Commands.refer("police", "Sam fell."));
    at.send(at.manager);
    at.now = at.now.plusSeconds(60);
    list(at, other);
    at.build();

    assertThat(packOf(at, "manager")).contains("Alex fell.").doesNotContain("Sam fell.", other);
    assertThat(at.lateTasks("manager")).isOne();
  }

  @Test
  void says_beside_its_sent_pack_which_items_have_been_taken_off(TestStore db) throws IOException {
    Fixture at = new Fixture(db);
    at.add("Welcome");
    String budget = at.add("Budget");
    at.changeAccess("manager", at.reference, Commands.conflict("nurse", "An aunt."));
    assertThat(sent(at).toString()).doesNotContain("taken off");

    remove(at, budget);
    takeOff(at, at.caseItem);

    String business = "Item 2 (Budget) has been taken off the agenda since this pack was sent.";
    assertThat(pack(at, 1).toString())
        .contains(business, "Item 3 (Case " + at.reference)
        .doesNotContain("Item 1 (");
    assertThat(
            at.packs
                .view(at.panel.user("nurse"), new PackTarget.OfMeeting("panel", at.meeting), 1)
                .toString())
        .contains(business)
        .doesNotContain("Item 3 (", at.reference);
    assertThat(printed(at, 1)).contains("Budget").doesNotContain("taken off");
    list(at, at.reference);
    assertThat(pack(at, 1).toString()).contains(business).doesNotContain("Item 3 (");
  }

  @Test
  void prints_its_sent_pack_after_its_agenda_changes_and_it_moves(TestStore db) throws IOException {
    Fixture at = new Fixture(db);
    String budget = at.add("Budget");
    sent(at);

    long removal = remove(at, budget);
    at.add("Training");
    at.onBusiness(new BusinessCommand.WithdrawBusinessEntry(removal));
    String item = at.caseItem;
    for (int time = 0; time < 8; time++) {
      takeOff(at, item);
      item = list(at, at.reference);
    }
    String other = at.refer("officer", Commands.refer("police", "Sam fell."));
    list(at, other);
    for (int hours : List.of(2, 5)) {
      done(
          at.onMeeting(
              "manager",
              new ScheduleCommand.ChangeMeeting(
                  new AtInstant(PanelFixture.TEN.plus(Duration.ofHours(hours))),
                  MeetingMode.IN_ROOM,
                  "",
                  "Room 2",
                  Optional.empty())));
    }

    assertThat(printed(at, 1))
        .contains("3pm", "Room 2", "Budget", "Alex fell.")
        .doesNotContain("Training", "Added after", other);
  }

  @Test
  void says_which_paper_a_new_version_replaces_in_both_packs(TestStore db) throws IOException {
    Fixture at = new Fixture(db);
    AttachmentService files = new AttachmentService(db.store(), at.cache, () -> at.now, FILES);
    AttachmentTarget target = new AttachmentTarget.AtMeeting("panel", at.meeting);
    long version = attach(at, Optional.empty(), "First.txt");
    PackView sent = sent(at);
    for (String name : List.of("Unsent.txt", "Second.txt")) {
      version =
          done(files.attach(
                  at.manager, target, text(name, Optional.of(version)), CommandOptions.now()))
              .sequence();
    }
    attach(at, Optional.empty(), "Other.txt");
    sent(at);

    String replaces =
        "It replaces First.txt, on page " + pageOf(sent, "First.txt") + " of the first pack.";
    String second =
        "Second.txt, on page " + pageOf(pack(at, 2), "Second.txt") + " of Late papers 1.";
    assertThat(printed(at, 2)).containsOnlyOnce("It replaces").contains("Second.txt " + replaces);
    assertThat(pack(at, 1).toString()).containsOnlyOnce("has been replaced by " + second);
    assertUnchanged(at, sent);

    done(
        files.attach(
            at.manager, target, text("Third.txt", Optional.of(version)), CommandOptions.now()));
    sent(at);
    assertThat(pack(at, 2).cover().toString()).contains(replaces).doesNotContain("Third.txt");
    assertThat(pack(at, 3).cover().toString()).contains("It replaces " + second);
    assertThat(pack(at, 1).toString()).contains("has been replaced by Third.txt");
  }

  @Test
  void names_a_replaced_paper_of_a_case_only_in_new_packs_and_to_its_readers(TestStore db)
      throws IOException {
    Fixture at = new Fixture(db);
    AttachmentService files = new AttachmentService(db.store(), at.cache, () -> at.now, FILES);
    AttachmentTarget inCase =
        new AttachmentTarget.InCase(
            at.reference, Optional.empty(), Optional.empty(), Optional.empty());
    at.add("Welcome");
    Optional<Long> version = Optional.empty();
    for (String name : List.of("First.txt", "Second.txt")) {
      version =
          Optional.of(
              done(files.attach(at.manager, inCase, text(name, version), CommandOptions.now()))
                  .sequence());
      sent(at);
    }
    at.changeAccess("manager", at.reference, Commands.conflict("nurse", "An aunt."));
    PackTarget target = new PackTarget.OfMeeting("panel", at.meeting);

    assertThat(pack(at, 2).cover().toString()).contains("It replaces First.txt");
    for (int number : List.of(1, 2)) {
      assertThat(at.packs.view(at.panel.user("nurse"), target, number).orElseThrow().toString())
          .doesNotContain("First.txt", "Second.txt");
    }

    db.run(
        tx -> {
          PackRepository packs = tx.repository(PackRepository.class);
          PackRow late = packs.of(db.here(), Ids.ofBody("panel"), target.about()).get(1);
          PackLayout laid = PackLayout.read(late.layout().orElseThrow());
          PackLayout released =
              new PackLayout(
                  laid.pages(), laid.slots(), laid.number(), laid.meanings(), false, false);
          assertThat(packs.saveLayout(db.here(), late, released.serialise())).isTrue();
        });
    assertThat(pack(at, 2).cover().toString()).contains("Second.txt").doesNotContain("First.txt");
    assertThat(pack(at, 1).toString()).contains("has been replaced by Second.txt");
  }

  private static int pageOf(PackView pack, String title) {
    return pack.parts().stream()
        .filter(part -> part.title().equals(title))
        .findFirst()
        .orElseThrow()
        .place()
        .first();
  }
}
