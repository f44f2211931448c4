package org.candour.application.messaging.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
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
import java.util.function.Function;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MailCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.assessment.StepStatus;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A notice that the policy asks for")
class NoticeQueriesTest {
  private static final Instant NOW = TestStore.NOW;
  private static final CaseCommand GIVEN = does("request", Map.of());

  private static CaseCommand does(String step, Map<String, Value> answers) {
    return new ProgressCommand.DoStep(
        "review-1", step, Optional.empty(), Optional.empty(), answers);
  }

  /** A case whose policy has a step that notifies these recipients. */
  private record Fixture(
      PanelFixture panel, ReferenceDataCache cache, String reference, String step) {
    /** Uses the request to the agencies as the notifying step. */
    static Fixture of(TestStore db, List<String> reached, Owner... whom) {
      return by(db, "request", reached, whom);
    }

    static Fixture by(TestStore db, String step, List<String> reached, Owner... whom) {
      PanelFixture panel = PanelFixture.appointed(db);
      panel.holds("head", "schools");
      for (String person : reached) {
        db.giveAddress(person);
      }
      Framework framework = Northshire.notifying(step, whom);
      ReferenceDataCache cache = TestStore.newCache(framework);
      ReferralCommand.Refer referral = Commands.refer("police", "Alex fell.");
      String reference =
          done(new Casework(db.store(), cache, () -> NOW)
                  .cases()
                  .refer(panel.user("officer"), referral, CommandOptions.now()))
              .reference();
      return new Fixture(panel, cache, reference, step);
    }

    Casework at(Instant when) {
      return new Casework(panel.db().store(), cache, () -> when);
    }

    CaseView view(Instant when) {
      return at(when).cases().view(panel.user("manager"), reference).orElseThrow();
    }

    Outcome<CaseView> sends(Instant when) {
      return does("manager", when, new ProgressCommand.SendNotice("review-1", step));
    }

    Outcome<CaseView> does(String person, Instant when, CaseCommand command) {
      return at(when).cases().execute(panel.user(person), reference, command, CommandOptions.now());
    }

    /** Withdraws the latest completion of this step. */
    void withdraw(String stepId) {
      long sequence =
          view(NOW).history().stream()
              .filter(
                  entry ->
                      entry.event() instanceof StepDone stepDone && stepDone.step().equals(stepId))
              .mapToLong(JournalEntry::sequence)
              .max()
              .orElseThrow();
      done(does("manager", NOW, Commands.withdraw(sequence)));
    }

    List<String> to() {
      return seen().to().stream().map(NoticeView.Person::name).toList();
    }

    NoticeView seen() {
      return at(NOW).notices().of(panel.user("manager"), reference).orElseThrow().get(0);
    }

    /** Sends the notices due at this time; delivery to the given people fails. */
    List<RenderedMail> deliver(Instant when, String... refused) {
      MailOutbox outbox = new MailOutbox(panel.db().store(), cache, () -> when);
      List<RenderedMail> all = new ArrayList<>();
      Optional<RenderedMail> next = outbox.next(panel.db().here());
      while (next.isPresent()) {
        if (List.of(refused).contains(next.get().person().value())) {
          outbox.markFailed(next.get(), MailFailure.REFUSED);
        } else {
          outbox.markSent(next.get());
          next.filter(NoticeQueriesTest::isNotice).ifPresent(all::add);
        }
        next = outbox.next(panel.db().here());
      }
      return all;
    }

    void record(Instant when) {
      at(when).notices().recordDelivered(panel.db().here());
    }

    List<JournalEntry> given(Instant when) {
      return view(when).history().stream()
          .filter(
              entry -> entry.event() instanceof StepDone stepDone && stepDone.notice().isPresent())
          .toList();
    }

    StepStatus.State state(Instant when) {
      return view(when).assessment().reviews().get(0).step("request").orElseThrow().state();
    }
  }

  private static Instant minutes(long past) {
    return NOW.plus(Duration.ofMinutes(past));
  }

  private static List<String> lines(List<RenderedMail> mails) {
    return mails.stream()
        .flatMap(mail -> mail.items().stream().map(item -> mail.person() + ": " + item.subject()))
        .sorted()
        .toList();
  }

  private static final Owner PANEL = new Owner.OfBody("panel", "Review Panel");
  private static final Owner REFERRER = new Owner.WhoeverReferred("whoever referred");

  @Test
  void counts_as_given_at_the_time_the_mail_reached_all_recipients(TestStore db) {
    Fixture told =
        Fixture.of(db, List.of("director", "nurse", "officer", "inspector"), PANEL, REFERRER);
    NoticeView before = told.seen();
    assertEquals(List.of("director", "inspector", "nurse", "officer"), told.to());
    assertEquals(List.of(), before.manualRecipients());
    assertTrue(before.canBeSent());

    done(told.sends(NOW));
    List<RenderedMail> first = told.deliver(minutes(1), "nurse");
    String line = ": For your information: Ask the agencies (" + told.reference() + ")";
    assertEquals(List.of("director" + line, "inspector" + line, "officer" + line), lines(first));
    assertFalse(first.toString().contains("Alex"));
    told.record(minutes(1));
    assertEquals(StepStatus.State.OPEN, told.state(minutes(1)), "one did not get it");
    assertEquals(before.to(), told.seen().to(), "those whom it has reached are still named");
    assertEquals("nurse", told.seen().sending().orElseThrow().failed().get(0).name());
    assertEquals(1, told.at(minutes(1)).mail().failed(told.panel().user("manager")));
    assertInstanceOf(Outcome.Refused.class, told.sends(minutes(2)), "it is on its way");

    String mail =
        told.at(minutes(5))
            .mail()
            .view(told.panel().user("manager"))
            .orElseThrow()
            .notSent()
            .get(0)
            .mail();
    done(
        told.at(minutes(5))
            .mail()
            .execute(
                told.panel().user("manager"),
                new MailCommand.RetryEmail(mail),
                CommandOptions.now()));
    assertEquals(List.of("nurse" + line), lines(told.deliver(minutes(6))));
    // the service stops here and resumes the next day
    Instant tomorrow = NOW.plus(Duration.ofDays(1));
    told.record(tomorrow);
    told.record(tomorrow);
    List<JournalEntry> given = told.given(tomorrow);
    assertEquals(1, given.size());
    assertEquals(new PersonId("manager"), given.get(0).metadata().by().person());
    assertEquals(new AtInstant(minutes(6)), given.get(0).metadata().happened());
    assertEquals(StepStatus.State.MET, told.state(tomorrow));
    assertEquals(List.of(), told.deliver(tomorrow.plusSeconds(60)), "once");
  }

  @Test
  void about_a_decision_says_what_was_previewed_and_nothing_else_to_everyone(TestStore db) {
    String says = "There is a decision. Please tell your inspectorate.";
    DecidedCase decided = DecidedCase.on(db);
    List.of("officer", "nurse").forEach(db::giveAddress);
    Function<Optional<String>, Fixture> under =
        text ->
            new Fixture(
                decided.at(),
                TestStore.newCache(
                    Northshire.announcingDecision(
                        text, new Owner.EachInvolvedAgency("each involved agency"), PANEL)),
                decided.reference(),
                "family");
    Instant now = decided.at().now();
    Function<Fixture, String> preview =
        told ->
            told.at(now)
                .notices()
                .of(db.user("manager"), told.reference())
                .orElseThrow()
                .get(0)
                .message();
    assertEquals(
        "The Review Panel has reached a decision.", preview.apply(under.apply(Optional.empty())));

    Fixture told = under.apply(Optional.of(says));
    assertEquals(says, preview.apply(told));
    done(told.sends(now));

    assertThat(told.deliver(now.plusSeconds(60)))
        .hasSize(2)
        .flatMap(RenderedMail::items)
        .filteredOn(item -> item.kind() == MailKind.NOTICE)
        .allSatisfy(
            item -> {
              assertThat(item.opening()).containsExactly(says);
              assertThat(item.closing()).isEmpty();
              assertThat(item.summary()).as("in an email about several things").contains(says);
            });
  }

  private static boolean isNotice(RenderedMail mail) {
    return mail.items().stream().anyMatch(item -> item.kind() == MailKind.NOTICE);
  }

  @Test
  void is_recorded_once_by_two_nodes_also_where_no_agency_is_involved(TestStore db)
      throws Exception {
    Owner involved = new Owner.EachInvolvedAgency("each agency involved");
    Fixture told = Fixture.of(db, List.of("director", "nurse", "inspector"), PANEL, involved);
    done(told.sends(NOW));
    told.deliver(minutes(1));
    ExecutorService nodes = Executors.newFixedThreadPool(2);
    Callable<Boolean> node =
        () -> {
          told.record(minutes(2));
          return true;
        };
    for (Future<Boolean> future : nodes.invokeAll(List.of(node, node))) {
      assertTrue(future.get());
    }
    nodes.shutdown();
    assertEquals(1, told.given(minutes(3)).size());
  }

  @Test
  void is_emailed_where_possible_and_given_once_the_others_are_notified_too(TestStore db) {
    Fixture told =
        Fixture.of(
            db,
            List.of("director", "nurse"),
            PANEL,
            new Owner.OfAgency("schools", "Northshire Schools"),
            new Owner.Outside("The National Panel"));
    List<String> others = List.of("inspector", "Northshire Schools", "The National Panel");
    assertEquals(others, told.seen().manualRecipients());
    done(told.sends(NOW));
    assertEquals(2, told.deliver(minutes(1)).size());
    told.record(minutes(2));
    assertEquals(StepStatus.State.OPEN, told.state(minutes(2)), "others are still to be told");
    NoticeView after = told.seen();
    assertEquals(others, after.manualRecipients());
    assertEquals(
        List.of("director", "nurse"),
        after.alreadyNotified().orElseThrow().people().stream()
            .map(NoticeView.Person::name)
            .toList());
    assertFalse(after.canBeSent());
    assertInstanceOf(Outcome.Refused.class, told.sends(minutes(3)), "nobody is left for a mail");

    done(told.does("manager", minutes(4), GIVEN));
    assertEquals(StepStatus.State.MET, told.state(minutes(4)));
  }

  @Test
  void sends_no_mail_if_no_recipient_can_be_emailed(TestStore db) {
    Fixture told = Fixture.of(db, List.of("director"), new Owner.Outside("The National Panel"));
    assertEquals(List.of("The National Panel"), told.seen().byHand());
    assertFalse(told.seen().canBeSent());
    assertInstanceOf(Outcome.Refused.class, told.sends(NOW));
    assertEquals(List.of(), told.deliver(minutes(1)));
  }

  @Test
  void says_whom_to_ask_if_the_recipient_cannot_access_the_case(TestStore db) {
    Fixture told =
        Fixture.of(
            db, List.of("head"), new Owner.HolderOf("head", "Head of Safeguarding in Schools"));
    assertEquals(told.seen().to(), told.seen().withoutAccess());
    done(told.sends(NOW));
    List<RenderedMail> mails = told.deliver(minutes(1));
    assertEquals(
        List.of("head: For your information: Ask the agencies (" + told.reference() + ")"),
        lines(mails));
    assertFalse(mails.toString().contains("/cases/"));
  }

  @Test
  void excludes_people_with_a_conflict_of_interest(TestStore db) {
    Fixture told = Fixture.of(db, List.of("director", "nurse", "inspector"), PANEL);
    done(told.sends(NOW));
    done(
        told.at(NOW)
            .access()
            .execute(
                told.panel().user("manager"),
                told.reference(),
                Commands.conflict("nurse", "An aunt."),
                CommandOptions.now()));
    List<RenderedMail> mails = told.deliver(minutes(1));
    assertEquals(
        List.of("director", "inspector"),
        mails.stream().map(renderedMail -> renderedMail.person().value()).sorted().toList());
    told.record(minutes(2));
    assertEquals(StepStatus.State.MET, told.state(minutes(2)));
  }

  @Test
  void is_still_emailed_if_telling_the_others_is_recorded_first(TestStore db) {
    Fixture told = Fixture.of(db, List.of("director"), PANEL, new Owner.Outside("the family"));
    done(told.sends(NOW));
    done(told.does("manager", NOW, GIVEN));

    assertThat(told.deliver(minutes(1))).hasSize(1);
  }

  @Test
  void that_was_given_by_hand_meanwhile_is_not_recorded_again(TestStore db) {
    Fixture told = Fixture.of(db, List.of("director", "nurse", "inspector"), PANEL);
    done(told.sends(NOW));
    done(told.does("manager", NOW, GIVEN));
    assertEquals(List.of(), told.deliver(minutes(1)));
    told.record(minutes(2));
    assertEquals(List.of(), told.given(minutes(2)));
    told.withdraw("request");
    assertEquals(List.of("director", "inspector", "nurse"), told.to(), "no mail went to them");
    assertTrue(told.seen().canBeSent());
  }

  @Test
  void is_resent_to_all_recipients_when_its_step_is_done_again(TestStore db) {
    Owner director = new Owner.HolderOf("director", "the Director");
    Owner outside = new Owner.Outside("The National Panel");
    Fixture told = Fixture.by(db, "records", List.of("director"), director, outside);
    CaseCommand first = does("notice", Map.of("checked", new Value.YesNo(true)));
    done(told.does("director", NOW, first));
    done(told.sends(NOW));
    assertEquals(1, told.deliver(minutes(1)).size());
    told.record(minutes(1));
    assertEquals(List.of(), told.to());
    told.withdraw("notice");
    done(told.does("director", NOW, first));
    assertEquals(List.of("director"), told.to());
    assertEquals(Optional.empty(), told.seen().alreadyNotified());
  }

  @Test
  void to_the_business_unit_itself_is_not_offered_but_a_client_can_still_send_it(TestStore db) {
    Fixture notice = Fixture.of(db, List.of("manager"), new Owner.HolderOf("manager", "Manager"));
    assertThat(notice.seen().canBeSent()).isFalse();
    done(notice.sends(NOW));
  }

  @Test
  void is_sent_with_others_only_if_all_are_accepted(TestStore db) {
    Fixture notice = Fixture.of(db, List.of("director"), PANEL);
    List<String> request = List.of("request");
    assertThat(
            notice.does(
                "manager", NOW, new ProgressCommand.SendNotices("review-1", List.of(), List.of())))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(
            notice.does(
                "manager",
                NOW,
                new ProgressCommand.SendNotices("review-1", request, List.of("unknown"))))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(notice.deliver(minutes(1))).isEmpty();
    done(
        notice.does(
            "manager", NOW, new ProgressCommand.SendNotices("review-1", request, List.of())));
    assertThat(notice.deliver(minutes(2))).hasSize(1);
  }
}
