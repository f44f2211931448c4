package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The pack for Kent's Rapid Review Group")
class KentPackTest {
  private static final TenantUser UNIT = user("kent", "diane-whitlock");

  @AutoClose private static final DemoFixture demo = DemoFixture.withPeople("kent");
  private static final List<String> PAGES = new ArrayList<>();
  private static String reference;
  private static PackTarget target;

  @BeforeAll
  static void print() throws IOException {
    reference = demo.run(UNIT.partnership(), DemoDataFiles.read("kent-pack").get(0).path("lines"));
    CaseView.MeetingLink meeting = demo.view(UNIT, reference).meetings().get(0);
    target = new PackTarget.OfMeeting(meeting.body(), meeting.meeting());
    done(demo.packs.make(UNIT, target));
    demo.packPdfs.run("node", true);
    PAGES.addAll(pages());
  }

  private static List<String> pages() throws IOException {
    assertThat(demo.packs.requestPdf(UNIT, target, 1)).isPresent();
    demo.packPdfs.run("node", true);
    List<String> pages = new ArrayList<>();
    ByteArrayOutputStream pdf = new ByteArrayOutputStream();
    demo.packs.open(UNIT, target, 1).orElseThrow().content().writeTo(pdf);

    try (PDDocument document = Loader.loadPDF(pdf.toByteArray())) {
      PDFTextStripper text = new PDFTextStripper();
      text.setPageEnd("\f");
      for (String page : text.getText(document).strip().split("\f", -1)) {
        pages.add(page.replaceAll("[\\s\\u00a0]+", " "));
      }
    }
    return pages;
  }

  @Test
  void opens_with_the_decision_and_the_agenda_and_names_no_subject() {
    assertThat(PAGES).hasSize(5);
    assertThat(PAGES.get(0))
        .containsSubsequence(
            "turn to chair.",
            "To decide Item ",
            "Case summary 2",
            "Referral from",
            "Returns from 4 agencies 4",
            "Family and chronology 5",
            "Invited")
        .doesNotContain("Reuben", "Tolhurst", "(RT)");
  }

  @Test
  void summarises_the_case_without_cutting_an_answer() {
    assertThat(PAGES.get(1))
        .containsSubsequence(
            "is asked to choose one",
            "Reuben Tolhurst, aged",
            "was seriously harmed.",
            "looking after him that afternoon.",
            "Referral, as at",
            "all 4 replied (page 4).",
            "Points to consider");
  }

  @Test
  void has_the_referral_on_one_page_and_the_returns_on_the_next_in_alphabetical_order() {
    assertThat(PAGES.get(2))
        .contains("Harm", "Seriously harmed", "Other people")
        .doesNotContain("died");
    assertThat(PAGES.get(3))
        .containsSubsequence("care leaver", "Officers attended")
        .doesNotContain("2pm");
  }

  @Test
  void keeps_its_pages_and_says_so_when_answers_and_events_are_withheld() throws IOException {
    demo.advance(Duration.ofMinutes(5));
    var restriction =
        new ReturnChangeCommand.RestrictReturn(
            "review-1",
            "agency-summaries",
            "kent-police",
            Set.of("involvement", "key-events"),
            Set.of());
    done(demo.casework.returnRequests().change(UNIT, reference, restriction, CommandOptions.now()));

    List<String> copy = pages();

    assertThat(copy).hasSameSizeAs(PAGES);
    assertThat(copy.get(3))
        .contains("Part of this return is withheld", "care leaver")
        .doesNotContain("punched");
    assertThat(copy.get(4))
        .contains("Some events are withheld", "Strategy discussion")
        .doesNotContain("punched");
    assertThat(PAGES.get(4)).doesNotContain("withheld");
  }

  /** The police list two events 60 days apart. The GP's visit between them is only in an answer. */
  @Test
  void does_not_deny_a_contact_that_it_prints() {
    assertThat(String.join(" ", PAGES))
        .contains(
            "The GP saw Reuben",
            "Call-out to the home",
            "They may have had other contacts",
            "The incident")
        .doesNotContainPattern("(?i)gap|(no agency|nobody|no one) (has )?recorded");
  }
}
