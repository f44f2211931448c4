package org.candour.web.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.flowOf;

import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.minutes.MinutesLayout;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.time.AtInstant;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MinutesPageTest {
  @Test
  void shows_numbered_items_and_the_audit_reference_of_confirmed_minutes() {
    Passage decision =
        Passage.Panel.of(
            List.of(Passage.Labelled.Row.named("Decision", new Passage.Outcome("Local review"))));
    MinutesPart item =
        new MinutesPart(
            "i2",
            new MinutesPart.Position("2", List.of("1")),
            "Case AL-5",
            List.of(decision, new Passage.Words("Unchanged.")),
            List.of(
                Passage.Panel.of(
                    List.of(
                        Passage.Labelled.Row.named("Decision", new Passage.Outcome("No review")))),
                new Passage.Words("Unchanged.")),
            "It was discussed.",
            "",
            true);
    MinutesView view =
        new MinutesView(
            CasePageFixture.rapidReview().caller(),
            "panel",
            "Panel",
            "m1",
            new AtInstant(CasePageFixture.NOW),
            1,
            1,
            MinutesView.State.CONFIRMED,
            MinutesLayout.CURRENT,
            Optional.of(
                new MinutesView.Sending(
                    7, CasePageFixture.NOW, "Ann Reed", Optional.of(CasePageFixture.NOW), "a1f3")),
            "",
            List.of(item),
            new MinutesView.Omissions(1, List.of(), false),
            false,
            false,
            List.of());

    assertThat(
            TestPageRenderer.html(
                flowOf("minutes/minutes.vm", MinutesPage.of(view, "Tell Mo yourself.")).show()))
        .containsSubsequence(
            "1. Item not shown",
            "2. Case AL-5",
            "Local review",
            "It was discussed.",
            "since been corrected",
            "Was: Local review",
            "Now: No review",
            "Entry 7, a1f3")
        .containsOnlyOnce("Unchanged.");
  }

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

    String html =
        TestPageRenderer.html(
            flowOf("minutes/minutes.vm", MinutesPage.of(view, "Tell Mo yourself.")).show());

    assertThat(html).containsSubsequence("name=\"place\"", "Ask for changes", "value=\"return\"");
    assertThat(html.contains("value=\"confirm\"")).isEqualTo(readInFull);
    assertThat(html.contains("Tell Mo yourself.")).isEqualTo(readInFull);
  }
}
