package org.candour.deploy.stories;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.junit.jupiter.api.DisplayName;

@DisplayName("Returns come back as files")
class WordReturnIT extends AbstractUserStory {
  @Override
  void story() throws Exception {
    StoryUser grace = signsIn("Grace Adeyemi");
    sendWaitingMail();
    String aCase = StorySetup.rapidReview(grace.untracked(), "Child Larch");
    grace.page().navigate(aCase + "/returns");
    byte[] blank = grace.downloads("Download a blank Word form");
    grace
        .page()
        .locator("tr:has-text('Thames Valley Police') a:has-text('Upload their return')")
        .click();
    grace.uploads("file", filled(blank));
    grace.presses("Continue");
    grace.reads("1 event needs correcting", "email a receipt to Tom Ferris");
    grace.presses("Save their return");
    grace.reads("There is a problem", "“31/11/2025” is not a real date");
    grace.answers("event-1-2-day", "30/11/2025");
    grace.presses("Save their return");
    grace.reads(
        "Sent by Tom Ferris", "Police.docx", "Three calls in two years.", "30 November 2025");
    // The receipt may share an email with a reminder, and is then only its heading.
    String receipt = "We have received your return (" + StorySetup.reference(aCase) + ")";
    assertThat(mailTo("tom-ferris", receipt).text()).doesNotContain("Larch", "Three calls");

    StoryUser tom = signsIn("Tom Ferris");
    tom.page().navigate(aCase + "/reviews/review-1/steps/agency-information/return");
    tom.presses("Withdraw return");
    tom.follows("upload your return");
    tom.uploads(
        "file",
        new FilePayload("Letter.txt", "text/plain", "Seen once.".getBytes(StandardCharsets.UTF_8)));
    tom.presses("Continue");
    tom.reads("It will go in the pack as it is", "Letter.txt");
    tom.presses("Send return");
    tom.reads("return has been sent");
  }

  private static FilePayload filled(byte[] blank) throws IOException {
    try (XWPFDocument form = new XWPFDocument(new ByteArrayInputStream(blank))) {
      List<XWPFTable> tables = form.getTables();
      tables.get(3).getRow(1).getCell(0).setText("Three calls in two years.");
      XWPFTable events = tables.get(tables.size() - 1);
      for (int i = 0; i < events.getRow(0).getTableCells().size(); i++) {
        if (i == 0 || events.getRow(0).getCell(i).getText().contains("One event in each row")) {
          events.getRow(1).getCell(i).setText(i == 0 ? "31/11/2025" : "An officer called.");
        }
      }
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      form.write(file);
      return new FilePayload("Police.docx", "application/octet-stream", file.toByteArray());
    }
  }
}
