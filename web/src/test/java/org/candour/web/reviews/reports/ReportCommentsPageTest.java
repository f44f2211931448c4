package org.candour.web.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.ReportCommentsView;
import org.candour.application.reviews.reports.ReportOpening;
import org.candour.application.reviews.reports.ReportView;
import org.candour.application.reviews.reports.SignerChoice;
import org.candour.application.reviews.reports.UncheckedText;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of a report that is sent for comment")
class ReportCommentsPageTest {
  private static final PersonId MEMBER = new PersonId("member");

  private static ReportView report(boolean sent) {
    CaseView plain = CasePageFixture.overturned().view();
    ReviewStatus review = plain.assessment().reviews().get(0);
    List<JournalEntry> history = new ArrayList<>(plain.history());
    JournalEntry last = history.get(history.size() - 1);
    List<JournalEvent> events =
        List.of(
            new CommentEvent.DraftCirculated(
                review.review(),
                CommentEvent.REPORT,
                1,
                Set.of(),
                LocalDate.of(2026, 6, 1),
                Map.of()),
            new CommentEvent.DraftCommented(
                review.review(),
                CommentEvent.REPORT,
                1,
                Optional.empty(),
                false,
                Map.of(CommentEvent.DraftCommented.TEXT, new Value.Text("Add the <GP>."))));
    for (JournalEvent event : sent ? events : List.<JournalEvent>of()) {
      history.add(
          new JournalEntry(
              last.subject(),
              history.size() + 1L,
              last.metadata(),
              event,
              new Verdict(true, List.of(), Map.of())));
    }
    return new ReportView(
        RecordCopy.with(plain, "history", history),
        review,
        review.type().report().orElseThrow(),
        ReportStatus.of(review.review(), history),
        new ReportOpening("", List.of(), Optional.empty(), List.of()),
        List.of(),
        true,
        false,
        new UncheckedText(Map.of(), 0),
        new SignerChoice(List.of(MEMBER), List.of(), Map.of()));
  }

  private static String page(ReportCommentsView view) {
    return TestPageRenderer.rendered("reports/comments.vm", ReportCommentsPage.of(view));
  }

  @Test
  void offer_to_send_it_only_if_someone_can_read_it() {
    assertThat(page(new ReportCommentsView(report(false), List.of(MEMBER), Optional.empty())))
        .contains("Last day for comments")
        .doesNotContain("Add a comment");
    assertThat(page(new ReportCommentsView(report(false), List.of(), Optional.empty())))
        .contains("No one in the deciding group")
        .doesNotContain("Last day for comments");
  }

  @Test
  void show_the_copy_with_its_comments_and_their_forms() {
    ReportView report = report(true);
    var copy =
        new ReportCommentsView.Copy(
            report.comments().rounds().get(0),
            "To the Panel",
            List.of(new Passage.Subheading("The decision")),
            List.of());
    assertThat(page(new ReportCommentsView(report, List.of(MEMBER), Optional.of(copy))))
        .containsSubsequence(
            "Version 1, sent on",
            "The decision",
            "No reply yet from",
            "Add the &lt;GP&gt;.",
            "Save answer",
            "Send comment");
  }

  @Test
  void show_the_signer_what_is_unanswered() {
    ReportPage page =
        RecordCopy.with(ReportPage.of(report(true), FormView.empty()), "stage", "SIGN");
    assertThat(TestPageRenderer.rendered("reports/report.vm", page))
        .containsSubsequence(
            "have not been answered",
            "Add the &lt;GP&gt;.",
            "Sign off the report",
            "/report/comments");
  }

  @Test
  void name_the_empty_sections_beside_the_button_that_sends_it_for_sign_off() {
    ReportPage page = ReportPage.of(report(false), FormView.empty());
    assertThat(TestPageRenderer.rendered("reports/report.vm", page))
        .contains("Send for comment")
        .doesNotContain("empty. You can");
    SignOffPanel lacking = RecordCopy.with(page.signOff(), "emptySections", List.of("Analysis"));
    assertThat(
            TestPageRenderer.rendered(
                "reports/report.vm", RecordCopy.with(page, "signOff", lacking)))
        .containsSubsequence(
            "“Analysis” is empty. You can still send the report.", "Send for sign-off");
  }
}
