package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.candour.application.common.policytext.PolicyTemplate;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.cases.PublicReferralRules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicReferralTypesTest {
  @ParameterizedTest
  @CsvSource({
    "dudley, child-rapid-review safeguarding-adult-review single-agency-review death-in-care",
    "kent, rapid-review practice-review death-in-care",
    "stockport, case-referral",
    "mk-together, child-rapid-review adult-rapid-review domestic-homicide-rapid-review learning-exercise single-agency-learning child-death-review death-in-care",
    "children, rapid-review death-notice",
    "children-and-adults, rapid-review adult-review domestic-abuse-review death-notice"
  })
  void the_form_offers_reviews_of_a_case_and_then_notices(String policy, String offered) {
    var texts = InstallationFixture.TEXTS;
    Framework framework =
        texts.templates().stream()
            .filter(template -> template.id().equals(policy))
            .map(PolicyTemplate::framework)
            .findFirst()
            .orElseGet(() -> texts.framework(texts.bundled().get(policy)));

    assertThat(new PublicReferralRules(framework).types(LocalDate.of(2027, 2, 1)))
        .extracting(ReviewType::id)
        .containsExactly(offered.split(" "));
  }
}
