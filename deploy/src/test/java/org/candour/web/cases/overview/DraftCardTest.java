package org.candour.web.cases.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DeathReviews.MANAGER;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.deploy.demo.DeathReviews;
import org.candour.deploy.demo.DemoFixture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The Summary's current draft")
class DraftCardTest {
  private static final String ATTACH =
      """
      {'by': 'alison-verity', 'attach': '%1$s.docx', 'review': 'review-1', 'step': 'draft-report',
       'document': '%1$s', 'says': ['A new draft.']}
      """;

  @AutoClose private final DemoFixture demo = DeathReviews.copy();

  private List<DraftCard> card(String reference) {
    CaseView view = demo.view(MANAGER, reference);
    return DraftCard.of(view.assessment().reviews().get(0), view).stream().toList();
  }

  @Test
  void is_the_report_and_not_the_summary_that_comes_with_it() {
    String reference =
        DeathReviews.meeting(
            demo, ATTACH.formatted("review-report") + "," + ATTACH.formatted("review-summary"));

    assertThat(card(reference)).map(DraftCard::title).containsExactly("Review report, version 1");
    assertThat(card(reference).get(0).summary()).startsWith("Alison Verity attached it on ");
  }

  @Test
  void is_a_version_that_came_after_the_sign_off_and_never_the_signed_one() {
    assertThat(card(DeathReviews.sent(demo, ""))).isEmpty();

    assertThat(card(DeathReviews.sent(demo, ATTACH.formatted("review-report"))))
        .map(DraftCard::title)
        .containsExactly("Review report, version 2");
  }
}
