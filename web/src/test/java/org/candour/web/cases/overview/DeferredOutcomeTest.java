package org.candour.web.cases.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.framework.Framework;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

class DeferredOutcomeTest {
  private static final Framework POLICY =
      CasePageFixture.policy(
          """
          partnership: northshire
          name: Northshire
          version: 1
          in force from: 2026-01-01
          changes: First version.
          documents: { Handbook: Northshire Handbook }
          calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
          tags: { business-unit: the business unit }
          agencies: { icb: { name: Northshire Health } }
          posts: { manager: { name: Manager, is: business-unit } }
          reviews:
            local:
              name: Local review
              concept: local review
              rule: NS-01
              says: Cases are reviewed.
              cites: Handbook
              level: refuse
              referral: { rule: NS-01 }
              steps:
                decide:
                  decision: What next
                  who: manager
                  rule: NS-01
                  options: { none: No review, defer: { name: Defer, reopens: decide } }
                  if they disagree: not set
          """);

  private final CasePageFixture fixture =
      CasePageFixture.of(POLICY, POLICY.pathway("local").orElseThrow()).orElseThrow();

  private Optional<OutcomeView> shown() {
    CaseView view = fixture.view();
    return OutcomeView.of(view.assessment().reviews().get(0), view, "");
  }

  @Test
  void is_shown_while_the_case_is_undecided() {
    assertThat(shown()).isEmpty();

    fixture.decide("decide", "defer");
    assertThat(shown().orElseThrow().outcome()).isEqualTo("Not decided yet");
    assertThat(shown().orElseThrow().details())
        .singleElement()
        .asString()
        .matches("Deferred once, on \\d+ \\w+ \\d{4}\\.");

    fixture.decide("decide", "defer");
    fixture.decide("decide", "defer");
    assertThat(shown().orElseThrow().details())
        .singleElement()
        .asString()
        .startsWith("Deferred 3 times, most recently on ");
  }

  @Test
  void stays_beside_the_decision() {
    fixture.decide("decide", "defer");
    fixture.decide("decide", "none");

    assertThat(shown().orElseThrow().outcome()).isEqualTo("No review");
    assertThat(shown().orElseThrow().details()).anyMatch(line -> line.startsWith("Deferred once"));
  }

  @Test
  void is_not_mentioned_if_there_was_none() {
    fixture.decide("decide", "none");

    assertThat(shown().orElseThrow().details()).noneMatch(line -> line.contains("Deferred"));
  }
}
