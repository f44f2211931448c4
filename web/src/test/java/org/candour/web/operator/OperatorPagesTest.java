package org.candour.web.operator;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.operating.Joining.Invited;
import org.candour.operating.Joining.Standing;
import org.candour.operating.OpenPartnership;
import org.candour.tenancy.PartnershipId;
import org.candour.web.Render;
import org.candour.web.shared.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The operator pages")
class OperatorPagesTest {
  private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");

  private static OpenPartnership partnership(
      String id, Optional<Instant> closed, OpenPartnership.Link link) {
    return new OpenPartnership(
        new PartnershipId(id), "Partnership " + id, NOW, closed, Optional.of(link));
  }

  @Test
  void offer_a_new_link_until_somebody_has_come_in() {
    OpenPartnership.Link taken = new OpenPartnership.Link(NOW, Optional.of(NOW));
    OpenPartnership.Link waits =
        new OpenPartnership.Link(NOW.plus(Duration.ofDays(7)), Optional.empty());
    String html =
        Render.page(
            "operator/partnerships.vm",
            Page.plain("Partnerships"),
            PartnershipsPage.of(
                List.of(
                    partnership("one", Optional.empty(), taken),
                    partnership("two", Optional.empty(), waits),
                    partnership("three", Optional.of(NOW), waits)),
                NOW));
    assertFalse(html.contains("/one/link"), html);
    assertTrue(html.contains("/two/link"), html);
    assertTrue(html.contains("The link ends on 30 December 2026"), html);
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
                ? new Invited(standing, "Ashmere", "Jo Hartley", true, false, List.of())
                : Invited.not(standing),
            "/join/a/b",
            true);
    String html = Render.page("operator/join.vm", Page.plain(page.title()), page);
    assertTrue(html.contains(page.next()), html);
    assertTrue(open == html.contains("I am Jo Hartley"), html);
  }
}
