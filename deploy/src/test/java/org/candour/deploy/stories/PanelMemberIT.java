package org.candour.deploy.stories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import biweekly.component.VEvent;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Date;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.candour.deploy.browser.BrowserUser;
import org.junit.jupiter.api.DisplayName;

@DisplayName("A panel member is invited, reads the pack and votes")
class PanelMemberIT extends AbstractUserStory {
  private static final LocalDate TODAY = BrowserUser.weekdaysAgo(0);

  @Override
  void story() throws Exception {
    BrowserUser grace = signsIn("Grace Adeyemi").untracked();
    String aCase = StorySetup.rapidReview(grace, "Child Whitebeam");
    signsIn("Tom Ferris").untracked().answersForAgency(aCase, "agency-information", "return");
    String meeting = grace.schedulesMeeting(aCase, "recommendation", TODAY.plusDays(1), "10:00");
    StoryUser susan = openBrowser(MK);
    VEvent invited = isInvited(susan, meeting);
    sendsApologies(susan);
    packed(grace, meeting);
    readsThePack(susan);
    moved(grace, meeting);
    comesAfterAll(susan, meeting, invited);
    StorySetup.decides(grace, meeting, "cle");
    saysThatHerVoteIsRight(susan, aCase);
  }

  private VEvent isInvited(StoryUser susan, String meeting) throws Exception {
    ReceivedEmail invitation = mailTo("susan-bright", "Invitation: ", path(meeting));
    VEvent event = invitation.calendar().orElseThrow().getEvents().get(0);
    assertEquals(
        Date.from(
            TODAY
                .plusDays(1)
                .atTime(LocalTime.of(10, 0))
                .atZone(ZoneId.of("Europe/London"))
                .toInstant()),
        event.getDateStart().getValue());
    susan.opens(invitation.link("/meetings/"));
    susan.presses("Susan Bright");
    susan.reads("Local Case Review Panel");
    assertEquals(meeting, susan.url());
    return event;
  }

  private static void sendsApologies(StoryUser susan) {
    susan.answers("comes", "no");
    susan.presses("Save reply");
    susan.reads("Your reply has been recorded");
  }

  private static void packed(BrowserUser grace, String meeting) {
    grace.page().navigate(meeting + "/packs");
    grace.press("Send the pack");
    grace.assertShows("The pack has been sent");
  }

  private void readsThePack(StoryUser susan) throws IOException {
    susan.opens(susan.url());
    susan.followsTo("/packs/1");
    susan.waitsFor("Subject and papers");
    susan.page().locator("main td a[href^='#part-']:has-text('Return')").first().click();
    susan.reads("What information does your agency hold?", "Invented words.");
    susan.expands("Your private note");
    susan.page().locator("textarea[name='note']:visible").first().fill("Ask who was on call.");
    susan.presses("Save note");
    susan.reads("Private note saved");
    if (susan.page().locator("button:has-text('Create the PDF')").count() > 0) {
      susan.presses("Create the PDF");
    }
    susan.waitsFor("Download the PDF");
    String pages = susan.page().locator("a:has-text('Download the PDF')").innerText();
    try (PDDocument pack = Loader.loadPDF(susan.downloads("Download the PDF"))) {
      assertTrue(pages.contains(", " + pack.getNumberOfPages() + " page"), pages);
    }
  }

  private static void moved(BrowserUser grace, String meeting) {
    grace.page().navigate(meeting + "/move");
    grace.date("starts", TODAY);
    grace.answer("starts-time", "0:01");
    grace.press("Save the changes");
    if (grace.page().locator("#proposed").count() > 0) { // today may not be a working day
      grace.press("Save the changes");
    }
    grace.assertShows("The meeting has been rescheduled");
  }

  private void comesAfterAll(StoryUser susan, String meeting, VEvent invited) throws Exception {
    ReceivedEmail changed = mailTo("susan-bright", "Moved: ", path(meeting));
    VEvent event = changed.calendar().orElseThrow().getEvents().get(0);
    assertEquals(invited.getUid().getValue(), event.getUid().getValue());
    assertTrue(event.getSequence().getValue() > invited.getSequence().getValue());
    susan.opens(changed.link("/meetings/"));
    susan.expands("Replies and apologies");
    susan.answers("comes", "yes");
    susan.presses("Save reply");
    susan.reads("Your reply has been recorded");
  }

  private static void saysThatHerVoteIsRight(StoryUser susan, String aCase) {
    susan.opens(aCase);
    susan.followsTo("/log");
    susan.followsTo("/history");
    susan.follows("Is this right?");
    susan.reads("Collaborative Learning Exercise", "Susan Bright");
    susan.answers("answer", "right");
    susan.presses("Record");
    susan.reads("Your changes have been recorded");
  }
}
