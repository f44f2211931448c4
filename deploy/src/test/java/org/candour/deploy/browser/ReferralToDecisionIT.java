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
  void in_dudley_nothing_is_decided_until_health_is_there() {
    Page page = page();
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
    assertAccessible(page);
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
    v.assertShows("Prepare the rapid review report");
    page.navigate(aCase + "/steps");
    v.assertShows("Send the report to the national Panel");
  }

  @Test
  void in_kent_the_group_decides_on_a_small_screen() {
    Page page = narrowPage();
    BrowserUser v = new BrowserUser(page, "kent");
    v.signInAs("Amara Cole");
    Map<String, String> facts = child("child-name", "Child Willow");
    facts.put("panel-notified", "yes");
    facts.put("place", "our-area");
    facts.put("normally-resident", "yes");
    String aCase = v.refers("rapid-review", "county-council", BrowserUser.weekdaysAgo(10), facts);
    v.declares(aCase);
    v.signInAs("Diane Whitlock");
    v.does(aCase, "summaries-requested", BrowserUser.weekdaysAgo(10));
    v.namesAgencies(aCase, "county-council", "kent-police");
    v.signInAs("Hannah Frost");
    v.declares(aCase);
    v.answersForAgency(aCase, "agency-summaries", "summary");
    v.signInAs("Diane Whitlock");
    v.doesManually(aCase, "papers-sent", BrowserUser.weekdaysAgo(0));
    String meeting = v.schedulesMeeting(aCase, "decision");
    v.arrive(meeting, "amara-cole", "gareth-pugh", "rachel-tan");
    v.recordsDeclarations(meeting);
    v.assertShows("Your policy sets no quorum");

    v.assignsChair(meeting);
    assertFitsScreen(page);
    screenshot(page, "meeting-narrow");
    v.decides(meeting, "lcspr");
    v.answersTheRest();
    v.allVoteFor();
    assertFitsScreen(page);
    v.press("Record the decision");
    v.assertShows("The decision has been recorded");
    page.navigate(aCase);
    v.assertShows("Local child safeguarding practice review");
    assertFitsScreen(page);
    screenshot(page, "case-narrow");
  }

  private static void assertFitsScreen(Page page) {
    Object over =
        page.evaluate(
            "document.documentElement.scrollWidth - document.documentElement.clientWidth");
    assertEquals(0, over, page.url());
  }

  @Test
  void in_stockport_the_panel_decides_without_a_quorum_and_without_scripts() {
    Page page = pageWithoutJavaScript();
    BrowserUser v = new BrowserUser(page, "stockport");
    v.signInAs("Sadia Rahman");
    Map<String, String> facts =
        Map.of(
            "child-name",
            "Child Hazel",
            "born",
            "2014-03-02",
            "scr-likely",
            "no",
            "case-kind",
            "near-miss");
    String aCase =
        v.refers("case-referral", "education-service", BrowserUser.weekdaysAgo(10), facts);
    v.signInAs("Fiona Grant");
    v.doesManually(aCase, "circulated", BrowserUser.weekdaysAgo(6));
    v.signInAs("Ben Yardley");
    String meeting = v.schedulesMeeting(aCase, "panel-decision");
    v.arrive(meeting, "fiona-grant", "alan-dixon", "sadia-rahman");
    v.assertShows("Your policy sets no quorum");
    v.assignsChair(meeting);
    v.decides(meeting, "malr");
    v.answersTheRest();
    v.press("Record the decision");
    v.assertShows("The decision has been recorded");
    page.navigate(aCase);
    v.assertShows("Multi-Agency Learning Review");
    screenshot(page, "case-no-clock");
  }
}
