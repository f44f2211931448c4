package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ProgressEvent;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

/** An adult review's report date, which is never a task, and which the scrutineer can extend. */
class WaitingExtensionTest {
  private static final String LIMIT = "rule: NA-A-09, within: 6 months, of: decision, target: yes";
  private static final Framework POLICY =
      CasePageFixture.policy(
          CasePageFixture.templateText("adults")
              // The fixture gives every date fact the same day, so its person is not an adult.
              .replace("from age: 18", "under age: 18")
              .replace(
                  LIMIT, LIMIT + ", extension: { by: independent-scrutineer, rule: NA-A-09 }"));

  private final CasePageFixture review =
      CasePageFixture.of(POLICY, POLICY.pathway("adult-review").orElseThrow()).orElseThrow();

  private static List<StepRow> rows(CaseView view) {
    return ReviewPanel.of(view.assessment().reviews().get(0), view, CasePageFixture.NOW)
        .steps()
        .rows()
        .stream()
        .filter(row -> row.name().equals("Report completed"))
        .toList();
  }

  private static List<String> links(CaseView view) {
    return rows(view).stream()
        .flatMap(row -> row.actions().stream())
        .map(StepActions.Action::text)
        .toList();
  }

  @Test
  void is_offered_once_its_clock_runs_to_those_who_can_extend_or_record_it() {
    assertThat(links(review.view())).isEmpty();

    review.advance().decide("decision", "adult-review");

    assertThat(links(review.view())).containsExactly("Extend the deadline");
    assertThat(links(review.seenBy(review.holderOf("independent-scrutineer", "council"))))
        .containsExactly("Extend the deadline");
    assertThat(links(review.seenBy(review.contactFor("police-force")))).isEmpty();

    review.reported(
        new ProgressEvent.DeadlineExtended(
            "review-1",
            "report",
            "NA-A-09",
            LocalDate.of(2026, 12, 1),
            Map.of("reason", new Value.Text("The inquest is in November."))));
    assertThat(rows(review.view())).singleElement().matches(row -> row.due().contains("1 Dec"));
  }
}
