package org.candour.web.reviews.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;

import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.publication.PublishingCase;
import org.candour.domain.criteria.Value;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CaseNotices;
import org.candour.web.cases.steps.EarlierDecision;
import org.candour.web.reviews.documents.StepDocuments;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class SentBackDraftTest {
  private static final String NOTICE = "Version 1 of “Review report” was sent back for changes";

  @Test
  void the_overview_and_the_form_say_that_a_draft_was_sent_back() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      PublishingCase review = new PublishingCase(installation);
      review.attachReport("First draft");
      submit(review);
      assertThat(notices(review)).doesNotContain(NOTICE);

      Map<String, Value> changes = Map.of("changes", new Value.Text("Shorten it."));
      done(
          review.record(
              "dee",
              new DecisionCommand.Decide(PublishingCase.REVIEW, "sign", "amend", changes),
              CommandOptions.now()));
      assertThat(briefing(review)).singleElement().asString().contains("Sent back", "Shorten it.");
      assertThat(notices(review)).contains(NOTICE);
      assertThat(warning(review)).startsWith("Version 1 was sent back for changes.");

      review.attachReport("Second draft");
      assertThat(notices(review)).contains(NOTICE);
      assertThat(warning(review)).isEmpty();

      submit(review);
      assertThat(notices(review)).doesNotContain(NOTICE);
      assertThat(briefing(review)).isEmpty();
    }
  }

  private static List<EarlierDecision> briefing(PublishingCase review) {
    CaseView view = view(review);
    return EarlierDecision.answeredBy(view, view.assessment().reviews().get(0), "write");
  }

  private static void submit(PublishingCase review) {
    done(review.record("mo", PublishingCase.step("write", Map.of()), CommandOptions.now()));
  }

  private static CaseView view(PublishingCase review) {
    return review.casework.cases().view(review.user("mo"), review.reference).orElseThrow();
  }

  private static String notices(PublishingCase review) {
    return new CaseNotices(view(review), "", Map.of()).links().toString();
  }

  private static String warning(PublishingCase review) {
    CaseView view = view(review);
    String page = CaseHeader.url(view.caller(), view.reference());
    return StepDocuments.of(view, PublishingCase.REVIEW, "write", List.of(), page, List.of())
        .uploads()
        .get(0)
        .warning();
  }
}
