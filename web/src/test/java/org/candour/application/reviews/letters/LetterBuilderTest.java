package org.candour.application.reviews.letters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.relativeAdded;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.document.write.pdf.Letterhead;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.LondonTime;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Is in this module because it needs a case under a bundled framework. */
class LetterBuilderTest {
  @Test
  void promises_no_decision_in_a_case_that_was_closed() {
    CaseView view =
        CasePageFixture.rapidReview()
            .with(
                new ReviewEvent.CaseVoided(
                    Optional.empty(), Map.of("reason", new Value.Text("Sent twice."))))
            .view();

    assertThat(letter(view, LetterKind.REFERRER))
        .contains("because it was opened by mistake")
        .doesNotContain("write again");
  }

  @Test
  void gives_the_panel_only_the_dates_that_each_child_has() {
    Framework kent = CasePageFixture.withStep("kent", "local-returns").framework;
    CaseView view =
        CasePageFixture.of(kent, kent.pathway("practice-review").orElseThrow())
            .orElseThrow()
            .with(
                relativeAdded("relative-1", "Jo Reed"),
                new FamilyEvent.SubjectRecorded("relative-1", Map.of()))
            .view();

    assertThat(letter(view, LetterKind.NATIONAL))
        .contains("Date of the incident: Invented")
        .doesNotContain("Jo Reed: Not known");
  }

  @Test
  void gives_a_substituted_outcome_as_the_endorsers() {
    assertThat(letter(CasePageFixture.overturned().view(), LetterKind.NATIONAL))
        .contains(
            "not to carry out a Serious Case Review.",
            "replaced with “Serious Case Review” by SCR National Panel");
  }

  @ParameterizedTest
  @CsvSource({
    "Alternative review or audit, true, to carry out an alternative review or audit",
    "A Joint Review, true, to carry out a Joint Review",
    "No review, false, not to carry out a review",
    "No further action, false, to take no further action",
    "A Serious Case Review is required, true, on the outcome “A Serious Case Review is required”",
    "Single agency review, false, on the outcome “Single agency review”",
    "No statutory review, true, on the outcome “No statutory review”"
  })
  void says_what_was_decided_in_a_sentence(String label, boolean holdsReview, String words) {
    assertThat(OutcomeSentence.verb(label, holdsReview, false)).isEqualTo("decided " + words);
    assertThat(OutcomeSentence.verb(label, holdsReview, true))
        .startsWith("recommended ")
        .doesNotContain(" to ", " on ");
  }

  private static String letter(CaseView view, LetterKind kind) {
    Addressee to =
        Addressee.all(view).stream().filter(each -> each.kind() == kind).findFirst().orElseThrow();
    var letterhead = new Letterhead("The partnership", List.of(), Optional.empty());
    return new LetterBuilder(
            view, to, Optional.empty(), letterhead, LondonTime.dayOf(CasePageFixture.NOW))
        .paper()
        .toString();
  }
}
