package org.candour.web.reviews.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FilesView;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The Documents tab")
class DocumentsPageTest {

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void leads_to_the_report_only_where_the_framework_has_one(CasePageFixture scene) {
    CaseView view = scene.advance().view();
    FilesView files =
        new FilesView(
            view.caller(), Optional.of(view), Optional.empty(), List.of(), 1024, true, Set.of());

    String html =
        TestPageRenderer.page(
            "documents/documents.vm",
            CaseHeader.subpage(view, "Documents"),
            DocumentsPage.of(files));

    assertThat(html.contains("/reviews/review-1/report\""))
        .isEqualTo(scene.type.report().isPresent());
    assertThat(html).contains("/letters/referrer?format=pdf");
  }
}
