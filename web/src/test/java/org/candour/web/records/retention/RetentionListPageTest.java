package org.candour.web.records.retention;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.junit.jupiter.api.Test;

class RetentionListPageTest {
  @Test
  void links_to_the_form_that_sets_a_retention_period() {
    CasePageFixture scene = CasePageFixture.any();
    Page page = Page.of(scene.caller(), MenuSection.CASES, RetentionListPage.TITLE);
    RetentionListPage view =
        new RetentionListPage(false, List.of(), false, List.of(), "", 0, "", "");

    assertThat(TestPageRenderer.page("retention/list.vm", page, view))
        .contains("/policy/draft/part?at=retention\"");
  }
}
