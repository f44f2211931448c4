package org.candour.deploy.stories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.options.SelectOption;
import java.time.LocalDate;
import org.candour.deploy.browser.BrowserUser;
import org.candour.deploy.launch.Polling;
import org.junit.jupiter.api.DisplayName;

@DisplayName("A new colleague accepts an emailed invitation and finds their work")
class NewColleagueIT extends AbstractUserStory {
  private static final String JO = "Jo Hartley";

  private static final String PARTNERSHIP = "dudley";
  private static final String HOLDS = "Police, Rapid Review meeting";

  @Override
  void story() throws Exception {
    StoryUser unit = openBrowser(PARTNERSHIP);
    unit.signsIn("Angela Dunn");
    invites(unit);
    String first = link();
    unit.presses("Send again to " + JO);
    String link = link(first);
    StoryUser jo = openBrowser(PARTNERSHIP);
    acceptsTheInvitation(jo, first, link);
    saysWhoCovers(jo);
    findsTheirWork(jo);
    anotherUserTriesTheLink(openBrowser(PARTNERSHIP), link);
    unit.goesTo("Settings");
    unit.follows("People");
    unit.reads("Another account tried to use the invitation link of " + JO);
    unit.opens("/p/" + PARTNERSHIP + "/refusals");
    unit.reads("Accept an invitation", "A user with no role in this partnership");
  }

  private void invites(StoryUser unit) {
    unit.goesTo("Settings");
    unit.follows("People");
    unit.follows("Invite a person");
    unit.answers("address", "jo-hartley@example.org");
    unit.answers("name", JO);
    unit.answers("what", HOLDS);
    unit.presses("Continue");
    unit.reads("Check the invitation");
    unit.presses("Send invitation");
    unit.reads("We are emailing the invitation", JO, "not yet accepted");
  }

  private String link(String... before) throws Exception {
    ReceivedEmail letter =
        Polling.until(
            "a newer link is sent",
            () -> mailTo("jo-hartley", "Set up your account with Dudley"),
            email -> before.length == 0 || !email.has(before));
    assertTrue(letter.has("Dear Jo Hartley"), letter.text());
    return letter.link("/join/");
  }

  private void acceptsTheInvitation(StoryUser jo, String first, String link) {
    assertEquals(410, jo.page().navigate(first).status());
    jo.reads("This link has been replaced");
    jo.opens(link);
    jo.reads("This link is for " + JO);
    jo.follows("Sign in");
    jo.presses(JO);
    jo.presses("I am " + JO);
    jo.reads("Your account is ready", HOLDS);
  }

  private static void saysWhoCovers(StoryUser jo) {
    LocalDate today = BrowserUser.weekdaysAgo(0);
    jo.follows("Change telephone number, time away or cover");
    jo.answers("telephone", "01632 960 001");
    jo.page().locator("#away-2").check();
    jo.page().locator("#by").selectOption(new SelectOption().setIndex(1));
    jo.day("from", today);
    jo.day("until", today.plusDays(7));
    jo.presses("Save");
    jo.reads("covers for them from");
  }

  private static void findsTheirWork(StoryUser jo) {
    jo.goesTo("Home");
    jo.reads("Getting started", "Tasks");
    jo.goesTo("Cases");
    jo.followsTo(jo.page().locator("tbody th a").first().getAttribute("href"));
    jo.reads("What happened");
  }

  private static void anotherUserTriesTheLink(StoryUser other, String link) {
    other.opens(link);
    other.follows("Sign in");
    other.presses("Fiona Grant");
    other.reads("can only be used once");
  }
}
