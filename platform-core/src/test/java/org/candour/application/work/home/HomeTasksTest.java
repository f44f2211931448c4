package org.candour.application.work.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.AppointmentRowFixture;
import org.candour.application.reviews.reports.ReportFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Home lists a task")
class HomeTasksTest {

  private static List<String> tasks(Casework casework, TenantUser user) {
    HomeView home = casework.home().view(user).orElseThrow();
    return Stream.concat(home.datedTasks().stream(), home.undatedTasks().stream())
        .map(ListedTask::name)
        .toList();
  }

  @Test
  void for_a_post_that_only_settles_disagreements(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    at.holds("commissioner", "police");
    String reference = DecidedCase.referred(at);
    at.onCase("manager", reference, Commands.recordFact("died", true));

    PanelFixture later = at.minutes(30);

    later.onCase(
        "director",
        reference,
        new DecisionCommand.RaiseDisagreement("review-1", "what-next", "They see it differently."));

    assertThat(tasks(later.casework(), at.user("commissioner")))
        .contains("Settle the disagreement");
  }

  @Test
  void for_the_business_unit_once_the_person_it_was_sent_to_has_left(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.submit();
    db.run(
        tx -> {
          for (AppointmentRow row : tx.appointments().of(db.here(), at.user("director").person())) {
            tx.appointments()
                .change(
                    db.here(),
                    AppointmentRowFixture.of(
                        row.id(),
                        row.person(),
                        row.agency(),
                        row.kind(),
                        row.body(),
                        row.holding(),
                        row.from(),
                        Optional.of(LondonTime.dayOf(PanelFixture.TEN))));
          }
        });

    Casework later = db.casework(at.framework(), () -> PanelFixture.TEN.plus(Duration.ofDays(1)));
    later.backfills().refreshTasks(db.here());

    assertThat(tasks(later, at.user("manager"))).contains("Send the report to another signer");
  }

  @Test
  void for_the_business_unit_while_the_person_it_was_sent_to_has_a_conflict(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.submit();
    PersonId director = at.user("director").person();
    String redirect = "Send the report to another signer";
    assertThat(tasks(at.casework(), at.user("manager"))).doesNotContain(redirect);

    change(at, new AccessCommand.DeclareConflict(director, "A neighbour."));
    assertThat(tasks(at.casework(), at.user("manager"))).contains(redirect);

    change(at, new AccessCommand.EndConflict(director, "They have moved away."));
    assertThat(tasks(at.casework(), at.user("manager"))).doesNotContain(redirect);
    assertThat(tasks(at.casework(), at.user("director"))).contains("Sign off the outcome report");

    change(at, new AccessCommand.DeclareConflict(director, "A neighbour again."));
    var resend =
        new ReportCommand.SubmitReport(
            ReportFixture.REVIEW, Optional.of(at.user("nurse").person()));
    at.casework()
        .reports()
        .execute(at.user("manager"), at.decided().reference(), resend, CommandOptions.now());
    assertThat(tasks(at.casework(), at.user("manager"))).doesNotContain(redirect);
    assertThat(tasks(at.casework(), at.user("nurse"))).contains("Sign off the outcome report");
  }

  private static void change(ReportFixture at, AccessCommand command) {
    assertThat(
            at.casework()
                .access()
                .execute(
                    at.user("manager"), at.decided().reference(), command, CommandOptions.now()))
        .isInstanceOf(Outcome.Done.class);
  }

  @Test
  void in_the_count_that_another_partnership_shows(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    DecidedCase.referred(at);
    HomeService home = at.casework().home();
    // Tests share a database, so the account must be in no other test's partnership.
    PersonId account = new PersonId("manager-of-" + db.here().value());
    at.appoint(account.value(), "council", "post", Optional.of("manager"));

    assertThat(
            home.elsewhere(
                new TenantUser(new PartnershipId("another"), account, Optional.of(account)), false))
        .containsExactly(home.counts(at.user(account.value()), false));
    assertThat(home.elsewhere(home.queries().signedIn(db.here(), account), false)).isEmpty();
  }

  @Test
  void that_its_case_lists_too_whatever_it_arose_from(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.submit();
    TenantUser manager = at.user("manager");
    String reference = at.casework().lists().cases(manager, "", 1).rows().get(0).reference();
    LocalDate soon = LondonTime.dayOf(TestStore.NOW).plusDays(20);
    ActionCommand.AgreeActions.Agreed action =
        new ActionCommand.AgreeActions.Agreed(
            "Train the staff.", "council", Optional.empty(), soon);
    done(
        at.casework()
            .cases()
            .execute(
                manager,
                reference,
                new ActionCommand.AgreeActions(
                    "review-1",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(action)),
                CommandOptions.now()));
    at.casework()
        .notes()
        .save(manager, reference, "call", "Ring the school.", Optional.of(soon), false);
    HomeService later =
        new HomeService(
            new QueryRunner(
                db.store(),
                at.casework().home().queries().cache(),
                () -> TestStore.NOW.plus(Duration.ofDays(400))));

    Set<String> names = new HashSet<>();
    for (String person : List.of("manager", "director", "nurse", "officer")) {
      List<ListedTask> onHome =
          later
              .tasks(at.user(person), ListRows.WorkFilter.Due.ALL, 1, false)
              .orElseThrow()
              .page()
              .rows()
              .stream()
              .filter(task -> task.reference().equals(reference))
              .toList();
      List<ListedTask> inCase =
          later.inCase(at.user(person), reference).stream()
              .flatMap(list -> list.rows().stream())
              .map(CaseTaskList.Row::listed)
              .toList();

      assertThat(inCase)
          .as(person)
          .usingRecursiveFieldByFieldElementComparatorOnFields(
              "kind", "name", "path", "timing.dueBefore", "timing.overdue")
          .containsExactlyInAnyOrderElementsOf(onHome);
      inCase.forEach(task -> names.add(task.name()));
    }
    assertThat(names)
        .contains("Train the staff.", "Ring the school.")
        .noneMatch(name -> name.startsWith("Chase"));
  }
}
