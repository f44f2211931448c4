package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("From a referral to a decision")
@Tag("long")
class ReferralToDecisionIT extends BrowserTest {
  private static String daysAgo(int count) {
    return BrowserUser.weekdaysAgo(count).toString();
  }

  private static Map<String, String> child(String nameFact, String name) {
    Map<String, String> facts = new HashMap<>();
    facts.put(nameFact, name);
    facts.put("born", "2019-05-14");
    facts.put("incident-on", daysAgo(12));
    facts.put("council-aware", daysAgo(11));
    facts.put("abuse", "suspected");
    facts.put("died", "no");
    facts.put("seriously-harmed", "yes");
    facts.put("looked-after", "no");
    return facts;
  }

  @Test
  void in_dudley_nothing_is_decided_until_health_is_there_and_no_script_is_needed() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = new BrowserUser(page, "dudley");
    v.signInAs("Marie Lennox");
    String aCase =
        v.refers(
            "child-rapid-review",
            "dudley-council",
            BrowserUser.weekdaysAgo(10),
            child("child-name", "Child Rowan"));
    v.signInAs("Angela Dunn");
    v.doesManually(aCase, "scoping-sent", BrowserUser.weekdaysAgo(9));
    v.namesAgencies(aCase, "dudley-council", "icb", "west-midlands-police");
    v.signInAs("Jo Stanton");
    v.answersForAgency(aCase, "scoping-returned", "return");

    v.signInAs("Angela Dunn");
    String meeting = v.schedulesMeeting(aCase, "rapid-review");
    v.arrive(meeting, "marie-lennox", "jo-stanton");
    v.assertShows("Not quorate");

    v.decides(meeting, "cspr");
    v.answersTheRest();
    v.press("Record the decision");
    assertTrue(page.title().startsWith("Error: "), page.title());
    assertTrue(page.locator(".govuk-error-summary").textContent().contains("(rule DU-C-01)"));
    assertEquals("Invented words.", page.locator("[name='answer-reasons']").inputValue());
    screenshot(page, "inquorate-refused");

    v.arrive(meeting, "neil-carver");
    v.decides(meeting, "cspr");
    v.answersTheRest();
    v.press("Record the decision");
    v.assertShows("The decision has been recorded");

    v.signInAs("Robert Okafor");
    v.choose(aCase, "independent-chair", "endorse");
    v.answer("option", "endorses");
    v.answersTheRest();
    v.press("Record");
    v.assertShows("Your changes have been recorded");
    page.navigate(aCase);
    v.assertShows("Prepare the rapid review report");
    page.navigate(aCase + "/steps");
    v.assertShows("Send the report to the national Panel");
  }
}
