package org.candour.web.reviews.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DeathReviews.MANAGER;
import static org.candour.deploy.demo.DeathReviews.REVIEWER;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DeathReviews;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.web.cases.CaseHeader;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("What a reviewer is shown of an outside body's reply")
class AmendmentPagesTest {
  private static final String RESUBMITTED_AFTER_A_LETTER =
      """
      {'by': 'carys-holloway', 'attach': 'Letter.docx', 'review': 'review-1', 'step': 'home-office-reply',
       'document': 'home-office-letter', 'says': ['Please resubmit.']},
      {'by': 'carys-holloway', 'do': 'endorse', 'review': 'review-1', 'step': 'home-office-reply', 'outcome': 'resubmit'},
      {'by': 'alison-verity', 'attach': 'Second.docx', 'review': 'review-1', 'step': 'draft-report',
       'document': 'review-report', 'says': ['A new draft.']},
      {'by': 'alison-verity', 'do': 'do-step', 'review': 'review-1', 'step': 'draft-report'}
      """;

  @AutoClose private final DemoFixture demo = DeathReviews.copy();

  private String page(String reference, String document) {
    DocumentsView all = demo.casework.documents().view(REVIEWER, reference).orElseThrow();
    DocumentPage view =
        DocumentPage.of(
            all,
            all.find("review-1", document).orElseThrow(),
            List.of(),
            List.of(),
            List.of(),
            "",
            Optional::empty);
    return Jsoup.parse(
            RenderedPages.render(
                "documents/document.vm", CaseHeader.subpage(all.caseView(), view.name()), view))
        .text();
  }

  private void signOffAndSend(String reference) {
    String group = "community-safety";
    String meeting =
        demo.book(
            MANAGER,
            group,
            new AtInstant(demo.clock.instant().plusSeconds(1)),
            new AgendaCommand.ListItem(reference, "review-1", "report-sign-off"));
    demo.advance(Duration.ofSeconds(2));
    Map.of("nia-prosser", "local-authority", "owen-sallis", "health", "petra-lomax", "police")
        .forEach(
            (member, seat) ->
                demo.atMeeting(
                    MANAGER,
                    group,
                    meeting,
                    new AttendanceCommand.Arrive(
                        new PersonId(member),
                        AttendanceClass.MEMBER,
                        MeetingMode.IN_ROOM,
                        Optional.of(seat))));
    var chair = new AttendanceCommand.TakeChair(new PersonId("nia-prosser"));
    String item = demo.atMeeting(MANAGER, group, meeting, chair).status().items().get(0).item();
    demo.atMeeting(
        MANAGER,
        group,
        meeting,
        new AgendaCommand.DecideItem(item, "signed-off", Map.of(), List.of(), Optional.empty()));
    DeathReviews.sent(
        demo,
        "{'by': 'carys-holloway', 'do': 'do-step', 'review': 'review-1', 'step': 'sent-to-home-office'}");
  }

  @Test
  void the_report_gives_the_reply_to_meet_and_an_earlier_letter_gives_its_own() {
    String reference = DeathReviews.sent(demo, RESUBMITTED_AFTER_A_LETTER);
    signOffAndSend(reference);
    assertThat(page(reference, "review-report")).doesNotContain("Amend, then publish");

    demo.onCase(
        MANAGER,
        reference,
        new DecisionCommand.Endorse("review-1", "home-office-reply", "amend", Map.of()));

    assertThat(page(reference, "review-report"))
        .containsSubsequence(
            "Home Office's reply: Amend, then publish", "None came with this reply");
    assertThat(page(reference, "review-terms")).doesNotContain("Amend, then publish");
    assertThat(page(reference, "home-office-letter")).contains("Home Office's reply: Resubmit");
    assertThat(DeathReviews.summary(demo, REVIEWER, reference).text())
        .containsSubsequence("Home Office's letter", "Came with an earlier reply: Resubmit");
  }
}
