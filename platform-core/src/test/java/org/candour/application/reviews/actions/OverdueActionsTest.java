package org.candour.application.reviews.actions;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.PersonRow;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("An overdue action notifies")
class OverdueActionsTest {
  private static final LocalDate TUESDAY = LocalDate.of(2026, 1, 20);

  /** Returns the emails sent at nine on this day, except those about other deadlines. */
  private static List<String> notifications(TestStore db, ReferenceDataCache cache, LocalDate day) {
    Instant nine = Instant.parse(day + "T09:00:00Z");
    new Casework(db.store(), cache, () -> nine).reminders().enqueue(db.here());
    MailOutbox outbox = new MailOutbox(db.store(), cache, () -> nine.plus(Duration.ofHours(1)));
    List<String> all = new ArrayList<>();
    Optional<RenderedMail> next = outbox.next(db.here());
    while (next.isPresent()) {
      RenderedMail mail = next.get();
      mail.items().stream()
          .filter(item -> item.link().path().contains("actions"))
          .forEach(item -> all.add(mail.person() + ": " + item.subject()));
      outbox.markSent(mail);
      next = outbox.next(db.here());
    }
    return all.stream().sorted().toList();
  }

  @Test
  void its_owner_and_once_those_to_whom_the_policy_passes_the_plan_on(TestStore db) {
    PanelFixture panel = PanelFixture.appointed(db);
    panel.appoint("teacher", "schools", "agency", Optional.empty());
    for (String person : List.of("teacher", "nurse", "director")) {
      PersonRow known =
          new PersonRow(new PersonId(person), person, Optional.of(person + "@example.org"));
      db.savePerson(known);
    }
    ReferenceDataCache cache =
        TestStore.newCache(
            Northshire.notifying("records", new Owner.HolderOf("nurse", "Designated Nurse")));
    Casework casework = new Casework(db.store(), cache, () -> TestStore.NOW);
    ReferralCommand.Refer referral = Commands.refer("police", "Alex fell.");
    String reference =
        done(casework.cases().refer(panel.user("officer"), referral, CommandOptions.now()))
            .reference();
    ActionCommand.AgreeActions actions =
        new ActionCommand.AgreeActions(
            "review-1",
            Optional.of("notice"),
            Optional.empty(),
            Optional.empty(),
            List.of(
                new ActionCommand.AgreeActions.Agreed(
                    "Ring the police on the same day.", "schools", Optional.empty(), TUESDAY)));
    done(casework.cases().execute(panel.user("manager"), reference, actions, CommandOptions.now()));

    notifications(db, cache, TUESDAY);
    String inCase = " (" + reference + ")";
    assertEquals(
        List.of(
            "nurse: Overdue from Northshire Schools since 20 January: Action 1" + inCase,
            "teacher: Overdue since 20 January: Complete action 1" + inCase),
        notifications(db, cache, TUESDAY.plusDays(1)));
    assertEquals(List.of(), notifications(db, cache, TUESDAY.plusDays(2)));
  }
}
