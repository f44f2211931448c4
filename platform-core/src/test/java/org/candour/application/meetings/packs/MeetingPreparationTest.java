package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.meetings.MeetingView;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.DocumentRules;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.tasks.Task;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class MeetingPreparationTest {

  /** A case referred today, on the agenda of a meeting next week. */
  private static final class Fixture implements CaseworkFixture {
    final PanelFixture panel;
    final ReferenceDataCache cache;
    final Casework casework;
    final PackService packs;
    final TenantUser manager;
    final String reference;
    final PackTarget.OfMeeting meeting;

    Fixture(TestStore db, Framework framework) {
      panel = PanelFixture.appointed(db);
      for (String person : List.of("director", "nurse")) {
        db.giveAddress(person);
      }
      cache = TestStore.newCache(framework);
      casework = new Casework(db.store(), cache, panel::now);
      packs = new PackService(db.store(), cache, panel::now, FILES, new PackWorkTrigger());
      manager = panel.user("manager");
      reference = refer("officer", Commands.refer("police", "Alex fell."));
      meeting = book(PanelFixture.TEN);
    }

    PackTarget.OfMeeting book(Instant starts) {
      MeetingView booked =
          done(
              casework
                  .meetings()
                  .call(
                      manager,
                      new NewMeetingCommand.CallMeeting(
                          "panel", new AtInstant(starts), MeetingMode.REMOTE),
                      List.of(Commands.listItem(reference)),
                      CommandOptions.now()));
      return new PackTarget.OfMeeting("panel", booked.status().meeting());
    }

    @Override
    public TestStore db() {
      return panel.db();
    }

    @Override
    public Casework casework() {
      return casework;
    }

    Outcome<CaseView> record(String step) {
      return attempt("manager", reference, Commands.doStep(step));
    }

    StepStatus.State state(String step) {
      return view("manager", reference)
          .assessment()
          .review("review-1")
          .flatMap(review -> review.step(step))
          .orElseThrow()
          .state();
    }

    void createPack() {
      done(packs.make(manager, meeting));
      build();
    }

    void build() {
      new PackPdfGenerator(panel.db().store(), cache, panel::now, FILES, new PackWorkTrigger())
          .run("node", true);
    }

    Outcome<PackDispatch> send(TenantUser user) {
      return packs.send(user, meeting, new PackCommand.SendPack(Map.of()), CommandOptions.now());
    }

    void cancel() {
      cancel(meeting);
    }

    void cancel(PackTarget.OfMeeting booked) {
      done(
          casework
              .meetings()
              .execute(
                  manager,
                  "panel",
                  booked.meeting(),
                  new ScheduleCommand.CancelMeeting("Snow."),
                  CommandOptions.now()));
    }

    List<RenderedMail> emailsAboutPapers() {
      MailOutbox outbox = new MailOutbox(panel.db().store(), cache, panel::now);
      return panel.db().deliver(outbox).stream()
          .filter(mail -> mail.items().get(0).kind() == MailKind.PAPERS)
          .toList();
    }
  }

  @Test
  void answers_for_the_sender_what_the_pack_shows(TestStore db) {
    PathwayQuestion question =
        new PathwayQuestion(
            new Field(
                "has-referral",
                "Is the referral in the pack?",
                Optional.empty(),
                FieldKind.YES_NO,
                List.of(),
                false),
            Optional.empty(),
            Set.of(),
            Optional.empty(),
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Prefill.REFERRAL_IN_PACK),
            false,
            DocumentRules.NONE,
            Optional.empty());
    Fixture at = new Fixture(db, Northshire.preparingMeetings(List.of(question)));
    done(at.record("request"));
    assertThat(at.packs.dispatch(at.manager, at.meeting).orElseThrow().openQuestions()).isEmpty();
    at.createPack();

    done(at.send(at.manager));

    assertThat(at.packs.list(at.manager, at.meeting).orElseThrow().newParts())
        .as("the record of sending it is no late paper")
        .isZero();

    assertThat(at.view("manager", at.reference).history())
        .anyMatch(
            entry -> new Value.YesNo(true).equals(entry.event().answers().get("has-referral")));
  }

  @Test
  void home_asks_for_the_pack_and_offers_it_to_members_only_once_it_is_sent(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    Supplier<List<String>> tasks =
        () ->
            at.casework.home().view(at.manager).orElseThrow().datedTasks().stream()
                .map(row -> row.name())
                .toList();
    Supplier<Boolean> offered =
        () ->
            at.casework
                .home()
                .view(at.panel.user("nurse"))
                .orElseThrow()
                .nextMeeting()
                .orElseThrow()
                .hasPack();
    at.createPack();
    assertThat(tasks.get()).contains("Send the pack for the meeting");
    assertThat(offered.get()).isFalse();

    done(at.send(at.manager));

    assertThat(tasks.get()).doesNotContain("Send the pack for the meeting");
    assertThat(offered.get()).isTrue();
    assertThat(at.packs.list(at.manager, at.meeting).orElseThrow().newParts()).isZero();
  }

  @Test
  void the_pack_is_for_the_meeting_booked_last_unless_that_is_cancelled(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    PackTarget.OfMeeting sooner = at.book(PanelFixture.TEN.minus(Duration.ofHours(1)));
    CaseView twice = at.view("manager", at.reference);
    assertThat(twice.meetingFor("review-1", twice.meetings().get(0).step()))
        .map(CaseView.MeetingLink::meeting)
        .contains(sooner.meeting());

    at.cancel(sooner);
    at.createPack();
    done(at.send(at.manager));

    assertThat(at.view("manager", at.reference).tasks())
        .extracting(shown -> shown.task().name())
        .doesNotContain("Send the pack for the meeting");
  }

  @Test
  void booking_on_day_1_completes_the_task_and_cancelling_reopens_it(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    assertThat(at.state("date-set")).isEqualTo(StepStatus.State.MET);
    done(at.record("request"));
    at.cancel();
    assertThat(at.state("date-set")).isEqualTo(StepStatus.State.OPEN);
  }

  @Test
  void a_client_can_still_record_the_booking_task_once(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    done(at.record("request"));
    assertThat(at.record("date-set")).isInstanceOf(Outcome.Done.class);
    assertThat(at.record("date-set")).isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void nothing_is_sent_by_a_member_or_for_a_cancelled_meeting(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    done(at.record("request"));

    assertThat(at.send(at.panel.user("director"))).isInstanceOf(Outcome.NotFound.class);
    at.cancel();
    assertThat(at.send(at.manager)).isInstanceOf(Outcome.Refused.class);
    assertThat(at.emailsAboutPapers()).isEmpty();
    assertThat(at.state("papers-sent")).isEqualTo(StepStatus.State.OPEN);
  }

  @Test
  void sending_completes_the_task_and_emails_each_reader_once(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    done(at.record("request"));
    at.changeAccess("manager", at.reference, Commands.conflict("nurse", "An aunt."));

    PackDispatch sent = done(at.send(at.manager));
    assertThat(sent.status().sent()).contains(at.panel.now());
    assertThat(sent.recipients())
        .extracting(to -> to.name() + " " + to.hasEmail())
        .containsExactlyInAnyOrder("director true", "inspector false");
    assertThat(at.state("papers-sent")).isEqualTo(StepStatus.State.MET);
    assertThat(at.emailsAboutPapers())
        .singleElement()
        .satisfies(
            mail -> {
              assertThat(mail.subject())
                  .isEqualTo("Papers ready: Review Panel, 19 January at 10am");
              assertThat(mail.link().path()).endsWith(at.meeting.meeting(), "packs", "1");
              assertThat(mail.toString()).doesNotContain("Alex", at.reference);
            });
    at.build();
    done(at.send(at.manager));
    assertThat(at.emailsAboutPapers()).isEmpty();

    at.onCase("manager", at.reference, Commands.nameAgencies("police"));
    at.onCase("officer", at.reference, Commands.sendReturn("police", "Seen twice."));
    at.createPack();
    done(at.send(at.manager));
    assertThat(at.emailsAboutPapers())
        .singleElement()
        .satisfies(
            mail -> {
              assertThat(mail.subject()).startsWith("Late papers: ");
              assertThat(mail.link().path()).endsWith("packs", "2");
            });

    TenantUser director = at.panel.user("director");
    assertThat(at.packs.view(director, at.meeting, 1).toString()).contains(at.reference);
    at.changeAccess(
        "manager", at.reference, new AccessCommand.DeclareConflict(director.person(), "An aunt."));
    assertThat(at.packs.view(director, at.meeting, 1).toString())
        .doesNotContain(at.reference, "Alex");
  }

  @Test
  void a_task_that_cannot_start_yet_stays_open_and_says_why(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    at.createPack();
    assertThat(done(at.send(at.manager)).tasks())
        .singleElement()
        .satisfies(task -> assertThat(task.obstacle()).isPresent());
    done(at.record("request"));
    assertThat(at.state("papers-sent")).isEqualTo(StepStatus.State.OPEN);
    assertThat(done(at.send(at.manager)).tasks()).isEmpty();
  }

  @Test
  void the_meeting_shows_who_has_yet_to_declare_to_those_who_run_it(TestStore db) {
    Fixture at = new Fixture(db, Northshire.declaring());
    PersonId nurse = new PersonId("nurse");
    Function<TenantUser, MeetingView> view =
        user -> at.casework.meetings().view(user, "panel", at.meeting.meeting()).orElseThrow();
    assertThat(view.apply(at.manager).undeclaredCases(nurse)).containsExactly(at.reference);
    assertThat(view.apply(at.panel.user("officer")).undeclaredCases(nurse)).isEmpty();
    at.changeAccess(
        "nurse", at.reference, new AccessCommand.MakeDeclarations(nurse, Set.of("no-conflict")));
    assertThat(view.apply(at.manager).undeclaredCases(nurse)).isEmpty();
  }

  @Test
  void a_deferral_leaves_the_booking_task_completed(TestStore db) {
    Fixture at = new Fixture(db, Northshire.preparingMeetings());
    Casework held = new Casework(db.store(), at.cache, () -> PanelFixture.TEN);
    String item =
        held.meetings()
            .view(at.manager, "panel", at.meeting.meeting())
            .orElseThrow()
            .status()
            .items()
            .get(0)
            .item();
    done(
        held.meetings()
            .execute(
                at.manager,
                "panel",
                at.meeting.meeting(),
                new AgendaCommand.DeferItem(item),
                CommandOptions.now()));
    assertThat(
            held.cases()
                .view(at.manager, at.reference)
                .orElseThrow()
                .assessment()
                .step("review-1", "date-set")
                .orElseThrow()
                .state())
        .isEqualTo(StepStatus.State.MET);
  }

  @Test
  void the_task_to_decide_gives_the_day_of_the_meeting(TestStore db) {
    PanelFixture before = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(before);
    done(before.book(new AtInstant(PanelFixture.TEN), reference));
    Function<Duration, Optional<String>> statusAfter =
        time ->
            db
                .casework(() -> PanelFixture.TEN.plus(time))
                .home()
                .inCase(before.user("manager"), reference)
                .orElseThrow()
                .rows()
                .stream()
                .filter(
                    row ->
                        row.task()
                            .filter(task -> task.kind() == Task.Kind.DECIDE_AT_MEETING)
                            .isPresent())
                .findFirst()
                .orElseThrow()
                .listed()
                .timing()
                .status();
    assertThat(statusAfter.apply(Duration.ZERO)).contains("Meeting today");
    assertThat(statusAfter.apply(Duration.ofDays(1))).as("the deadline matters again").isEmpty();
  }

  @Test
  void asks_about_each_case_separately_when_the_pack_has_several(TestStore db) {
    Fixture at =
        new Fixture(
            db,
            Northshire.preparingMeetings(
                List.of(
                    new PathwayQuestion(
                        new Field(
                            "notified",
                            "Is the notification in the pack?",
                            Optional.empty(),
                            FieldKind.YES_NO,
                            List.of(),
                            false),
                        Optional.empty(),
                        Set.of(),
                        Optional.empty(),
                        Set.of()))));
    String other = at.refer("officer", Commands.refer("police", "Sam fell."));
    done(at.record("request"));
    at.onCase("manager", other, Commands.doStep("request"));
    done(
        at.casework
            .meetings()
            .execute(
                at.manager,
                "panel",
                at.meeting.meeting(),
                Commands.listItem(other),
                CommandOptions.now()));

    List<Field> asked =
        at.packs.dispatch(at.manager, at.meeting).orElseThrow().openQuestions().stream()
            .map(PathwayQuestion::field)
            .toList();
    assertThat(asked)
        .extracting(Field::label)
        .containsExactly(
            at.reference + ": Is the notification in the pack?",
            other + ": Is the notification in the pack?");
    done(
        at.packs.send(
            at.manager,
            at.meeting,
            new PackCommand.SendPack(
                Map.of(
                    asked.get(0).id(),
                    new Value.YesNo(true),
                    asked.get(1).id(),
                    new Value.YesNo(false))),
            CommandOptions.now()));

    Map.of(at.reference, true, other, false)
        .forEach(
            (reference, yes) ->
                assertThat(at.view("manager", reference).history())
                    .anyMatch(
                        entry ->
                            new Value.YesNo(yes).equals(entry.event().answers().get("notified"))));
  }
}
