package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.time.AtInstant;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

class MeetingLineTest {
  private final CaseView view =
      CasePageFixture.withStep("kent", "agency-summaries").advance().view();

  private List<MeetingLine> nextWithMeetingTodayFor(String step) {
    CaseView.MeetingLink link =
        new CaseView.MeetingLink(
            "group",
            "Group",
            "m1",
            "i1",
            "review-1",
            step,
            new AtInstant(CasePageFixture.NOW),
            Optional.empty(),
            false);
    CaseView booked =
        new CaseView(
            view.caller(),
            view.id(),
            view.reference(),
            view.title(),
            view.framework(),
            view.frameworks(),
            view.assessment(),
            view.history(),
            List.of(link),
            view.names(),
            view.papers(),
            view.family(),
            view.restrictions(),
            view.permissions(),
            view.tag());
    return MeetingLine.next(booked, CasePageFixture.NOW);
  }

  @Test
  void a_meeting_is_next_only_until_its_step_is_done() {
    assertThat(nextWithMeetingTodayFor("decision")).hasSize(1);
    assertThat(nextWithMeetingTodayFor("summaries-requested")).isEmpty();
  }
}
