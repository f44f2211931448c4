package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.Mode;
import org.candour.body.appointment.Covering;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.mail.MailView;
import org.candour.casework.mail.OutgoingMail;
import org.candour.casework.mail.WhyNotSent;
import org.candour.casework.mail.WrittenMail;
import org.candour.casework.request.Policies;
import org.candour.casework.store.PersonRow;
import org.candour.criteria.Value;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("By mail")
class MailTest {
  private static final Instant NOW = TestStore.NOW;

  /** Sets up the panel and gives these people an email address. */
  private static Panel reached(TestStore db, String... people) {
    Panel panel = Panel.appointed(db);
    for (String person : people) {
      reach(db, person, Optional.of(person + "@example.org"));
    }
    return panel;
  }

  private static void reach(TestStore db, String person, Optional<String> address) {
    db.run(
        tx ->
            tx.appointments()
                .know(db.here(), new PersonRow(new PersonId(person), person, address)));
  }

  private static String referred(Panel at, Instant when) {
    Command.Refer referral =
        new Command.Refer(
            "rapid",
            "police",
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("Alex fell.")));
    return done(casework(at, when).cases().refer(at.who("officer"), referral, Terms.now()))
        .reference();
  }

  private static Casework casework(Panel at, Instant when) {
    return new Casework(at.db().store(), new Policies(new InventedTexts()), () -> when);
  }

  private static OutgoingMail outgoing(Panel at, Instant when) {
    return new OutgoingMail(at.db().store(), new Policies(new InventedTexts()), () -> when);
  }

  /** Returns all emails sent at this time. */
  private static List<WrittenMail> sent(Panel at, Instant when) {
    List<WrittenMail> all = new ArrayList<>();
    OutgoingMail outgoing = outgoing(at, when);
    Optional<WrittenMail> next = outgoing.next(at.db().here());
    while (next.isPresent()) {
      all.add(next.get());
      outgoing.sent(next.get());
      next = outgoing.next(at.db().here());
    }
    return all;
  }

  private static Instant minutes(long past) {
    return NOW.plus(Duration.ofMinutes(past));
  }

  /** Summarises each email as one line with its recipient and content. */
  private static List<String> lines(List<WrittenMail> mails) {
    return mails.stream()
        .flatMap(
            mail ->
                mail.parts().stream()
                    .flatMap(
                        part ->
                            part.lines().stream()
                                .map(
                                    line ->
                                        mail.person()
                                            + ": "
                                            + part.heading()
                                            + ": "
                                            + line.what()
                                            + ". "
                                            + line.more())))
        .sorted()
        .toList();
  }

  @Test
  void people_are_told_what_is_theirs_since_an_entry(TestStore db) {
    Panel panel = reached(db, "manager", "director", "officer", "nurse");
    String reference = referred(panel, NOW);
    assertEquals(List.of(), sent(panel, minutes(1)), "more may come at once");
    List<WrittenMail> mails = sent(panel, minutes(3));
    assertEquals(
        List.of(
            "director: This is yours now: Method of the review. Case " + reference + ".",
            "director: This is yours now: Notify the national panel. Case " + reference + ".",
            "manager: This is yours now: Ask the agencies. Case "
                + reference
                + ". Due by 15 January 2026."),
        lines(mails));
    assertFalse(mails.toString().contains("Alex"));
    assertEquals(List.of(), sent(panel, minutes(30)), "once");
  }

  @Test
  void one_person_gets_one_mail_for_what_came_at_one_time(TestStore db) {
    Panel panel = reached(db, "manager");
    referred(panel, NOW);
    referred(panel, minutes(1));
    List<WrittenMail> mails = sent(panel, minutes(4));
    assertEquals(1, mails.size());
    assertEquals("2 things wait for you", mails.get(0).subject());
  }

  @Test
  void nobody_is_told_of_what_was_done_or_closed_to_them_meanwhile(TestStore db) {
    Panel panel = reached(db, "manager", "director");
    String reference = referred(panel, NOW);
    panel.onCase(
        "manager",
        reference,
        new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()));
    done(
        casework(panel, NOW)
            .access()
            .on(
                panel.who("manager"),
                reference,
                new Command.DeclareConflict(new PersonId("director"), "An aunt."),
                Terms.now()));
    assertEquals(List.of(), sent(panel, minutes(3)));
  }

  @Test
  void nobody_is_told_of_a_case_that_does_not_open_for_them(TestStore db) {
    Panel panel = reached(db, "officer", "nurse");
    panel.appoint("constable", "police", "agency", Optional.empty());
    reach(db, "constable", Optional.of("constable@example.org"));
    String reference = referred(panel, NOW);
    panel.onCase(
        "manager",
        reference,
        new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()));
    panel.onCase("manager", reference, new Command.NameAgencies("review-1", Set.of("police")));
    assertEquals(
        List.of(
            "officer: This is yours now: Return what you hold. Case "
                + reference
                + ". Due by 27 January 2026."),
        lines(sent(panel, minutes(3))));
  }

  @Test
  void the_contact_of_an_agency_is_told_that_it_is_asked_and_when_it_is_reminded(TestStore db) {
    Panel panel = reached(db, "officer");
    panel.appoint("constable", "police", "agency", Optional.empty());
    reach(db, "constable", Optional.of("constable@example.org"));
    String reference = referred(panel, NOW);
    panel.onCase(
        "manager",
        reference,
        new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()));
    panel.onCase(
        "manager",
        reference,
        new Command.AskAgencies(
            "review-1",
            "returns",
            Set.of("police"),
            Map.of("police", new PersonId("officer")),
            Optional.of("Alex fell."),
            Map.of()));
    String line = ": Return what you hold. Case " + reference + ". Due by 27 January 2026.";
    List<WrittenMail> asked = sent(panel, minutes(3));
    assertEquals(List.of("officer: This is yours now" + line), lines(asked));
    assertFalse(asked.toString().contains("Alex"));

    done(
        casework(panel, minutes(10))
            .cases()
            .on(
                panel.who("manager"),
                reference,
                new Command.RemindAgencies("review-1", "returns", Set.of("police")),
                Terms.now()));
    assertEquals(
        List.of("officer: You are reminded of this" + line), lines(sent(panel, minutes(13))));
  }

  @Test
  void whoever_covers_for_somebody_is_told_what_is_theirs(TestStore db) {
    String line = ": This is yours now: Return what you hold. Case ";
    List<String> told = toldInPlaceOfTheOfficer(db, "director");
    assertEquals(1, told.size(), told::toString);
    assertTrue(told.get(0).startsWith("director" + line), told::toString);
    assertTrue(told.get(0).endsWith("You cover for somebody who is away."), told::toString);
  }

  @Test
  void whoever_covers_is_told_nothing_of_a_case_that_does_not_open_for_them(TestStore db) {
    assertEquals(List.of(), toldInPlaceOfTheOfficer(db, "somebody-else"));
  }

  private static List<String> toldInPlaceOfTheOfficer(TestStore db, String by) {
    Panel panel = reached(db, by);
    LocalDate today = LocalDate.of(2026, 1, 14);
    PersonRow away =
        new PersonRow(
            new PersonId("officer"),
            "officer",
            Optional.empty(),
            Optional.empty(),
            Optional.of(new Covering(new PersonId(by), today, today)));
    db.run(tx -> tx.appointments().know(db.here(), away));
    String reference = referred(panel, NOW);
    panel.onCase(
        "manager",
        reference,
        new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()));
    sent(panel, minutes(3));
    panel.onCase("manager", reference, new Command.NameAgencies("review-1", Set.of("police")));
    return lines(sent(panel, minutes(3)));
  }

  @Test
  void one_mail_a_day_takes_all_where_somebody_chose_so(TestStore db) {
    Panel panel = reached(db, "manager");
    MailView chosen =
        done(
            panel
                .casework()
                .mail()
                .on(panel.who("manager"), new Command.ChooseMail(true), Terms.now()));
    assertTrue(chosen.daily());
    referred(panel, NOW);
    assertEquals(List.of(), sent(panel, minutes(60)));
    assertEquals(1, sent(panel, Instant.parse("2026-01-15T07:00:01Z")).size());
  }

  @Nested
  @DisplayName("An email that cannot be sent")
  class NotSent {
    private static WrittenMail next(Panel panel, Instant when) {
      return outgoing(panel, when).next(panel.db().here()).orElseThrow();
    }

    @Test
    void is_tried_again_after_1_5_and_30_minutes_as_the_same_mail(TestStore db) {
      Panel panel = reached(db, "manager");
      referred(panel, NOW);
      Instant now = minutes(3);
      String id = next(panel, now).id();
      for (int wait : new int[] {1, 5, 30, 60}) {
        outgoing(panel, now).failed(again(panel, id), WhyNotSent.AWAY);
        Instant then = now.plus(Duration.ofMinutes(wait));
        assertTrue(outgoing(panel, then.minusSeconds(1)).next(db.here()).isEmpty());
        assertEquals(id, next(panel, then).id());
        now = then;
      }
    }

    private static WrittenMail again(Panel panel, String id) {
      return new WrittenMail(
          panel.db().here(),
          id,
          new PersonId("manager"),
          "",
          "",
          "",
          "",
          List.of(),
          Optional.empty());
    }

    @Test
    void is_shown_to_the_business_unit_who_sends_it_again(TestStore db) {
      Panel panel = reached(db, "director");
      String reference = referred(panel, NOW);
      outgoing(panel, minutes(3)).failed(next(panel, minutes(3)), WhyNotSent.REFUSED);
      assertEquals(List.of(), sent(panel, minutes(500)), "for good");
      Casework casework = casework(panel, minutes(500));
      assertEquals(1, casework.mail().failed(panel.who("manager")));
      assertEquals(0, casework.mail().failed(panel.who("director")));
      MailView view = casework.mail().view(panel.who("manager")).orElseThrow();
      MailView.NotSent failed = view.notSent().get(0);
      assertEquals("director", failed.name());
      assertEquals(Optional.of(reference), failed.about().get(0).reference());
      assertEquals(WhyNotSent.REFUSED, failed.why());
      assertTrue(view.unreached().stream().anyMatch(one -> one.name().equals("nurse")));

      Command.SendAgain again = new Command.SendAgain(failed.mail());
      assertInstanceOf(
          Outcome.Refused.class, casework.mail().on(panel.who("director"), again, Terms.now()));
      assertEquals(
          List.of(), done(casework.mail().on(panel.who("manager"), again, Terms.now())).notSent());
      assertEquals(1, sent(panel, minutes(500)).size());
    }

    @Test
    void for_want_of_an_address_says_so(TestStore db) {
      Panel panel = reached(db, "director");
      referred(panel, NOW);
      reach(db, "director", Optional.empty());
      assertEquals(List.of(), sent(panel, minutes(3)));
      assertEquals(
          WhyNotSent.NO_ADDRESS,
          panel.casework().mail().view(panel.who("manager")).orElseThrow().notSent().get(0).why());
    }
  }

  @Test
  void people_are_reminded_two_working_days_before_and_on_the_day_after(TestStore db) {
    Panel panel = reached(db, "officer");
    String reference = referred(panel, NOW);
    panel.onCase(
        "manager",
        reference,
        new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()));
    panel.onCase("manager", reference, new Command.NameAgencies("review-1", Set.of("police")));
    sent(panel, minutes(3));
    // due by Tuesday 27 January
    for (String day : List.of("2026-01-22", "2026-01-24", "2026-01-23", "2026-01-26")) {
      Instant then = Instant.parse(day + "T09:00:00Z");
      casework(panel, then).reminders().put(db.here());
      boolean friday = day.equals("2026-01-23");
      assertEquals(
          friday
              ? List.of(
                  "officer: This is due soon: Return what you hold. Case "
                      + reference
                      + ". Due by 27 January 2026.")
              : List.of(),
          lines(sent(panel, then.plusSeconds(600))),
          day);
    }
    Instant after = Instant.parse("2026-01-28T09:00:00Z");
    casework(panel, after.minus(Duration.ofHours(2))).reminders().put(db.here());
    assertEquals(List.of(), sent(panel, after.minusSeconds(60)), "not before eight");
    casework(panel, after).reminders().put(db.here());
    casework(panel, after.plusSeconds(60)).reminders().put(db.here());
    assertEquals(
        List.of(
            "officer: This is overdue: Return what you hold. Case "
                + reference
                + ". It was due by 27 January 2026."),
        lines(sent(panel, after.plusSeconds(600))));
  }

  @Test
  void the_owner_of_an_action_is_told_of_it_and_reminded_by_its_number(TestStore db) {
    Panel panel = reached(db, "clerk");
    panel.appoint("clerk", "icb", "agency", Optional.empty());
    reach(db, "clerk", Optional.of("clerk@example.org"));
    String reference = referred(panel, NOW);
    panel.onCase(
        "manager",
        reference,
        new Command.AgreeActions(
            "review-1",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(
                new Command.AgreeActions.Agreed(
                    "Tell Alex.", "icb", Optional.empty(), LocalDate.of(2026, 1, 27)))));
    String due = ": Action 1. Case " + reference + ". Due by 27 January 2026.";
    assertEquals(List.of("clerk: This is yours now" + due), lines(sent(panel, minutes(3))));
    for (String day : List.of("2026-01-22", "2026-01-23", "2026-01-26")) {
      Instant then = Instant.parse(day + "T09:00:00Z");
      casework(panel, then).reminders().put(db.here());
      assertEquals(
          day.equals("2026-01-23") ? List.of("clerk: This is due soon" + due) : List.of(),
          lines(sent(panel, then.plusSeconds(600))),
          day);
    }
    Instant after = Instant.parse("2026-01-28T09:00:00Z");
    casework(panel, after).reminders().put(db.here());
    assertEquals(
        List.of(
            "clerk: This is overdue: Action 1. Case "
                + reference
                + ". It was due by 27 January 2026."),
        lines(sent(panel, after.plusSeconds(600))));
    done(
        casework(panel, after.plusSeconds(900))
            .cases()
            .on(
                panel.who("manager"),
                reference,
                new Command.RemindActions(Set.of("action-1")),
                Terms.now()));
    assertEquals(
        List.of(
            "clerk: You are reminded of this: Action 1. Case "
                + reference
                + ". It was due by 27 January 2026."),
        lines(sent(panel, after.plusSeconds(1200))));
  }

  @Test
  void people_are_invited_to_a_meeting_and_told_when_it_is_moved_or_called_off(TestStore db) {
    Panel panel = reached(db, "director", "officer");
    At starts = new At(Instant.parse("2026-01-19T10:00:00Z"));
    String meeting =
        done(panel
                .casework()
                .meetings()
                .call(panel.who("manager"), "panel", starts, Mode.REMOTE, Terms.now()))
            .standing()
            .meeting();
    List<WrittenMail> invited = sent(panel, minutes(3));
    assertEquals(
        List.of(
            "director: You are invited to a meeting: Pack for reading. Everything for this meeting"
                + " on one page, once it has been made.",
            "director: You are invited to a meeting: Review Panel."
                + " On 19 January 2026 at 10am, online."),
        lines(invited));
    WrittenMail.Invitation first = invited.get(0).invitation().orElseThrow();
    assertEquals(0, first.number());

    panel.says(
        meeting, Terms.now(), new Command.MoveMeeting(new At(starts.start().plusSeconds(3600))));
    panel.says(
        meeting, Terms.now(), new Command.MoveMeeting(new At(starts.start().plusSeconds(7200))));
    List<WrittenMail> moved = sent(panel, minutes(3));
    assertEquals(1, moved.size(), "the last says it");
    assertEquals(2, moved.get(0).invitation().orElseThrow().number());
    assertEquals(first.uid(), moved.get(0).invitation().orElseThrow().uid());

    panel.says(meeting, Terms.now(), new Command.CallOffMeeting("The chair is ill."));
    List<WrittenMail> off = sent(panel, minutes(3));
    assertTrue(off.get(0).invitation().orElseThrow().calledOff());
    assertFalse(off.toString().contains("ill."));
  }
}
