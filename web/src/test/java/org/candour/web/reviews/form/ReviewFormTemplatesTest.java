package org.candour.web.reviews.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.FormFrame;
import org.candour.web.reviews.comments.CommentThread;
import org.candour.web.reviews.documents.DocumentPage;
import org.candour.web.reviews.documents.FactCheckSection;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The forms of a review's later stages")
class ReviewFormTemplatesTest {
  private static final CaseView CASE = CasePageFixture.any().view();
  private static final FormFrame FRAME = new FormFrame("Case", "Heading", "/action", "/back");
  private static final List<Option> OPTIONS =
      List.of(new Option("a", "Ann"), new Option("b", "Bo"));

  @Test
  void each_unanswered_comment_has_its_own_controls() {
    CommentThread.CommentLine comment =
        new CommentThread.CommentLine(
            7, "Pages 1 & 2", "Unclear", "Ann", false, "Not answered", "yellow", "", "", true);
    DocumentPage page =
        new DocumentPage(
            CaseHeader.of(CASE, "/report"),
            ChallengeList.NONE,
            "Report",
            "/action",
            true,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            new CommentThread(
                List.of(new CommentThread.Circulation("Sent", "", "")),
                List.of(comment),
                List.of(),
                List.of()),
            FactCheckSection.NONE);

    assertThat(rendered("documents/document.vm", page))
        .containsSubsequence(
            "Your answer",
            " on Pages 1 &amp; 2",
            "name=\"accepted-7\"",
            ">Accepted<",
            ">Not accepted<",
            "name=\"reply-7\"");
  }

  @Test
  void an_impact_check_uses_the_field_names_of_the_engine() {
    Map<String, Object> view =
        Map.of("frame", FRAME, "description", "Ring", "measure", "Ten calls", "results", OPTIONS);

    assertThat(rendered("actions/book.vm", view))
        .contains(ActionPlanEvent.ImpactCheckBooked.METHOD, "Measure of success: Ten calls");
    assertThat(rendered("actions/check.vm", view))
        .contains(ActionPlanEvent.ImpactChecked.EVIDENCE, "next-day");
  }

  @Test
  void an_appointment_lists_the_criteria_that_are_not_met() {
    Map<String, Object> view =
        Map.of(
            "frame",
            FRAME,
            "name",
            "Ann",
            "quote",
            "£5",
            "unmetCriteria",
            List.of("Independent? No"),
            "needsReason",
            true,
            "questions",
            List.of(),
            "onlyBy",
            "the chair");

    assertThat(rendered("commission/appoint.vm", view))
        .contains("Independent? No", "answer-reason", "Only the chair can do this.");
  }

  @Test
  void a_reply_shows_the_request() {
    assertThat(rendered("commission/reply.vm", Map.of("frame", FRAME, "request", "Any news?")))
        .contains("Any news?", "answer-" + CommissionEvent.MESSAGE);
  }
}
