package org.candour.web.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListRows.MeetingRow;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.junit.jupiter.api.Test;

class AgendaFormTest {
  @Test
  void offers_no_date_after_the_soonest_deadline() {
    StepStatus decision =
        CasePageFixture.withStep("dudley", "pack-shared")
            .advance()
            .reported(
                new ReviewEvent.FactsRecorded(
                    Map.of(
                        "incident-on", day("2026-02-23"),
                        "council-aware", day("2026-02-24"))))
            .view()
            .assessment()
            .reviews()
            .get(0)
            .step("rapid-review")
            .orElseThrow();

    List<String> limits = AgendaForm.limits(decision.due());

    assertThat(limits.get(0)).startsWith("Decision due by ");
    assertThat(limits).anyMatch(limit -> limit.startsWith("Not before "));
    assertThat(limits).noneMatch(limit -> limit.contains("Not after"));
  }

  @Test
  void does_not_offer_the_meeting_that_deferred_the_decision() {
    CaseView open = CasePageFixture.withStep("dudley", "pack-shared").advance().view();
    String body = AgendaForm.of(open, "review-1", "rapid-review", List.of()).orElseThrow().body();
    List<JournalEntry> history = new ArrayList<>(open.history());
    history.add(
        history
            .get(history.size() - 1)
            .withEvent(
                new ProgressEvent.DecisionDeferred("review-1", "rapid-review", body, "m1", "i1")));
    List<MeetingRow> today =
        Stream.of("m1", "m2")
            .map(
                id ->
                    new MeetingRow(
                        body, "Panel", id, new AtInstant(CasePageFixture.NOW), 1, Optional.empty()))
            .toList();

    assertThat(
            AgendaForm.of(
                    RecordCopy.with(open, "history", history), "review-1", "rapid-review", today)
                .orElseThrow()
                .meetings())
        .extracting(MeetingRow::meeting)
        .containsExactly("m2");
  }
}
