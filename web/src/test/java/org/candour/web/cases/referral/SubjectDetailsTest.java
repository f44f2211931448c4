package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.config.FrameworkReader;
import org.candour.config.TemplateCatalogue;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A detail of the subject that one type of review asks for")
class SubjectDetailsTest {
  private static final String TEMPLATE = TemplateCatalogue.current("children").text();
  private static final Framework WITH_FIRE =
      read(
          TEMPLATE
              .replaceFirst(
                  "\nfacts:\n",
                  """

          facts:
            fire-death: { name: Date of the fire death, takes: date, means: date of death of the subject }
            fire-address: { name: Address of the fire, takes: short text, means: address of the subject }
          """)
              .replaceFirst(
                  "\nreviews:\n",
                  """

          reviews:
            fire:
              name: Fire death review
              concept: learning exercise
              rule: LO-F-01
              says: We review deaths in fires.
              cites: Suggested practice
              level: refuse
              referral: { rule: LO-F-01, facts: [person-name, born, fire-death, fire-address], asks: { fire-death: { rule: LO-F-01 } } }
              steps:
                looked-into: { duty: Looked into, who: business-manager, rule: LO-F-01, set by case: No deadline is set. }
          """));

  private static Framework read(String text) {
    return new FrameworkReader().read(text).orThrow();
  }

  private static ReferralOutline outline(String type) {
    Caller caller =
        new Caller(
            new TenantUser(WITH_FIRE.partnership(), new PersonId("jo")),
            "Jo Hartley",
            List.of("Business unit"),
            Set.of("council"),
            true,
            false,
            WITH_FIRE);
    return new ReferralOutline(ReferralForm.blank(type, caller, Optional.empty()));
  }

  private static List<String> controls(String type) {
    return Jsoup.parse(ReferralSectionsTest.html(outline(type), "people-0"))
        .select("[name]")
        .eachAttr("name");
  }

  @Test
  void stays_on_the_forms_of_the_other_types() {
    assertThat(controls("rapid-review"))
        .anyMatch(name -> name.startsWith("subject-died-on"))
        .contains("subject-address")
        .noneMatch(name -> name.contains("fire"));
  }

  @Test
  void is_asked_once_and_is_in_view_if_it_must_be_answered() {
    assertThat(controls("fire"))
        .contains("fact-fire-address")
        .noneMatch(name -> name.matches("subject-(died-on|address).*"));
    assertThat(ReferralSectionsTest.html(outline("fire"), "people-0"))
        .contains("Date of the fire death")
        .doesNotContain("If they have died");
  }
}
