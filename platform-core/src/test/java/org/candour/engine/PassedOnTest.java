package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.scrutiny.SamplingFrame;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A case that is passed to another area")
class PassedOnTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 3);
  private final CaseScenario story = CaseScenario.referred().on("Tue 3 Mar 2026 9:00");

  private static JournalEvent to(String area, LocalDate agreed) {
    return new ReviewEvent.CasePassedOn(
        agreed, Map.of(ReviewEvent.CasePassedOn.AREA, new Value.Text(area)));
  }

  @Test
  void owes_no_step_and_stays_in_samples() {
    CaseScenario closed = story.by(PeopleFixtures.MANAGER).does(to("Eastshire", TODAY));

    assertThat(closed.assessment().open()).isEmpty();
    assertThat(
            new SamplingFrame(TODAY.minusDays(7), TODAY, Optional.empty())
                .includes(closed.caseFile(), PeopleFixtures.SCRUTINEER, closed.now().instant()))
        .isTrue();
    assertThat(
            CaseScenario.messages(
                closed.by(PeopleFixtures.MANAGER).isRefused(to("Westshire", TODAY))))
        .singleElement()
        .asString()
        .endsWith("because it was passed to another area.");
  }

  @Test
  void needs_the_business_unit_an_area_and_a_possible_date() {
    assertThat(
            CaseScenario.messages(
                story.by(PeopleFixtures.OFFICER).isRefused(to("Eastshire", TODAY))))
        .containsExactly("Only the business unit can pass a case to another area.");
    assertThat(
            CaseScenario.messages(
                story.by(PeopleFixtures.MANAGER).isRefused(to(" ", TODAY.plusDays(1)))))
        .containsExactly(
            "Enter the name of the other area.",
            "The date of agreement must be today or in the past.");
    assertThat(
            CaseScenario.messages(
                story.by(PeopleFixtures.MANAGER).isRefused(to("Eastshire", TODAY.minusYears(1)))))
        .containsExactly("The date of agreement must not be before the referral on 2 March 2026.");
  }
}
