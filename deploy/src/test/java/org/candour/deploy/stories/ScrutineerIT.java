package org.candour.deploy.stories;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.candour.deploy.browser.BrowserUser;
import org.junit.jupiter.api.DisplayName;

@DisplayName("A scrutineer looks across partnerships, challenges, and agrees")
class ScrutineerIT extends AbstractUserStory {

  @Override
  void story() throws Exception {
    BrowserUser grace = signsIn("Grace Adeyemi").untracked();
    String aCase = StorySetup.rapidReview(grace, "Child Rowan");
    BrowserUser tom = signsIn("Tom Ferris").untracked();
    String half = beginsToAnswer(tom, aCase);
    StorySetup.decided(grace, aCase, "cle");
    StoryUser imran = signsIn("Imran Qureshi");
    comparesPartnerships(imran);
    seesWhatWasDecided(imran, aCase);
    doesNotSeeWhatIsNotForHim(imran, aCase, half);
    challenges(imran);
    isAnswered(grace, aCase);
    agrees(imran, aCase);
  }

  /** Starts a draft return, which only the agency can see. */
  private static String beginsToAnswer(BrowserUser tom, String aCase) {
    tom.choose(aCase, "agency-information", "return");
    tom.answer("answer-what-is-known", "Not yet for others.");
    tom.press("Save for later");
    tom.assertShows("Your draft has been saved");
    return tom.page().url().replaceAll("\\?.*", "");
  }

  private void comparesPartnerships(StoryUser imran) {
    imran.reads("Your 4 partnerships", "MK Together", "Kent", "Wrenfield", "Carrowby");
    imran.readsNothingOf("Dudley");
    imran.goesTo("Compare");

    imran.reads("The commonest concern");
    imran.readsNothingOf("Dudley");
    imran.follows("MK Together");
    imran.reads("Referrals received");
  }

  private static void seesWhatWasDecided(StoryUser imran, String aCase) {
    imran.followsTo("/cases/" + StorySetup.reference(aCase));
    imran.opensTab("History");
    imran.reads("Collaborative Learning Exercise");
  }

  private static void doesNotSeeWhatIsNotForHim(StoryUser imran, String aCase, String half) {
    imran.readsNothingOf("Not yet for others.");
    imran.untracked().assertNotFound(half);
    imran.untracked().assertNotFound(half.replaceFirst("/p/.*", "/p/dudley/work"));
    imran.opens(aCase + "/reviews/review-1/agencies");
    imran.reads("Thames Valley Police");
    assertEquals(0, imran.page().locator("main button").count(), "he asks nobody");
  }

  private static void challenges(StoryUser imran) {
    imran.opensTab("History");
    imran.follows("Scrutineer’s notes");
    imran.answers("note", "challenge");
    imran.answers("text", "Why was housing not asked?");
    imran.presses("Record the note");
    imran.reads("Awaiting the partnership’s response.");
  }

  private static void isAnswered(BrowserUser grace, String aCase) {
    grace.page().navigate(aCase + "/scrutiny");
    grace.page().locator("textarea").first().fill("The family owns their home.");
    grace.press("Send answer");
    grace.assertShows("The family owns their home.");
  }

  private static void agrees(StoryUser imran, String aCase) {
    imran.opens(aCase);
    imran.reads("Your next task");
    imran.followsTo("/steps/scrutineer/endorse");
    imran.chooses("agrees");
    imran.presses("Record");
    imran.reads("Your changes have been recorded");
  }
}
