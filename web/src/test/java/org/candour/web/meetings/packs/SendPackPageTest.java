package org.candour.web.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackDispatch;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.pathway.Step;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormView;
import org.candour.web.meetings.MeetingPage;
import org.junit.jupiter.api.Test;

class SendPackPageTest {
  private final CasePageFixture dudley =
      CasePageFixture.withStep("dudley", "pack-shared").advance();
  private final MeetingView meeting =
      dudley.meeting((Step.Decision) dudley.type.step("rapid-review").orElseThrow());

  private String page(boolean allReturns) {
    PackDispatch dispatch =
        new PackDispatch(
            meeting,
            new PackStatus(1, Optional.empty()),
            List.of(),
            List.of(
                new PackDispatch.Task(
                    "T-2026-0001", "review-1", "pack-shared", "Send", Optional.empty())),
            dudley.type.step("pack-shared").orElseThrow().questions(),
            Map.of("returns", allReturns),
            0);
    return TestPageRenderer.page(
        "packs/send.vm",
        MeetingPage.subpage(dudley.caller(), meeting, "Send the pack"),
        SendPackPage.of(dispatch, false, FormView.empty()));
  }

  @Test
  void links_to_attaching_a_document_and_asks_why_if_something_is_missing() {
    assertThat(page(true))
        .contains("/cases/T-2026-0001/files#attach")
        .doesNotContain("name=\"why\"");
    assertThat(page(false)).contains("name=\"why\"");
  }
}
