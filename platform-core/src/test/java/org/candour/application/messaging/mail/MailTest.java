package org.candour.application.messaging.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.MailCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PersonRow;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("By mail")
class MailTest {
  private static final Instant NOW = TestStore.NOW;
  private static final String REQUEST =
      "officer: Action needed by 27 January: information request (case)";

  /** Sets up the panel and gives these people an email address. */
  private static PanelFixture withEmailAddresses(TestStore db, String... people) {
    PanelFixture panel = PanelFixture.appointed(db);
    for (String person : people) {
      setEmailAddress(db, person, Optional.of(person + "@example.org"));
    }
    return panel;
  }

  private static void setEmailAddress(TestStore db, String person, Optional<String> address) {
    db.savePerson(new PersonRow(new PersonId(person), person, address));
  }

  private static String referred(PanelFixture at, Instant when) {
    return referred(at, casework(at, when));
  }

  private static String referred(PanelFixture at, Casework casework) {
    ReferralCommand.Refer referral = Commands.refer("police", "Alex fell.");
    return done(casework.cases().refer(at.user("officer"), referral, CommandOptions.now()))
        .reference();
  }

  private static Casework casework(PanelFixture at, Instant when) {
    return at.db().casework(() -> when);
  }

  private static MailOutbox outgoing(PanelFixture at, Instant when) {
    return new MailOutbox(at.db().store(), at.db().cache(), () -> when);
  }

  /** Returns all emails sent at this time. */
  private static List<RenderedMail> sent(PanelFixture at, Instant when) {
    return at.db().deliver(outgoing(at, when));
  }

  private static Instant minutes(long past) {
    return NOW.plus(Duration.ofMinutes(past));
  }

  /** Returns the recipient and subject of each matter in the emails. */
  private static List<String> lines(List<RenderedMail> mails) {
    return mails.stream()
        .flatMap(mail -> mail.items().stream().map(item -> mail.person() + ": " + item.subject()))
        .map(line -> line.replaceFirst(" \\([A-Z0-9-]+\\)$", " (case)"))
        .sorted()
        .toList();
  }

  @Test
  void people_are_notified_of_work_that_an_entry_assigned_to_them(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "manager", "director", "officer", "nurse");
    String reference = referred(panel, NOW);
    assertEquals(List.of(), sent(panel, minutes(1)), "more may come at once");
    List<RenderedMail> mails = sent(panel, minutes(3));
    assertEquals(
        List.of(
            "director: Action needed: Method of the review (case)",
            "director: Action needed: Notify the national panel (case)",
            "manager: Action needed by 15 January: Ask the agencies (case)",
            "manager: Action needed by 4 February: Book the meeting: What happens next (case)"),
        lines(mails));
    assertThat(mails.toString()).contains(reference).doesNotContain("Alex");
    assertEquals(List.of(), sent(panel, minutes(30)), "once");
  }

  @Test
  void a_notice_is_announced_for_each_subject_whom_it_comes_to_concern(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director");
    ReferenceDataCache policy = TestStore.newCache(Northshire.notifyingDeaths());
    Casework casework = new Casework(db.store(), policy, () -> NOW);
    MailOutbox outbox = new MailOutbox(db.store(), policy, () -> minutes(3));
    String reference = referred(panel, casework);
    Function<CaseCommand, List<String>> mailsAfter =
        command -> {
          done(
              casework
                  .cases()
                  .execute(panel.user("manager"), reference, command, CommandOptions.now()));
          return lines(db.deliver(outbox));
        };
    Map<String, Value> died = Map.of("child", new Value.YesNo(true), "died", new Value.YesNo(true));
    List<String> notice = List.of("director: Action needed: Notify the death (case)");
    assertThat(mailsAfter.apply(new ReviewCommand.RecordFacts(died))).containsAll(notice);
    for (String name : List.of("Oscar Quill", "Ivy Quill")) {
      CaseCommand add = new FamilyCommand.AddRelative(Map.of("name", new Value.Text(name)));
      assertThat(mailsAfter.apply(add)).isEmpty();
    }

    assertThat(mailsAfter.apply(new FamilyCommand.RecordSubject("relative-1", died)))
        .as("while the first notice is outstanding")
        .isEqualTo(notice);

    done(
        casework
            .cases()
            .execute(
                panel.user("director"),
                reference,
                new ProgressCommand.DoStep(
                    ReviewType.OF_CASE, "death", Optional.empty(), Optional.empty(), Map.of()),
                CommandOptions.now()));
    assertThat(mailsAfter.apply(new FamilyCommand.RecordSubject("relative-2", died)))
        .as("after it was given")
        .isEqualTo(notice);
  }

  @Test
  void one_person_gets_one_mail_for_what_came_at_one_time(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "manager");
    referred(panel, NOW);
    referred(panel, minutes(1));
    List<RenderedMail> mails = sent(panel, minutes(4));
    assertEquals(1, mails.size());
    assertThat(mails.get(0).subject()).isEqualTo("Action needed by 15 January: you have 4 tasks");
    assertThat(mails.get(0).bullets()).hasSize(4).doesNotHaveDuplicates();
    assertThat(mails.get(0).link().path()).containsExactly("work");
  }

  @Test
  void no_mail_is_sent_if_the_work_was_done_or_access_was_lost_meanwhile(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "manager", "director");
    String reference = referred(panel, NOW);
    panel.onCase("manager", reference, Commands.doStep("request"));
    panel.changeAccess("manager", reference, Commands.conflict("director", "An aunt."));
    assertThat(lines(sent(panel, minutes(3))))
        .singleElement()
        .asString()
        .contains("manager", "Book the meeting");
  }

  @Test
  void no_mail_is_sent_about_a_case_the_recipient_cannot_access(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "officer", "nurse");
    panel.appoint("constable", "police", "agency", Optional.empty());
    setEmailAddress(db, "constable", Optional.of("constable@example.org"));
    String reference = referred(panel, NOW);
    panel.onCase("manager", reference, Commands.doStep("request"));
    panel.onCase("manager", reference, Commands.nameAgencies("police"));
    assertEquals(List.of(REQUEST), lines(sent(panel, minutes(3))));
  }

  @Test
  void the_contact_of_an_agency_is_told_that_it_is_asked_and_when_it_is_reminded(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "officer");
    panel.appoint("constable", "police", "agency", Optional.empty());
    setEmailAddress(db, "constable", Optional.of("constable@example.org"));
    String reference = referred(panel, NOW);
    panel.onCase("manager", reference, Commands.doStep("request"));
    panel.onCase(
        "manager",
        reference,
        new AgencyCommand.AskAgencies(
            "review-1",
            "returns",
            Set.of("police"),
            Map.of("police", new PersonId("officer")),
            Optional.of("Alex fell."),
            Map.of()));
    db.savePerson(
        new PersonRow(
            new PersonId("manager"),
            "Grace Adeyemi",
            Optional.empty(),
            Optional.of("01632 960 001"),
            Optional.empty(),
            Optional.empty()));
    List<RenderedMail> asked = sent(panel, minutes(3));
    assertEquals(List.of(REQUEST), lines(asked));
    RenderedMail request = asked.get(0);
    assertThat(request.opening().get(0))
        .contains("one or more people who may be known to your service.")
        .endsWith("secure your records now and send your return by Tuesday 27 January.");
    assertThat(request.link().path()).endsWith("returns", "return");
    assertThat(request.closing().get(0)).endsWith("ring me.");
    assertThat(request.signature())
        .hasSize(4)
        .startsWith("Grace Adeyemi")
        .endsWith(request.from(), "Telephone: 01632 960 001");
    assertFalse(asked.toString().contains("Alex"));

    new PanelFixture(db, minutes(10))
        .onCase(
            "manager",
            reference,
            new AgencyCommand.RemindAgencies("review-1", "returns", Set.of("police")));
    assertEquals(
        List.of("officer: Reminder: your return is due on 27 January (case)"),
        lines(sent(panel, minutes(13))));
  }

  @Test
  void a_person_providing_cover_is_notified_of_the_absent_persons_work(TestStore db) {

    List<RenderedMail> told = mailsToTheOfficersCover(db, "director");
    assertEquals(1, told.size(), told::toString);
    assertThat(lines(told)).containsExactly(REQUEST.replace("officer", "director"));
    assertThat(told.get(0).opening()).anyMatch(text -> text.contains("covering for a colleague"));
  }

  @Test
  void a_person_providing_cover_is_not_notified_of_a_case_they_cannot_access(TestStore db) {
    assertEquals(List.of(), mailsToTheOfficersCover(db, "somebody-else"));
  }

  @Test
  void a_member_of_the_unit_who_is_away_signs_no_mail(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director");
    LocalDate today = LocalDate.of(2026, 1, 14);
    for (LocalDate day : List.of(today.plusDays(1), today)) {
      db.savePerson(
          new PersonRow(
              new PersonId("manager"),
              "manager",
              Optional.empty(),
              Optional.of("01632 960 001"),
              Optional.of(new AwayPeriod(Optional.empty(), day, day)),
              Optional.empty()));
      referred(panel, NOW);
      List<RenderedMail> mails = sent(panel, minutes(3));
      assertThat(mails).isNotEmpty();
      assertEquals(!day.equals(today), mails.toString().contains("01632 960 001"), mails::toString);
    }
  }

  private static List<RenderedMail> mailsToTheOfficersCover(TestStore db, String by) {
    PanelFixture panel = withEmailAddresses(db, by);
    LocalDate today = LocalDate.of(2026, 1, 14);
    PersonRow away =
        new PersonRow(
            new PersonId("officer"),
            "officer",
            Optional.empty(),
            Optional.empty(),
            Optional.of(new AwayPeriod(new PersonId(by), today, today)),
            Optional.empty());
    db.savePerson(away);
    String reference = referred(panel, NOW);
    panel.onCase("manager", reference, Commands.doStep("request"));
    sent(panel, minutes(3));
    panel.onCase("manager", reference, Commands.nameAgencies("police"));
    return sent(panel, minutes(3));
  }

  @Test
  void a_user_who_chose_a_daily_digest_gets_everything_in_one_mail(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "manager");
    MailView chosen =
        done(
            panel
                .casework()
                .mail()
                .execute(
                    panel.user("manager"),
                    new MailCommand.SetEmailPreference(true),
                    CommandOptions.now()));
    assertTrue(chosen.daily());
    referred(panel, NOW);
    assertEquals(List.of(), sent(panel, minutes(60)));
    assertEquals(1, sent(panel, Instant.parse("2026-01-15T07:00:01Z")).size());
  }

  @Nested
  @DisplayName("An email that cannot be sent")
  class NotSent {
    private static RenderedMail next(PanelFixture panel, Instant when) {
      return outgoing(panel, when).next(panel.db().here()).orElseThrow();
    }

    @Test
    void is_retried_after_1_5_and_30_minutes_as_the_same_mail(TestStore db) {
      PanelFixture panel = withEmailAddresses(db, "manager");
      referred(panel, NOW);
      Instant now = minutes(3);
      String id = next(panel, now).id();
      for (int wait : new int[] {1, 5, 30, 60}) {
        outgoing(panel, now).markFailed(again(panel, id), MailFailure.AWAY);
        Instant then = now.plus(Duration.ofMinutes(wait));
        assertTrue(outgoing(panel, then.minusSeconds(1)).next(db.here()).isEmpty());
        assertEquals(id, next(panel, then).id());
        now = then;
      }
    }

    private static RenderedMail again(PanelFixture panel, String id) {
      return new RenderedMail(
          panel.db().here(),
          id,
          new PersonId("manager"),
          "",
          "",
          "",
          new MailSender("", "", "", ""),
          List.of(),
          List.of(),
          Optional.empty(),
          Optional.empty());
    }

    @Test
    void is_shown_to_the_business_unit_who_sends_it_again(TestStore db) {
      PanelFixture panel = withEmailAddresses(db, "director");
      String reference = referred(panel, NOW);
      outgoing(panel, minutes(3)).markFailed(next(panel, minutes(3)), MailFailure.REFUSED);
      assertEquals(List.of(), sent(panel, minutes(500)), "for good");
      Casework casework = casework(panel, minutes(500));
      assertEquals(1, casework.mail().failed(panel.user("manager")));
      assertEquals(0, casework.mail().failed(panel.user("director")));
      MailView view = casework.mail().view(panel.user("manager")).orElseThrow();
      MailView.NotSent failed = view.notSent().get(0);
      assertEquals("director", failed.name());
      assertEquals(Optional.of(reference), failed.about().get(0).reference());
      assertEquals(MailFailure.REFUSED, failed.why());
      assertTrue(view.unreached().stream().anyMatch(unreached -> unreached.name().equals("nurse")));

      MailCommand.RetryEmail again = new MailCommand.RetryEmail(failed.mail());
      assertInstanceOf(
          Outcome.Refused.class,
          casework.mail().execute(panel.user("director"), again, CommandOptions.now()));
      assertEquals(
          List.of(),
          done(casework.mail().execute(panel.user("manager"), again, CommandOptions.now()))
              .notSent());
      assertEquals(1, sent(panel, minutes(500)).size());
    }

    @Test
    void fails_alone_if_it_cannot_be_worded_and_logs_none_of_its_text(TestStore db) {
      PanelFixture panel = withEmailAddresses(db, "director", "nurse");
      String reference = referred(panel, minutes(1));
      String subject =
          db.store()
              .inTransaction(tx -> tx.cases().byReference(db.here(), reference))
              .orElseThrow()
              .id();
      // The key of a pack's email must name a body and a meeting.
      OutboxRow unreadable =
          OutboxRow.of(Ids.next(NOW), new PersonId("nurse"), "papers", subject, "Alex", "1", NOW)
              .unbatched(NOW);
      db.store()
          .inTransaction(
              tx -> {
                tx.repository(OutboxRepository.class).put(db.here(), List.of(unreadable));
                return unreadable;
              });
      ByteArrayOutputStream log = new ByteArrayOutputStream();
      Handler handler = new StreamHandler(log, new SimpleFormatter());
      Logger logger = Logger.getLogger(MailFailure.class.getName());
      logger.addHandler(handler);

      try {
        assertThat(sent(panel, minutes(4)))
            .extracting(mail -> mail.person().value())
            .containsExactly("director");
      } finally {
        logger.removeHandler(handler);
        handler.close();
      }

      assertThat(log.toString(StandardCharsets.UTF_8))
          .contains(unreadable.id(), "StringIndexOutOfBoundsException", "PackNotifier")
          .doesNotContain("Alex", "Exception:");
      assertEquals(List.of(), sent(panel, minutes(500)), "it is not tried again");
      MailService mail = casework(panel, minutes(500)).mail();
      assertEquals(1, mail.failed(panel.user("manager")));
      assertThat(mail.view(panel.user("manager")).orElseThrow().notSent())
          .extracting(failed -> failed.name() + " " + failed.why())
          .containsExactly("nurse NOT_WRITTEN");
    }

    @Test
    void reports_a_missing_address(TestStore db) {
      PanelFixture panel = withEmailAddresses(db, "director");
      referred(panel, NOW);
      setEmailAddress(db, "director", Optional.empty());
      assertEquals(List.of(), sent(panel, minutes(3)));
      assertEquals(
          MailFailure.NO_ADDRESS,
          panel.casework().mail().view(panel.user("manager")).orElseThrow().notSent().get(0).why());
    }
  }

  @Test
  void people_are_reminded_two_working_days_before_and_on_the_day_after(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "officer");
    String reference = referred(panel, NOW);
    panel.onCase("manager", reference, Commands.doStep("request"));
    panel.onCase("manager", reference, Commands.nameAgencies("police"));
    sent(panel, minutes(3));
    // due by Tuesday 27 January
    for (String day : List.of("2026-01-22", "2026-01-24", "2026-01-23", "2026-01-26")) {
      Instant then = Instant.parse(day + "T09:00:00Z");
      casework(panel, then).reminders().enqueue(db.here());
      boolean friday = day.equals("2026-01-23");
      assertEquals(
          friday
              ? List.of("officer: Reminder: your return is due on 27 January (case)")
              : List.of(),
          lines(sent(panel, then.plusSeconds(600))),
          day);
    }
    Instant after = Instant.parse("2026-01-28T09:00:00Z");
    casework(panel, after.minus(Duration.ofHours(2))).reminders().enqueue(db.here());
    assertEquals(List.of(), sent(panel, after.minusSeconds(60)), "not before eight");
    casework(panel, after).reminders().enqueue(db.here());
    casework(panel, after.plusSeconds(60)).reminders().enqueue(db.here());
    assertEquals(
        List.of("officer: Overdue: your return was due on 27 January (case)"),
        lines(sent(panel, after.plusSeconds(600))));
  }

  @Test
  void the_owner_of_an_action_is_told_of_it_and_reminded_by_its_number(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "clerk");
    panel.appoint("clerk", "icb", "agency", Optional.empty());
    setEmailAddress(db, "clerk", Optional.of("clerk@example.org"));
    String reference = referred(panel, NOW);
    panel.onCase(
        "manager", reference, Commands.agreeAction("Tell Alex.", "icb", LocalDate.of(2026, 1, 27)));
    String due = " by 27 January: Complete action 1 (case)";
    assertEquals(List.of("clerk: Action needed" + due), lines(sent(panel, minutes(3))));
    for (String day : List.of("2026-01-22", "2026-01-23", "2026-01-26")) {
      Instant then = Instant.parse(day + "T09:00:00Z");
      casework(panel, then).reminders().enqueue(db.here());
      assertEquals(
          day.equals("2026-01-23") ? List.of("clerk: Reminder: action needed" + due) : List.of(),
          lines(sent(panel, then.plusSeconds(600))),
          day);
    }
    Instant after = Instant.parse("2026-01-28T09:00:00Z");
    casework(panel, after).reminders().enqueue(db.here());
    assertEquals(
        List.of("clerk: Overdue since 27 January: Complete action 1 (case)"),
        lines(sent(panel, after.plusSeconds(600))));
    new PanelFixture(db, after.plusSeconds(900))
        .onCase("manager", reference, new ActionCommand.RemindActions(Set.of("action-1")));
    assertEquals(
        List.of("clerk: Overdue since 27 January: Complete action 1 (case)"),
        lines(sent(panel, after.plusSeconds(1200))));
  }

  @Test
  void people_are_invited_to_a_meeting_and_told_when_it_is_moved_or_called_off(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director", "officer");
    AtInstant starts = new AtInstant(PanelFixture.TEN);
    String meeting = booked(panel);
    List<RenderedMail> invited = sent(panel, minutes(3));
    assertEquals(List.of("director: Invitation: Review Panel, 19 January at 10am"), lines(invited));
    RenderedMail.Invitation first = invited.get(0).invitation().orElseThrow();
    assertEquals(0, first.number());

    panel.execute(
        meeting,
        new ScheduleCommand.RescheduleMeeting(new AtInstant(starts.start().plusSeconds(3600))));
    panel.execute(
        meeting,
        new ScheduleCommand.RescheduleMeeting(new AtInstant(starts.start().plusSeconds(7200))));
    List<RenderedMail> moved = sent(panel, minutes(3));
    assertEquals(1, moved.size(), "the last says it");
    assertEquals(2, moved.get(0).invitation().orElseThrow().number());
    assertEquals(first.uid(), moved.get(0).invitation().orElseThrow().uid());

    panel.execute(meeting, new ScheduleCommand.CancelMeeting("The chair is ill."));
    List<RenderedMail> off = sent(panel, minutes(3));
    assertTrue(off.get(0).invitation().orElseThrow().cancelled());
    assertFalse(off.toString().contains("ill."));
  }

  @Test
  void calendars_follow_the_membership(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director", "inspector");
    String meeting = booked(panel);
    assertThat(sent(panel, minutes(3))).hasSize(2);

    db.endAppointments("inspector", LocalDate.of(2026, 1, 1));
    panel.appoint("successor", "police", "post", Optional.of("inspector"));
    setEmailAddress(db, "successor", Optional.of("successor@example.org"));
    panel.casework().mail().updateInvitations(db.here());
    panel.casework().mail().updateInvitations(db.here());
    assertThat(calendars(sent(panel, minutes(3))))
        .containsExactly("inspector REMOVED 1", "successor INVITED 0");

    panel.holds("inspector", "police");
    setEmailAddress(db, "inspector", Optional.of("inspector@example.org"));
    db.endAppointments("successor", LocalDate.of(2026, 1, 1));
    panel.casework().mail().updateInvitations(db.here());
    assertThat(calendars(sent(panel, minutes(3))))
        .containsExactly("inspector INVITED 2", "successor REMOVED 1");

    db.endAppointments("inspector", LocalDate.of(2026, 1, 1));
    panel.execute(meeting, new ScheduleCommand.CancelMeeting("Snow."));
    assertThat(calendars(sent(panel, minutes(3))))
        .containsExactly("director CANCELLED 1", "inspector CANCELLED 4");
  }

  @Test
  void a_member_who_leaves_before_the_invitation_is_sent_gets_nothing(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director", "inspector");
    booked(panel);
    db.endAppointments("inspector", LocalDate.of(2026, 1, 1));
    panel.casework().mail().updateInvitations(db.here());
    assertThat(calendars(sent(panel, minutes(3)))).containsExactly("director INVITED 0");
  }

  @Test
  void purging_keeps_the_invitations_to_a_coming_meeting(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director");
    booked(panel);
    sent(panel, minutes(3));
    Casework later = casework(panel, minutes(10));
    later.mail().purge(db.here(), Duration.ZERO);
    later.mail().updateInvitations(db.here());
    assertThat(sent(panel, minutes(20))).isEmpty();
  }

  @Test
  void an_invitation_carries_the_venue_and_length_which_a_new_link_keeps(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director");
    String meeting = booked(panel);
    panel.execute(meeting, new ScheduleCommand.SetMeetingDetails("", "Room\t2", Optional.of(90)));
    panel.execute(meeting, new ScheduleCommand.SetMeetingLink("https://video.example.org/1"));
    assertThat(sent(panel, minutes(3)))
        .extracting(mail -> mail.invitation().orElseThrow().details())
        .containsExactly(
            new MeetingDetails("https://video.example.org/1", "Room 2", Optional.of(90)));
  }

  private static String booked(PanelFixture panel) {
    return done(panel.book(new AtInstant(PanelFixture.TEN))).status().meeting();
  }

  private static List<String> calendars(List<RenderedMail> mails) {
    return mails.stream()
        .flatMap(
            mail ->
                mail.invitation().stream()
                    .map(event -> mail.person() + " " + event.kind() + " " + event.number()))
        .sorted()
        .toList();
  }

  @Test
  void a_case_has_an_email_of_its_own_only_if_it_is_listed_after_the_invitation(TestStore db) {
    PanelFixture panel = withEmailAddresses(db, "director");
    String first = DecidedCase.referred(panel);
    String second = DecidedCase.referred(panel);
    sent(panel, minutes(3));
    String meeting = booked(panel);
    panel.execute(meeting, Commands.listItem(first));
    assertThat(sent(panel, minutes(3)))
        .singleElement()
        .satisfies(mail -> assertThat(mail.opening()).contains(MeetingMailText.CASES));
    panel.execute(meeting, Commands.listItem(second));
    assertThat(lines(sent(panel, minutes(3)))).singleElement().asString().contains("On the agenda");
    AtInstant later = new AtInstant(PanelFixture.TEN.plusSeconds(3600));
    panel.execute(meeting, new ScheduleCommand.RescheduleMeeting(later));
    List<RenderedMail> moved = sent(panel, minutes(3));
    assertThat(lines(moved)).containsExactly("director: Moved: Review Panel, 19 January at 11am");
    assertThat(moved.get(0).opening().toString())
        .contains("moved from Monday 19 January 2026 at 10am to Monday 19 January 2026 at 11am");
  }
}
