package org.candour.web.policy.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.common.request.PrimaryRole;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The Settings page")
class SettingsPageTest {
  @ParameterizedTest
  @CsvSource({
    "BUSINESS_UNIT, people policy tasks calendar history referrals retention subject-access privacy callbacks",
    "SCRUTINEER, people policy calendar history referrals",
    "MEMBER, people policy calendar"
  })
  void lists_only_what_the_user_can_open(PrimaryRole role, String pages) {
    assertThat(SettingsPage.of(CasePageFixture.any().caller(role)).options())
        .extracting(option -> option.href().replaceFirst(".*/", ""))
        .containsExactly(pages.split(" "));
  }
}
