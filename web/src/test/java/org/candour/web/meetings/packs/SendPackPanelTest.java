package org.candour.web.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackDispatch;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.pathway.Step;
import org.candour.web.CasePageFixture;
import org.candour.web.common.form.FormView;
import org.junit.jupiter.api.Test;

class SendPackPanelTest {
  private final CasePageFixture dudley =
      CasePageFixture.withStep("dudley", "pack-shared").advance();
  private final MeetingView meeting =
      dudley.meeting((Step.Decision) dudley.type.step("rapid-review").orElseThrow());

  @Test
  void confirms_late_papers_as_late_papers() {
    PackDispatch late =
        new PackDispatch(
            meeting,
            PackStatus.NONE,
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            1,
            new PackDispatch.Contents(
                2, List.of(new PackDispatch.Paper("", "A return")), List.of(), false));

    assertThat(SendPackPanel.of(late, false, FormView.empty()).confirmation().name())
        .isEqualTo("LATE_PAPERS_NOT_EMAILED");
  }

  @Test
  void names_a_missing_return_and_asks_only_what_the_pack_does_not_show() {
    PackDispatch dispatch =
        new PackDispatch(
            meeting,
            PackStatus.NONE,
            List.of(),
            List.of(
                new PackDispatch.Task(
                    "T-2026-0001",
                    "review-1",
                    "pack-shared",
                    "Send",
                    List.of("Attach the notification."),
                    Optional.empty(),
                    List.of("notification"))),
            dudley.type.step("pack-shared").orElseThrow().questions(),
            Map.of("referral-form", true, "returns", false),
            1,
            new PackDispatch.Contents(
                1,
                List.of(new PackDispatch.Paper("", "The referral")),
                List.of("Oast Lane Surgery"),
                false));

    String page =
        rendered(
            "packs/packs.vm",
            new PacksPage(
                "Panel",
                "/packs",
                List.of(),
                true,
                false,
                "",
                List.of(),
                List.of(SendPackPanel.of(dispatch, false, FormView.empty()))));

    assertThat(page)
        .contains(
            "The referral",
            "Oast Lane Surgery",
            "name=\"answer-notification\"",
            "name=\"file-T-2026-0001\"",
            "formenctype")
        .doesNotContain("answer-returns", "answer-referral-form", "name=\"why\"");
  }
}
