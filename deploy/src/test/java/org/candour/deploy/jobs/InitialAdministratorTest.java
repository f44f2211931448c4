package org.candour.deploy.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.BundledFrameworks;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The first operator of a partnership")
class InitialAdministratorTest {
  @Test
  void is_named_with_the_partnership_and_the_person_as_the_sign_in_knows_them() {
    assertEquals(
        new InitialAdministrator(
            new PartnershipId("northshire"), new PersonId("auth0|8f14"), "Ann Carter"),
        InitialAdministrator.of(" northshire=auth0|8f14 Ann Carter "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"candour.first-users", "candour.operators"})
  void is_read_from_the_setting_under_either_name(String setting) {
    assertEquals(
        List.of(InitialAdministrator.of("northshire=8f14")),
        InitialAdministrator.configured(
            name -> name.equals(setting) ? List.of("northshire=8f14") : List.of()));
  }

  @Test
  void may_be_named_without_a_name() {
    assertEquals("8f14", InitialAdministrator.of("northshire=8f14").name());
  }

  @Test
  void is_refused_in_a_plain_sentence_when_it_cannot_be_read() {
    IllegalStateException refused =
        assertThrows(IllegalStateException.class, () -> InitialAdministrator.of("Ann Carter"));
    assertTrue(String.valueOf(refused.getMessage()).contains("partnership=person Name"));
  }

  @Test
  void holds_a_post_of_the_business_unit_in_every_bundled_framework() {
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      Framework framework = BundledFrameworks.framework(partnership);
      InitialAppointment holder =
          new InitialAdministrator(partnership, new PersonId("a"), "Ann").toAppointment(framework);
      assertTrue(
          framework.businessUnitPosts().contains(holder.holding().orElse("")), partnership.value());
      assertTrue(framework.agencies().containsKey(holder.agency()), partnership.value());
    }
  }
}
