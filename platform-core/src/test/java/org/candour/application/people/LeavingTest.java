package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.NominatedGroupFixture;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.Roster;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Ending one of a person's roles")
class LeavingTest {
  private static final LocalDate TODAY = LondonTime.dayOf(TestStore.NOW);
  private static final PersonId ANN = new PersonId("ann");
  private static final PersonId BO = new PersonId("bo");

  /** Ann is the business manager. Bo has two roles for the council, and one for the ICB. */
  private record Unit(TestStore db, Casework casework) {
    static Unit on(TestStore db) {
      var cache = TestStore.newCache(NominatedGroupFixture.FRAMEWORK);
      db.appointFirst(
          cache,
          () -> TestStore.NOW,
          "Ann Carter",
          Commands.appoint(ANN, "council", new HoldsPost("manager"), TODAY));

      Unit unit = new Unit(db, new Casework(db.store(), cache, () -> TestStore.NOW));
      done(unit.execute("ann", new PersonCommand.NamePerson(BO, "Bo Li")));
      unit.appoint(BO, "council", "manager", TODAY);
      unit.appoint(BO, "council", "director", TODAY);
      unit.appoint(BO, "icb", "nurse", TODAY);
      return unit;
    }

    void appoint(PersonId person, String agency, String post, LocalDate from) {
      done(execute("ann", Commands.appoint(person, agency, new HoldsPost(post), from)));
    }

    Outcome<?> execute(String by, PeopleCommand command) {
      return casework.people().execute(db.user(by), command, CommandOptions.now());
    }

    Stream<AppointmentStatus> roles(PersonId person, int daysLater) {
      Roster roster =
          casework.people().view(db.user("ann"), Optional.empty()).orElseThrow().roster();
      return Leaving.remaining(person, roster, TestStore.NOW.plus(Duration.ofDays(daysLater)));
    }

    List<String> posts(PersonId person, int daysLater) {
      return roles(person, daysLater)
          .map(role -> ((HoldsPost) role.appointment().holding()).post())
          .toList();
    }

    Outcome<?> end(
        String by, PersonId person, String post, Optional<LocalDate> until, Because because) {
      String id =
          roles(person, 0)
              .filter(role -> role.appointment().holding().equals(new HoldsPost(post)))
              .findFirst()
              .orElseThrow()
              .id();
      return execute(
          by,
          new AppointmentCommand.EndAppointment(
              id, until, because, Optional.empty(), Optional.of(true)));
    }
  }

  @Test
  void because_they_left_ends_the_others_for_that_organisation_only(TestStore db) {
    Unit unit = Unit.on(db);
    done(unit.end("ann", BO, "director", Optional.empty(), Because.LEFT));
    assertThat(unit.posts(BO, 0)).containsExactly("nurse");
  }

  @Test
  void for_another_reason_leaves_the_others(TestStore db) {
    Unit unit = Unit.on(db);
    done(unit.end("ann", BO, "director", Optional.empty(), Because.OTHER));
    assertThat(unit.posts(BO, 0)).containsExactlyInAnyOrder("manager", "nurse");
  }

  @Test
  void on_a_later_day_ends_the_others_then_and_withdraws_one_that_would_start_afterwards(
      TestStore db) {
    Unit unit = Unit.on(db);
    done(unit.end("ann", BO, "manager", Optional.of(TODAY.plusDays(9)), Because.OTHER));
    unit.appoint(BO, "council", "manager", TODAY.plusDays(20));

    done(unit.end("ann", BO, "director", Optional.of(TODAY.plusDays(3)), Because.LEFT));

    assertThat(unit.posts(BO, 3)).containsExactlyInAnyOrder("manager", "director", "nurse");
    assertThat(unit.posts(BO, 4)).containsExactly("nurse");
  }

  @Test
  void lets_a_manager_record_their_own_leaving_unless_they_are_the_last(TestStore db) {
    Unit unit = Unit.on(db);
    done(unit.execute("bo", Commands.appoint(ANN, "council", new WorksFor("council"), TODAY)));
    done(unit.end("bo", BO, "manager", Optional.empty(), Because.LEFT));
    assertThat(unit.posts(BO, 0)).containsExactly("nurse");

    assertThat(unit.end("ann", ANN, "manager", Optional.empty(), Because.LEFT))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(unit.roles(ANN, 0)).hasSize(2);
  }

  @Test
  void leaves_the_others_unless_it_asks_to_end_them(TestStore db) {
    Unit unit = Unit.on(db);
    String director =
        unit.roles(BO, 0)
            .filter(role -> role.appointment().holding().equals(new HoldsPost("director")))
            .findFirst()
            .orElseThrow()
            .id();
    done(
        unit.execute(
            "ann",
            new AppointmentCommand.EndAppointment(
                director, Optional.empty(), Because.LEFT, Optional.empty())));
    assertThat(unit.posts(BO, 0)).containsExactlyInAnyOrder("manager", "nurse");
  }
}
