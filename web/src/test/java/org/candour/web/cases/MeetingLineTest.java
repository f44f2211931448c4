package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.junit.jupiter.api.Test;

class MeetingLineTest {
  private final CaseView view = CasePageFixture.rapidReview().advance().view();

  private CaseView twelfthOnTodaysAgendaFor(String step) {
    return RecordCopy.with(view, "meetings", List.of(twelfthItem("m1", step, 0, 10)));
  }

  private static CaseView.MeetingLink twelfthItem(
      String meeting, String step, int daysAhead, long booking) {
    return new CaseView.MeetingLink(
        "rapid-review-group",
        "Group",
        meeting,
        "i12",
        "review-1",
        step,
        new AtInstant(CasePageFixture.NOW.plus(Duration.ofDays(daysAhead))),
        Optional.empty(),
        false,
        booking);
  }

  @Test
  void a_meeting_is_next_only_until_its_step_is_done() {
    assertThat(MeetingLine.next(twelfthOnTodaysAgendaFor("decision"), CasePageFixture.NOW))
        .hasSize(1);
    assertThat(
            MeetingLine.next(twelfthOnTodaysAgendaFor("summaries-requested"), CasePageFixture.NOW))
        .isEmpty();
  }

  @Test
  void a_case_links_to_its_own_item_on_the_agenda() {
    CaseView listed = twelfthOnTodaysAgendaFor("decision");
    StepStatus decision = listed.assessment().reviews().get(0).step("decision").orElseThrow();
    String item = "/p/kent/meetings/rapid-review-group/m1/items/i12";

    assertThat(new TaskLinks(listed).meetingUrl("review-1", decision)).contains(item);
    assertThat(MeetingLine.next(listed, CasePageFixture.NOW).get(0).href()).isEqualTo(item);
  }

  @Test
  void a_step_on_two_agendas_links_to_the_meeting_that_was_booked_last() {
    CaseView twice =
        RecordCopy.with(
            view,
            "meetings",
            List.of(
                twelfthItem("sooner", "decision", 2, 11), twelfthItem("later", "decision", 4, 10)));
    StepStatus decision = twice.assessment().reviews().get(0).step("decision").orElseThrow();

    assertThat(new TaskLinks(twice).meetingUrl("review-1", decision))
        .contains("/p/kent/meetings/rapid-review-group/sooner/items/i12");
  }
}
