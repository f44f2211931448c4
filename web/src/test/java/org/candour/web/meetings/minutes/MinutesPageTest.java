package org.candour.web.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.flowOf;

import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.minutes.MinutesLayout;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.domain.time.AtInstant;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MinutesPageTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void can_always_be_returned_but_confirmed_only_if_read_in_full(boolean readInFull) {
    MinutesView view =
        new MinutesView(
            CasePageFixture.rapidReview().caller(),
            "panel",
            "Panel",
            "m1",
            new AtInstant(CasePageFixture.NOW),
            1,
            0,
            MinutesView.State.SENT,
            MinutesLayout.CURRENT,
            Optional.of(
                new MinutesView.Sending(7, CasePageFixture.NOW, "Ann Reed", Optional.empty(), "")),
            "",
            List.of(),
            new MinutesView.Omissions(readInFull ? 0 : 1, List.of(), readInFull),
            false,
            true,
            List.of());

    String html = TestPageRenderer.html(flowOf("minutes/minutes.vm", MinutesPage.of(view)).show());

    assertThat(html).containsSubsequence("name=\"place\"", "Ask for changes", "value=\"return\"");
    assertThat(html.contains("value=\"confirm\"")).isEqualTo(readInFull);
  }
}
