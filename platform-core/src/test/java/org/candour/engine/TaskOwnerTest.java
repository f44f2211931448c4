package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Register;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Facts;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.tasks.TaskOwner;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The party that a task's owner is")
class TaskOwnerTest {
  @Test
  void is_a_post_that_someone_holds_and_never_another_party_with_the_same_id() {
    Appointment held =
        new Appointment(
            new PersonId("ann"),
            "council",
            new HoldsPost("panel"),
            LocalDate.of(2026, 3, 2),
            Optional.empty());
    Owner.ResolutionContext seats =
        new Owner.ResolutionContext(
            new Register(List.of(), List.of()),
            Map.of(),
            new Appointments(List.of(held)),
            Facts.none(),
            Set.of());
    Owner post = new Owner.HolderOf("panel", "the Panel Officer");

    assertThat(TaskOwner.of(post).partyIn(seats)).contains(post);
    for (Owner other :
        List.of(new Owner.ChairOf("panel", "Chair"), new Owner.AgencyTagged("panel", "Panel"))) {
      assertThat(new TaskOwner(other.code(), other.name()).partyIn(seats)).isEmpty();
    }
  }
}
