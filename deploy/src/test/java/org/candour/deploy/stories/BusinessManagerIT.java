package org.candour.deploy.stories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Map;
import org.candour.deploy.browser.BrowserUser;
import org.candour.deploy.browser.ReferralDriver;
import org.junit.jupiter.api.DisplayName;

@DisplayName("A business manager takes a referral to its actions")
class BusinessManagerIT extends AbstractUserStory {
  private static final LocalDate TODAY = BrowserUser.weekdaysAgo(0);

  private String aCase = "";
  private String reference = "";

  @Override
  void story() throws Exception {
    StoryUser tom = signsIn("Tom Ferris");
    aReferralArrives(tom);
    StoryUser grace = signsIn("Grace Adeyemi");
    seesWhatIsDueToday(grace);
    dayOne(grace);
    asksTheAgencies(grace);
    notifiesPeople(grace);
    String meeting = booksTheMeeting(grace);
    remindsThem(grace);
    theyAnswer(tom, signsIn("Priya Nair"));
    createsThePack(grace, meeting);
    sendsThePack(grace, meeting);
    holdsTheMeeting(grace, meeting);
    writesTheMinutes(grace);
    agreesTheActions(grace);
    theScrutineerAgrees(signsIn("Imran Qureshi").untracked());
    findsTheCaseAgain(grace);
  }

  private void aReferralArrives(StoryUser tom) {
    tom.goesTo("Refer a case");
    tom.follows("Rapid Review (child)");
    new ReferralDriver(
            tom.untracked(),
            Map.of(
                "agency", "tvp",
                "fact-subject", "child",
                "fact-subject-name", "Child Hawthorn",
                "fact-professional-aware", TODAY.toString(),
                "fact-abuse", "suspected",
                "fact-died", "no",
                "fact-seriously-harmed", "yes",
                "fact-place", "our-area",
                "fact-looked-after", "no",
                "answer-reason", "An infant has injuries that nobody can explain."),
            tom::presses)
        .send();
    tom.reads("The review has started");
    aCase = tom.url();
    reference = aCase.substring(aCase.lastIndexOf('/') + 1);
  }

  private void seesWhatIsDueToday(StoryUser grace) {
    grace.goesTo("Home");
    grace.takesUpWhatIsDue("");
    assertTrue(grace.url().matches(".*/(steps|duties)(/.+)?"), grace.url());
  }

  private void dayOne(StoryUser grace) throws Exception {
    ReceivedEmail yours = mailTo("grace-adeyemi", reference);
    assertFalse(yours.has("Hawthorn"), yours.text());
    grace.opens(yours.link("/work")); // an email about several tasks links to the home page
    grace.followsTo("/cases/" + reference);
    grace.follows("Record whether the threshold is met");
    grace.chooses("strategy-meeting");
    grace.presses("Record");
    grace.reads("Your changes have been recorded");
  }

  private void notifiesPeople(StoryUser grace) throws Exception {
    grace.opens(aCase);
    grace.follows("Start the rapid review and notify the panel");
    grace.reads("Susan Bright", "Priya Nair");
    grace.presses("Send the notice");
    grace.reads("The notice is being sent");
    ReceivedEmail told = mailTo("susan-bright", reference, "A rapid review has started.");
    assertFalse(told.has("Hawthorn"), told.text());
  }

  private void asksTheAgencies(StoryUser grace) {
    grace.opens(aCase);
    grace.opensTab("Returns");
    grace.reads("No agencies have been asked yet");
    grace.opensTab("Overview");
    grace.follows("Request agency returns");
    grace.ticks("agencies", "mkuh");
    grace.answers("words", "Please look at the last two years.");
    grace.presses("Request returns");
    grace.reads("Returns requested from");
  }

  private void remindsThem(StoryUser grace) {
    grace.opens(aCase);
    grace.reads("Thames Valley Police", "Milton Keynes University Hospital");
    grace.presses("Remind all outstanding agencies");
    grace.reads("Reminder sent to");
  }

  private void theyAnswer(StoryUser tom, StoryUser priya) {
    tom.untracked().answersForAgency(aCase, "agency-information", "return");
    priya.untracked().answersForAgency(aCase, "agency-information", "nothing-held");
  }

  private String booksTheMeeting(StoryUser grace) {
    grace.opens(aCase + "/history");
    grace.waitsFor("was emailed to all recipients");
    grace.opens(aCase);
    grace.follows("Book the meeting");
    if (grace.page().locator("#meeting-new").count() > 0) {
      grace.ticks("meeting", "new");
    }
    grace.day("starts", TODAY);
    grace.answers("starts-time", "0:01");
    grace.presses("Book the meeting");
    if (grace.page().locator("#proposed").count() > 0) { // today may not be a working day
      grace.presses("Book the meeting");
    }
    grace.reads("The case is on the agenda");
    grace.expands("Change the venue, length or joining link");
    grace.answers("link", "https://video.example.org/panel");
    grace.presses("Save the details");
    grace.reads("The meeting details have been saved");
    return grace.url();
  }

  private void createsThePack(StoryUser grace, String meeting) throws IOException {
    grace.opens(meeting);
    grace.follows("Prepare the pack");
    grace.presses("Read it before you send it");
    grace.waitsFor("Download the PDF");
    String pack = read(grace.downloads("Download the PDF"));
    assertTrue(pack.contains("OFFICIAL-SENSITIVE"), pack);
    assertTrue(pack.contains("An infant has injuries that nobody can explain."), pack);
    assertTrue(pack.contains("What information does your agency hold?"), pack);
  }

  private void sendsThePack(StoryUser grace, String meeting) throws Exception {
    grace.follows("Continue to send it");
    grace.reads("We will email a link to", "Susan Bright");
    grace.presses("Send the pack");
    grace.reads("The pack has been sent");
    ReceivedEmail papers = mailTo("susan-bright", "Papers ready: ", path(meeting) + "/packs/1");
    assertFalse(papers.has("Hawthorn"), papers.text());
  }

  private void holdsTheMeeting(StoryUser grace, String meeting) {
    grace.opens(meeting);
    for (String person : new String[] {"helen-marsh", "susan-bright", "tom-ferris"}) {
      grace.answers("where-" + person, "room");
    }
    grace.presses("Save attendance");
    grace.reads("Attendance has been saved", "Your policy sets no quorum");
    grace.answers("option", "lcspr");
    isToldWhatIsMissing(grace);
    grace.untracked().answersTheRest();
    grace.untracked().allVoteFor();
    grace.presses("Record the decision");
    grace.reads("The decision has been recorded");
  }

  private void isToldWhatIsMissing(StoryUser grace) {
    grace.presses("Record the decision");
    Page page = grace.page();
    assertTrue(page.title().startsWith("Error: "), page.title());
    grace.readsNothingOf("MK-I-01");
    String rule = ".app-rule:has-text('MK-I-01')";
    assertEquals(1, page.locator(".govuk-error-summary " + rule).count());
    assertEquals(1, page.locator(".govuk-error-summary li:has(> details " + rule + ") a").count());
  }

  private void writesTheMinutes(StoryUser grace) {
    grace.follows("Minutes");
    grace.followsTo("/parts/other-business");
    grace.answers("text", "The ward is thanked.");
    grace.presses("Save");
    grace.reads("Your notes have been saved", "The ward is thanked.");
    grace.presses("Send for confirmation");
    grace.reads("The minutes have been sent for confirmation");
  }

  private void agreesTheActions(StoryUser grace) {
    grace.opens(aCase);
    grace.opensTab("Actions and learning");
    grace.follows("Add recommendations and actions");
    grace.answers("recommends", "Say who leads.");
    grace.answers("what-1", "Name the lead on the ward board.");
    grace.answers("measure-1", "Every ward board names the lead.");
    grace.answers("owner-1", "mkuh");
    grace.day("by-1", TODAY.plusDays(30));
    grace.presses("Save");
    grace.reads("Say who leads.", "Name the lead on the ward board.");
  }

  private void theScrutineerAgrees(BrowserUser imran) {
    imran.choose(aCase, "scrutineer", "endorse");
    imran.answer("option", "agrees");
    imran.press("Record");
    imran.assertShows("Your changes have been recorded");
  }

  private void findsTheCaseAgain(StoryUser grace) {
    grace.page().locator("#find-text").fill("hawthorn child");
    grace.presses("Search");
    grace.reads(reference);
    assertFalse(grace.page().url().contains("hawthorn"), grace.page().url());
    grace.followsTo("/cases/" + reference);
    grace.opensTab("History");
    grace.reads("Scrutineer's response");
    grace.opensTab("Overview");
    grace.follows("All tasks");
    grace.reads("Send the outcome to the Review Group");
  }
}
