package org.candour.web.records.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.http.PublicUrl;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The privacy notice page")
class PrivacyNoticePageTest {
  private static final List<CookieRow> COOKIES =
      CookieRow.all(
          new PublicUrl(Optional.empty()),
          new SessionLimits(
              Duration.ofMinutes(30),
              Duration.ofHours(10),
              Duration.ofMinutes(5),
              Duration.ofHours(4)));

  private static final Map<PrivacyDetail, String> COMPLETE =
      Map.of(
          PrivacyDetail.CONTROLLER, "Northshire Council",
          PrivacyDetail.OFFICER, "dpo@example.org",
          PrivacyDetail.LAWFUL_BASIS, "Public task");

  private static PrivacyNotice notice(Map<PrivacyDetail, String> details, boolean isPublic) {
    return new PrivacyNotice(
        new PartnershipId("north"),
        "Northshire",
        details,
        false,
        isPublic,
        List.of(new PrivacyNotice.Retention("Meeting papers", Optional.empty())));
  }

  private static String render(Map<PrivacyDetail, String> details) {
    PrivacyNotice notice = notice(details, true);
    return TestPageRenderer.page(
        "privacy/notice.vm",
        Page.plain(PrivacyNoticePage.TITLE),
        new PrivacyNoticeController.View(PrivacyNoticePage.of(notice, COOKIES), "", ""));
  }

  @Test
  void says_what_the_partnership_has_not_given_or_set() {
    assertThat(render(Map.of(PrivacyDetail.CONTROLLER, "Northshire Council")))
        .contains(
            "This notice is not complete",
            "Northshire Council",
            "Not given yet",
            "No time limit has been set");
  }

  @Test
  void shows_a_complete_notice_with_the_cookies_as_configured() {
    assertThat(render(COMPLETE))
        .contains("dpo@example.org", "candour-kept", "After 4 hours")
        .doesNotContain("not complete", "Not given yet");
  }

  @Test
  void warns_after_a_save_that_visitors_can_see_an_incomplete_notice() {
    Map<PrivacyDetail, String> part = Map.of(PrivacyDetail.CONTROLLER, "Northshire Council");
    String done = "privacy_notice_saved";

    String banner = PrivacyNoticeController.banner(notice(part, true), done);

    assertThat(banner)
        .contains("visitors can see it", "Add your data protection officer and lawful basis.");
    assertThat(Page.plain("Privacy").withBanner(banner).bannerIsWarning()).isTrue();
    assertThat(PrivacyNoticeController.banner(notice(part, true), null)).isEmpty();
    assertThat(PrivacyNoticeController.banner(notice(part, false), done))
        .isEqualTo("Privacy notice saved.");
    assertThat(PrivacyNoticeController.banner(notice(COMPLETE, true), done))
        .isEqualTo("Privacy notice saved.");
  }

  @Test
  void heads_its_form_with_what_is_left_to_do() {
    assertThat(PrivacyNoticeController.EditView.of(notice(Map.of(), true)).heading())
        .isEqualTo("Complete your privacy notice");
    assertThat(PrivacyNoticeController.EditView.of(notice(COMPLETE, true)).heading())
        .isEqualTo("Change your privacy notice");
  }
}
