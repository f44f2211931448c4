package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.NominatedGroupFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Meeting invitations")
class PeopleChangeStatementsTest {
  @Test
  void are_reviewed_for_a_new_email_address_but_not_for_a_telephone_number(TestStore db) {
    ReferenceDataCache cache = TestStore.newCache(NominatedGroupFixture.FRAMEWORK);
    AppointmentCommand.Appoint manager =
        Commands.appoint(
            new PersonId("ann"),
            "council",
            new HoldsPost("manager"),
            LondonTime.dayOf(TestStore.NOW));
    db.appointFirst(cache, () -> TestStore.NOW, "Ann", manager);
    PeopleService people = new Casework(db.store(), cache, () -> TestStore.NOW).people();
    TenantUser ann = db.user("ann");

    assertThat(
            statements(
                people,
                ann,
                new PersonCommand.NamePerson(ann.person(), "Ann", Optional.of("ann@example.org"))))
        .anyMatch(sql -> sql.contains("from meeting"));
    assertThat(
            statements(
                people,
                ann,
                new PersonCommand.SetContactDetails(
                    ann.person(), Optional.of("01632 960001"), Optional.empty())))
        .noneMatch(sql -> sql.contains("from meeting"));
  }

  private static List<String> statements(
      PeopleService people, TenantUser user, PeopleCommand command) {
    return StatementRecorder.during(
        () -> done(people.execute(user, command, CommandOptions.now())));
  }
}
