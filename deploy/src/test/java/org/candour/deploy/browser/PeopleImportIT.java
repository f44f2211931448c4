package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMailUtil;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("A list of people")
class PeopleImportIT extends BrowserTest {
  @Test
  void is_invited_in_four_page_loads_with_one_email_each() {
    String list =
        IntStream.rangeClosed(1, 30)
            .mapToObj(i -> "Person " + i + ",p" + i + "@list.example,Our hospital\n")
            .collect(Collectors.joining("", "Name,Email,Agency\n", ""));
    try (MailingDemo demo = MailingDemo.start("people-list-home")) {
      Page page = pageOf(demo.service().baseUrl());
      BrowserUser grace = new BrowserUser(page, "mk-together");
      grace.signInAs("Grace Adeyemi");

      grace.open("/people/import");
      page.locator("input[type=file]")
          .setInputFiles(
              new FilePayload("people.csv", "text/csv", list.getBytes(StandardCharsets.UTF_8)));
      grace.press("Upload and check");
      grace.answer("value-0", "mkuh");
      grace.press("Update the preview");
      grace.press("Save and send invitations");

      grace.assertShows("30 rows imported");
      assertAccessible(page);
      assertThat(
              Polling.until(
                  "the invitations arrive", () -> recipients(demo), all -> all.size() >= 30))
          .hasSize(30)
          .doesNotHaveDuplicates();
    }
  }

  private static List<String> recipients(MailingDemo demo) throws MessagingException {
    List<String> all = new ArrayList<>();
    for (MimeMessage mail : demo.received()) {
      all.add(GreenMailUtil.getAddressList(mail.getAllRecipients()));
    }
    return all.stream().filter(address -> address.contains("@list.example")).toList();
  }
}
