package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.candour.config.BundledFrameworks;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.Vacancy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Deputies in Milton Keynes")
class MiltonKeynesDeputiesTest {
  @Test
  void lists_each_place_that_needs_a_named_deputy() {
    PartnershipId partnership = new PartnershipId("mk-together");
    Framework framework =
        BundledFrameworks.framework(partnership, BundledFrameworks.newestVersion(partnership));

    List<String> places =
        PeopleEngine.vacancies(framework, new Appointments(List.of()), LocalDate.of(2026, 3, 2))
            .stream()
            .filter(vacancy -> vacancy.kind() == Vacancy.Kind.DEPUTY)
            .map(vacancy -> vacancy.body() + "/" + vacancy.seat())
            .toList();

    assertThat(places)
        .contains(
            "review-group/police",
            "assurance/police",
            "delivery/police",
            "child-death/police",
            "hcp/healthwatch")
        .doesNotContain("hcp/councillors", "hcp/council-leader", "mktsp/police");
  }
}
