package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.mail.NoticeView;
import org.candour.casework.mail.OutgoingMail;
import org.candour.casework.mail.WhyNotSent;
import org.candour.casework.mail.WrittenMail;
import org.candour.casework.request.Policies;
import org.candour.casework.store.PersonRow;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.engine.progress.StepStanding;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Owner;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A notice that the policy asks for")
class NoticesTest {
  private static final Instant NOW = TestStore.NOW;
  private static final Command.OnCase GIVEN = does("request", Map.of());

  private static Command.OnCase does(String step, Map<String, Value> answers) {
    return new Command.DoStep("review-1", step, Optional.empty(), Optional.empty(), answers);
  }

  /** A case whose policy has a step that notifies these recipients. */
  private record Told(Panel panel, Policies policies, String reference, String step) {
    /** Uses the request to the agencies as the notifying step. */
    static Told of(TestStore db, List<String> reached, Owner... whom) {
      return by(db, "request", reached, whom);
    }

    static Told by(TestStore db, String step, List<String> reached, Owner... whom) {
      Panel panel = Panel.appointed(db);
      panel.holds("head", "schools");
      for (String person : reached) {
        db.run(
            tx ->
                tx.appointments()
                    .know(
                        db.here(),
                        new PersonRow(
                            new PersonId(person), person, Optional.of(person + "@example.org"))));
      }
      Framework framework = Northshire.telling(step, whom);
      Policies policies = new Policies(new InventedTexts(framework));
      Command.Refer referral =
          new Command.Refer(
              "rapid",
              "police",
              Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
              Map.of("summary", new Value.Text("Alex fell.")));
      String reference =
          done(new Casework(db.store(), policies, () -> NOW)
                  .cases()
                  .refer(panel.who("officer"), referral, Terms.now()))
              .reference();
      return new Told(panel, policies, reference, step);
    }

    Casework at(Instant when) {
      return new Casework(panel.db().store(), policies, () -> when);
    }

    Outcome<CaseView> sends(Instant when) {
      return does("manager", when, new Command.SendNotice("review-1", step));
    }

    Outcome<CaseView> does(String person, Instant when, Command.OnCase command) {
      return at(when).cases().on(panel.who(person), reference, command, Terms.now());
    }

    /** Withdraws the latest completion of this step. */
    void takesBack(String its) {
      long place =
          at(NOW).cases().view(panel.who("manager"), reference).orElseThrow().history().stream()
              .filter(entry -> entry.what() instanceof StepDone it && it.step().equals(its))
              .mapToLong(Entry::place)
              .max()
              .orElseThrow();
      done(
          does(
              "manager",
              NOW,
              new Command.Correct(place, Corrected.WITHDRAWN, new Value.YesNo(true))));
    }

    List<String> to() {
      return seen().to().stream().map(NoticeView.Person::name).toList();
    }

    NoticeView seen() {
      return at(NOW).notices().of(panel.who("manager"), reference).orElseThrow().get(0);
    }

    /** Sends the notices due at this time; delivery to the given people fails. */
    List<WrittenMail> go(Instant when, String... refused) {
      OutgoingMail outgoing = new OutgoingMail(panel.db().store(), policies, () -> when);
      List<WrittenMail> all = new ArrayList<>();
      Optional<WrittenMail> next = outgoing.next(panel.db().here());
      while (next.isPresent()) {
        if (List.of(refused).contains(next.get().person().value())) {
          outgoing.failed(next.get(), WhyNotSent.REFUSED);
        } else {
          outgoing.sent(next.get());
          next.filter(NoticesTest::isNotice).ifPresent(all::add);
        }
        next = outgoing.next(panel.db().here());
      }
      return all;
    }

    void record(Instant when) {
      at(when).notices().record(panel.db().here());
    }

    List<Entry> given(Instant when) {
      return at(when).cases().view(panel.who("manager"), reference).orElseThrow().history().stream()
          .filter(entry -> entry.what() instanceof StepDone it && it.notice().isPresent())
          .toList();
    }

    StepStanding.State state(Instant when) {
      return at(when)
          .cases()
          .view(panel.who("manager"), reference)
          .flatMap(view -> view.assessment().review("review-1"))
          .flatMap(review -> review.step("request"))
          .orElseThrow()
          .state();
    }
  }

  private static Instant minutes(long past) {
    return NOW.plus(Duration.ofMinutes(past));
  }

  private static List<String> lines(List<WrittenMail> mails) {
    return mails.stream()
        .flatMap(
            mail ->
                mail.parts().stream()
                    .flatMap(part -> part.lines().stream())
                    .map(line -> mail.person() + ": " + line.what() + ". " + line.more()))
        .sorted()
        .toList();
  }

  private static final Owner PANEL = new Owner.OfBody("panel", "Review Panel");
  private static final Owner REFERRER = new Owner.WhoeverReferred("whoever referred");

  @Test
  void counts_as_given_once_the_mail_went_to_everybody_with_when_it_went(TestStore db) {
    Told told = Told.of(db, List.of("director", "nurse", "officer", "inspector"), PANEL, REFERRER);
    NoticeView before = told.seen();
    assertEquals(List.of("director", "inspector", "nurse", "officer"), told.to());
    assertEquals(List.of(), before.otherwise());
    assertTrue(before.canBeSent());

    done(told.sends(NOW));
    List<WrittenMail> first = told.go(minutes(1), "nurse");
    String line = ": Ask the agencies. Case " + told.reference() + ".";
    assertEquals(List.of("director" + line, "inspector" + line, "officer" + line), lines(first));
    assertFalse(first.toString().contains("Alex"));
    told.record(minutes(1));
    assertEquals(StepStanding.State.OPEN, told.state(minutes(1)), "one did not get it");
    assertEquals(before.to(), told.seen().to(), "those whom it has reached are still named");
    assertEquals("nurse", told.seen().sending().orElseThrow().failed().get(0).name());
    assertEquals(1, told.at(minutes(1)).mail().failed(told.panel().who("manager")));
    assertInstanceOf(Outcome.Refused.class, told.sends(minutes(2)), "it is on its way");

    String mail =
        told.at(minutes(5))
            .mail()
            .view(told.panel().who("manager"))
            .orElseThrow()
            .notSent()
            .get(0)
            .mail();
    done(
        told.at(minutes(5))
            .mail()
            .on(told.panel().who("manager"), new Command.SendAgain(mail), Terms.now()));
    assertEquals(List.of("nurse" + line), lines(told.go(minutes(6))));
    // the service stops here and resumes the next day
    Instant tomorrow = NOW.plus(Duration.ofDays(1));
    told.record(tomorrow);
    told.record(tomorrow);
    List<Entry> given = told.given(tomorrow);
    assertEquals(1, given.size());
    assertEquals(new PersonId("manager"), given.get(0).stamp().by().person());
    assertEquals(new At(minutes(6)), given.get(0).stamp().happened());
    assertEquals(StepStanding.State.MET, told.state(tomorrow));
    assertEquals(List.of(), told.go(tomorrow.plusSeconds(60)), "once");
  }

  private static boolean isNotice(WrittenMail mail) {
    return mail.parts().stream().anyMatch(part -> part.heading().equals("You are told of this"));
  }

  @Test
  void is_recorded_once_by_two_nodes_also_where_no_agency_is_involved(TestStore db)
      throws Exception {
    Owner involved = new Owner.EachInvolvedAgency("each agency involved");
    Told told = Told.of(db, List.of("director", "nurse", "inspector"), PANEL, involved);
    done(told.sends(NOW));
    told.go(minutes(1));
    ExecutorService nodes = Executors.newFixedThreadPool(2);
    Callable<Boolean> node =
        () -> {
          told.record(minutes(2));
          return true;
        };
    for (Future<Boolean> one : nodes.invokeAll(List.of(node, node))) {
      assertTrue(one.get());
    }
    nodes.shutdown();
    assertEquals(1, told.given(minutes(3)).size());
  }

  @Test
  void goes_by_mail_to_whom_it_can_and_is_given_once_the_others_were_told_too(TestStore db) {
    Told told =
        Told.of(
            db,
            List.of("director", "nurse"),
            PANEL,
            new Owner.OfAgency("schools", "Northshire Schools"),
            new Owner.Outside("The National Panel"));
    List<String> others = List.of("inspector", "Northshire Schools", "The National Panel");
    assertEquals(others, told.seen().otherwise());
    done(told.sends(NOW));
    assertEquals(2, told.go(minutes(1)).size());
    told.record(minutes(2));
    assertEquals(StepStanding.State.OPEN, told.state(minutes(2)), "others are still to be told");
    NoticeView after = told.seen();
    assertEquals(others, after.otherwise());
    assertEquals(
        List.of("director", "nurse"),
        after.told().orElseThrow().people().stream().map(NoticeView.Person::name).toList());
    assertFalse(after.canBeSent());
    assertInstanceOf(Outcome.Refused.class, told.sends(minutes(3)), "nobody is left for a mail");

    done(told.does("manager", minutes(4), GIVEN));
    assertEquals(StepStanding.State.MET, told.state(minutes(4)));
  }

  @Test
  void goes_by_no_mail_where_nobody_can_be_told_by_one(TestStore db) {
    Told told = Told.of(db, List.of("director"), new Owner.Outside("The National Panel"));
    assertEquals(List.of("The National Panel"), told.seen().byHand());
    assertFalse(told.seen().canBeSent());
    assertInstanceOf(Outcome.Refused.class, told.sends(NOW));
    assertEquals(List.of(), told.go(minutes(1)));
  }

  @Test
  void says_whom_to_ask_where_the_case_does_not_open(TestStore db) {
    Told told =
        Told.of(db, List.of("head"), new Owner.HolderOf("head", "Head of Safeguarding in Schools"));
    done(told.sends(NOW));
    List<WrittenMail> mails = told.go(minutes(1));
    assertEquals(
        List.of(
            "head: Ask the agencies. The case does not open for you. To know more, ask the"
                + " business unit."),
        lines(mails));
    assertFalse(mails.toString().contains(told.reference()));
  }

  @Test
  void is_for_nobody_with_a_conflict_of_interest(TestStore db) {
    Told told = Told.of(db, List.of("director", "nurse", "inspector"), PANEL);
    done(told.sends(NOW));
    done(
        told.at(NOW)
            .access()
            .on(
                told.panel().who("manager"),
                told.reference(),
                new Command.DeclareConflict(new PersonId("nurse"), "An aunt."),
                Terms.now()));
    List<WrittenMail> mails = told.go(minutes(1));
    assertEquals(
        List.of("director", "inspector"),
        mails.stream().map(its -> its.person().value()).sorted().toList());
    told.record(minutes(2));
    assertEquals(StepStanding.State.MET, told.state(minutes(2)));
  }

  @Test
  void that_was_given_by_hand_meanwhile_is_not_recorded_again(TestStore db) {
    Told told = Told.of(db, List.of("director", "nurse", "inspector"), PANEL);
    done(told.sends(NOW));
    done(told.does("manager", NOW, GIVEN));
    assertEquals(List.of(), told.go(minutes(1)));
    told.record(minutes(2));
    assertEquals(List.of(), told.given(minutes(2)));
    told.takesBack("request");
    assertEquals(List.of("director", "inspector", "nurse"), told.to(), "no mail went to them");
    assertTrue(told.seen().canBeSent());
  }

  @Test
  void goes_to_everybody_again_once_what_it_tells_of_was_done_anew(TestStore db) {
    Owner director = new Owner.HolderOf("director", "the Director");
    Owner outside = new Owner.Outside("The National Panel");
    Told told = Told.by(db, "records", List.of("director"), director, outside);
    Command.OnCase first = does("notice", Map.of("checked", new Value.YesNo(true)));
    done(told.does("director", NOW, first));
    done(told.sends(NOW));
    assertEquals(1, told.go(minutes(1)).size());
    told.record(minutes(1));
    assertEquals(List.of(), told.to());
    told.takesBack("notice");
    done(told.does("director", NOW, first));
    assertEquals(List.of("director"), told.to());
    assertEquals(Optional.empty(), told.seen().told());
  }
}
