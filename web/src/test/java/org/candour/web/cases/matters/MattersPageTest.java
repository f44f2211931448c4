package org.candour.web.cases.matters;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.ReviewType;
import org.candour.web.CasePageFixture;
import org.candour.web.common.Link;
import org.candour.web.common.OptionCard;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The Business page")
class MattersPageTest {
  @Test
  void starts_audits_and_courses_and_offers_an_empty_register_only_for_adding_to() {
    Caller caller =
        CasePageFixture.all()
            .filter(scene -> scene.type.id().equals("case-file-audit"))
            .findFirst()
            .orElseThrow()
            .caller();
    ReviewType empty = caller.framework().pathway("multi-agency-audit").orElseThrow();
    ReviewType used = caller.framework().pathway("multi-agency-course").orElseThrow();

    MattersPage page =
        MattersPage.of(
            caller,
            List.of(
                new MatterService.Summary(empty, true, 0, 0),
                new MatterService.Summary(used, false, 1, 1)));

    assertThat(page.registers()).extracting(OptionCard::title).containsExactly("Training courses");
    assertThat(page.toAdd())
        .extracting(Link::href)
        .containsExactlyInAnyOrder(
            "/p/dudley/business/multi-agency-audit/open",
            "/p/dudley/refer/case-file-audit",
            "/p/dudley/refer/course-follow-up");
  }
}
