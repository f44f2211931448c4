package org.candour.web.people.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.policytext.PolicyTemplate;
import org.candour.application.people.admin.InvitationLinkService.InvitationDetails;
import org.candour.application.people.admin.InvitationLinkService.Standing;
import org.candour.application.people.admin.TenantSummary;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.candour.web.people.admin.OperatorController.ClosePartnershipPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The operator pages")
class OperatorPagesTest {
  private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");

  private static TenantSummary partnership(
      String id, Optional<Instant> closed, TenantSummary.Link link) {
    return new TenantSummary(
        new PartnershipId(id), "Partnership " + id, NOW, closed, Optional.of(link));
  }

  @Test
  void offer_a_new_link_until_an_invitation_is_accepted() {
    TenantSummary.Link taken = new TenantSummary.Link(NOW, Optional.of(NOW));
    TenantSummary.Link waits =
        new TenantSummary.Link(NOW.plus(Duration.ofDays(7)), Optional.empty());
    String html =
        TestPageRenderer.page(
            "admin/partnerships.vm",
            Page.plain("Partnerships"),
            PartnershipsPage.of(
                List.of(
                    partnership("one", Optional.empty(), taken),
                    partnership("two", Optional.empty(), waits),
                    partnership("three", Optional.of(NOW), waits)),
                NOW));
    assertFalse(html.contains("/one/link"), html);
    assertTrue(html.contains("/two/link"), html);
    assertTrue(html.contains("The link expires on 30 December 2026"), html);
    assertFalse(html.contains("/three/link"), html);
  }

  /** Only an open link can be used; the page for any other status explains what to do. */
  @ParameterizedTest
  @EnumSource(Standing.class)
  void say_what_to_do_with_each_link(Standing standing) {
    boolean open = standing == Standing.OPEN;
    JoinPage page =
        JoinPage.of(
            open
                ? new InvitationDetails(standing, "Ashmere", "Jo Hartley", true, false, List.of())
                : InvitationDetails.unusable(standing),
            "/join/a/b",
            true,
            false);
    String html = TestPageRenderer.page("admin/join.vm", Page.plain(page.title()), page);
    assertTrue(html.contains(page.guidance()), html);
    assertTrue(open == html.contains("I am Jo Hartley"), html);
  }

  @Test
  void ask_only_for_choices_that_have_several_options() {
    NewPartnershipForm.View view =
        new NewPartnershipForm.View(
            Map.of("england", "England"),
            List.of(
                new PolicyTemplate.Part("children", "Children", "Rapid reviews."),
                new PolicyTemplate.Part("adults", "Adults", "Adult reviews."),
                new PolicyTemplate.Part("deaths", "Deaths", "Death reviews.")),
            Map.of("council", "Council", "police", "Police"),
            Map.of("manager", "Manager"));
    assertThat(TestPageRenderer.page("admin/open.vm", Page.plain("Create"), view))
        .contains("id=\"covers-3\"", "id=\"agency-2\"")
        .doesNotContain("name=\"region\"", "name=\"post\"");
  }

  @Test
  void offer_to_reopen_a_closed_partnership() {
    assertThat(
            TestPageRenderer.page(
                "admin/closing.vm",
                Page.plain("Reopen"),
                new ClosePartnershipPage("north", "North", true)))
        .contains("action=\"/operator/partnerships/north/closing\"", "name=\"close\" value=\"no\"");
  }
}
