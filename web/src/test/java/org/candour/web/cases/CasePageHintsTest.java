package org.candour.web.cases;

import static org.candour.web.PageEvents.stepDone;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.web.PathwayCaseFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.history.HistoryPageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page of a case says")
class CasePageHintsTest {
  private final PathwayCaseFixture paths = new PathwayCaseFixture();

  private String page(String post) {
    CaseView view = paths.view(post);
    return TestPageRenderer.page(
        "cases/steps.vm",
        CaseHeader.page(paths.caller(post), view.title()),
        new CasePageFactory(view).steps());
  }

  private String overview(String post) {
    CaseView view = paths.view(post);
    return TestPageRenderer.page(
        "cases/case.vm",
        CaseHeader.page(paths.caller(post), view.title()),
        CaseOverviewTest.page(view, null));
  }

  private String history(String post) {
    return HistoryPageFixture.html(paths.view(post));
  }

  @Test
  void what_may_not_be_done() {
    assertTrue(page("manager").contains("Not permitted in this review"));
    assertTrue(page("manager").contains("The family takes part"));
  }

  @Test
  void that_the_review_ended_and_with_what() {
    paths.does(
        "manager",
        new DecisionEvent.DecisionMade(
            "review-1", "decide", "none", Map.of(), Optional.empty(), Optional.empty()));

    assertTrue(page("manager").contains("This review ended on"));
    assertTrue(page("manager").contains("with the outcome “Nothing more” (What is done)."));
  }

  @Test
  void that_a_disagreement_was_escalated_and_when_it_must_be_settled() {
    paths.does(
        "manager",
        new DecisionEvent.DisagreementRaised("review-1", "decide", Map.of(), Optional.empty()));
    assertTrue(page("director").contains("Settle the disagreement: What is done"));

    paths.does(
        "director",
        new DecisionEvent.DisagreementEscalated(
            "review-1", "decide", 2, Map.of(), Optional.empty()));
    assertTrue(
        HistoryPageFixture.newestEntry(paths.view("director"))
            .contains("Escalated to Chief Executive."));
  }

  @Test
  void that_something_is_left_out_and_leaves_it_out() {
    paths.does("chief", stepDone("review-1", "other"));

    assertTrue(page("director").contains("What you cannot see yet"));
    assertTrue(overview("director").contains("Some information is hidden from you"));
    assertFalse(page("director").contains("cd-strong\">The Chief Executive"));
    assertTrue(history("director").contains("What you cannot see yet"));
    assertFalse(history("director").contains("/history/3\""));
    assertTrue(history("chief").contains("/history/3\""));
  }

  @Test
  void what_the_case_itself_owes_and_where_to_do_it() {
    String page = page("manager");

    assertTrue(page.contains("Tasks for the whole case"));
    assertTrue(page.contains("/duties/told/do\""));
    assertTrue(overview("manager").contains("/duties/told/do\""));
    assertTrue(page.contains("Tasks and dates: The case as a whole"));
  }

  @Test
  void that_what_the_case_itself_owed_was_done() {
    paths.does("manager", stepDone(ReviewType.OF_CASE, "told"));

    assertFalse(page("manager").contains("/duties/told/do\""));
    assertTrue(page("manager").contains("cd-strong\">Family told of the case"));
    assertTrue(history("manager").contains("Family told of the case"));
  }
}
