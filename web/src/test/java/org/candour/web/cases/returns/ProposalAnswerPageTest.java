package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Answering a request for more time")
class ProposalAnswerPageTest {
  private static final LocalDate TODAY = LondonTime.dayOf(CasePageFixture.NOW);

  @Test
  void offers_only_another_date_once_the_day_asked_for_has_passed() {
    assertThat(askedUntil(TODAY)).contains("value=\"agree\"", "id=\"answer-date\"");
    assertThat(askedUntil(TODAY.minusDays(1)))
        .contains("That date has passed.", "Give another date", "id=\"answer\"")
        .doesNotContain("value=\"agree\"");
  }

  @Test
  void warns_of_a_date_after_the_decision_is_due_even_with_no_meeting_booked() {
    CaseView view =
        CasePageFixture.advancedView(
            each ->
                AgencyReturn.in(each.assessment()).stream()
                    .anyMatch(owed -> decisionLimit(each, owed).isPresent()));
    AgencyReturn owed =
        AgencyReturn.in(view.assessment()).stream()
            .filter(each -> decisionLimit(view, each).isPresent())
            .findFirst()
            .orElseThrow();
    MoreTimeWarning.Limit limit = decisionLimit(view, owed).orElseThrow();
    MoreTimeWarning warning = MoreTimeWarning.of(view, owed);

    assertThat(warning.forDate(limit.day().plusDays(1))).contains(limit.task());
    assertThat(warning.forDate(limit.day())).doesNotContain(limit.task());
  }

  private static Optional<MoreTimeWarning.Limit> decisionLimit(CaseView view, AgencyReturn owed) {
    return MoreTimeWarning.of(view, owed).limits().stream()
        .filter(MoreTimeWarning.Limit::decision)
        .findFirst();
  }

  private static String askedUntil(LocalDate day) {
    CaseView view =
        CasePageFixture.advancedView(each -> !AgencyReturn.in(each.assessment()).isEmpty());
    AgencyReturn owed = AgencyReturn.in(view.assessment()).get(0);
    JournalEntry entry = view.history().get(0);
    ReturnEvent asked =
        new ReturnEvent.MoreTimeRequested(
            owed.review().review(), owed.duty().id(), owed.agency(), day, Map.of());
    ReturnProposal proposal =
        new ReturnProposal(
            owed,
            new KnownEntry(entry, asked, entry.metadata().happened(), false, false),
            Optional.empty());
    return TestPageRenderer.html(ProposalAnswerController.flow(view, proposal).show());
  }
}
