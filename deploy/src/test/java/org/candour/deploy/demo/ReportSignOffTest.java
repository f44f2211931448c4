package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.reports.ReportSignOff;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A review's report counts as signed off")
class ReportSignOffTest {
  private static final LocalDate DAY = LocalDate.of(2027, 3, 31);

  @Test
  void on_a_branch_that_publishes_nothing() {
    assertThat(after("stockport", "case-referral", "malr-sign-off", "signed-off")).contains(DAY);
  }

  @Test
  void unless_the_board_refused() {
    assertThat(after("stockport", "case-referral", "scr-sign-off", "signed-off")).contains(DAY);
    assertThat(after("stockport", "case-referral", "scr-sign-off", "not-signed-off")).isEmpty();
  }

  @Test
  void but_not_when_only_its_terms_of_reference_were() {
    assertThat(after("mk-together", "child-rapid-review", "terms-of-reference", "agreed"))
        .isEmpty();
  }

  /** Returns the day of sign-off in a review that has done this step, and needs no other. */
  private static Optional<LocalDate> after(
      String policy, String review, String step, String outcome) {
    ReviewType type =
        InstallationFixture.TEXTS
            .framework(InstallationFixture.TEXTS.bundled().get(policy))
            .pathway(review)
            .orElseThrow();
    StepStatus done =
        StepStatus.withoutDetails(type.step(step).orElseThrow(), StepStatus.State.MET, List.of())
            .with(
                new StepStatus.Result(
                    Optional.of(outcome),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(new OnDate(DAY)),
                    Provenance.IN_SERVICE));
    return ReportSignOff.day(
        type,
        type.steps().stream()
            .map(
                each ->
                    each.id().equals(step)
                        ? done
                        : StepStatus.withoutDetails(each, StepStatus.State.NOT_ASKED, List.of()))
            .toList());
  }
}
