package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.CasePageFixture.policy;
import static org.candour.web.CasePageFixture.templateText;
import static org.candour.web.PageEvents.day;
import static org.candour.web.PageEvents.stepDone;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepPrerequisites;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.NationalDeadline;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The death of a case's only subject, recorded on 16 March,")
class LaterDeathTest {
  private static final JournalEvent DEATH =
      new ReviewEvent.FactsRecorded(Map.of("died", new Value.YesNo(true)));

  enum Notice {
    ON_THE_REFERRAL("kent", "review-1", "national-notification"),
    A_CASE_DUTY("mk-together", ReviewType.OF_CASE, "serious-incident-notification");

    private final String partnership;
    private final String review;
    private final String step;

    Notice(String partnership, String review, String step) {
      this.partnership = partnership;
      this.review = review;
      this.step = step;
    }

    JournalEvent given() {
      return stepDone(review, step);
    }

    StepStatus in(CasePageFixture aCase) {
      return aCase.view().assessment().review(review).orElseThrow().step(step).orElseThrow();
    }
  }

  @ParameterizedTest
  @EnumSource
  void is_notified_by_its_own_date_and_does_not_move_the_reports(Notice notice) {
    CasePageFixture aCase = notified(notice, new Value.YesNo(false));
    NationalDeadline report = reportDates(aCase);
    assertThat(notice.in(aCase).state()).isEqualTo(StepStatus.State.MET);

    aCase.with(DEATH);
    assertThat(notice.in(aCase).state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(notice.in(aCase).due().get(0).day()).contains(LocalDate.of(2026, 3, 23));
    assertThat(aCase.view().tasks()).anyMatch(shown -> shown.task().step().equals(notice.step));
    assertThat(reportDates(aCase)).isEqualTo(report);

    aCase.reported(notice.given());
    assertThat(notice.in(aCase).due().get(0).state()).isEqualTo(StepDeadline.State.MET);
    assertThat(reportDates(aCase)).isEqualTo(report);
  }

  @ParameterizedTest
  @EnumSource
  void needs_no_second_notice_if_it_was_already_known(Notice notice) {
    CasePageFixture aCase = notified(notice, new Value.YesNo(true)).with(DEATH);
    assertThat(notice.in(aCase).state()).isEqualTo(StepStatus.State.MET);
  }

  @ParameterizedTest
  @CsvSource({"false, 2026-02-19", "true, 2026-03-23"})
  void differs_from_a_siblings_whose_own_notice_is_still_owed(boolean given, LocalDate due) {
    String sibling = "relative-9";
    CasePageFixture aCase =
        notified(Notice.ON_THE_REFERRAL, new Value.YesNo(false))
            .with(new FamilyEvent.RelativeAdded(sibling, Map.of("name", new Value.Text("Mara"))))
            .with(new FamilyEvent.SubjectRecorded(sibling, Map.of("died", new Value.YesNo(false))));
    if (given) {
      aCase.with(
          new FamilyEvent.SubjectRecorded(sibling, Map.of("panel-notified-on", day("2026-03-16"))));
    }

    aCase.with(new FamilyEvent.SubjectRecorded(sibling, Map.of("died", new Value.YesNo(true))));

    assertThat(Notice.ON_THE_REFERRAL.in(aCase).state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(Notice.ON_THE_REFERRAL.in(aCase).due().get(0).day()).contains(due);
  }

  private static CasePageFixture notified(Notice notice, Value died) {
    Value aware = day("2026-02-12");
    CasePageFixture aCase =
        CasePageFixture.all()
            .filter(fixture -> fixture.framework.partnership().value().equals(notice.partnership))
            .filter(fixture -> fixture.type.report().isPresent())
            .findFirst()
            .orElseThrow()
            .referredWith(Map.of("died", died, "incident-on", aware, "council-aware", aware));
    return notice == Notice.A_CASE_DUTY ? aCase.reported(notice.given()) : aCase;
  }

  private static NationalDeadline reportDates(CasePageFixture aCase) {
    CaseView view = aCase.view();
    return view.nationalDeadline(view.assessment().reviews().get(0)).orElseThrow();
  }

  @Test
  void is_notified_under_a_template_whose_notice_has_no_condition() {
    Framework policy = policy(templateText("children"));
    JournalEvent given = stepDone("review-1", "panel-notified");
    CasePageFixture aCase =
        CasePageFixture.of(policy, policy.reviews().get("rapid-review"))
            .orElseThrow()
            .referredWith(Map.of("died", new Value.YesNo(false)))
            .reported(given)
            .with(DEATH);

    StepStatus notice =
        aCase.view().assessment().reviews().get(0).step("panel-notified").orElseThrow();
    assertThat(notice.state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(notice.due().get(0).day()).contains(LocalDate.of(2026, 3, 23));
    assertThat(aCase.view().tasks())
        .anyMatch(shown -> shown.task().step().equals("panel-notified"));
    assertThat(aCase.reported(given).view().tasks())
        .noneMatch(shown -> shown.task().step().equals("panel-notified"));
  }

  @Test
  void holds_up_nothing_that_followed_the_first_notice() {
    CasePageFixture aCase = notified(Notice.ON_THE_REFERRAL, new Value.YesNo(false)).with(DEATH);
    ReviewStatus review = aCase.view().assessment().reviews().get(0);

    StepPrerequisites.PrerequisiteState needed =
        new StepPrerequisites(id -> review.step(id).orElseThrow())
            .to(review.type().step("decision").orElseThrow());

    assertThat(needed.first().stream().flatMap(List::stream))
        .extracting(status -> status.step().id())
        .containsExactly("papers-sent");
  }
}
