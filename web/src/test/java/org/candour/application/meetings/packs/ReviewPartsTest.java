package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.relativeAdded;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.protections.RestrictedWords;
import org.candour.web.CasePageFixture;
import org.candour.web.PlanFixture;
import org.junit.jupiter.api.Test;

/** Is in this module because it needs a case under a bundled framework. */
class ReviewPartsTest {
  private static final Instant EARLIER = CasePageFixture.NOW.minusSeconds(60);

  @Test
  void give_the_whole_plan_before_and_after_it_is_agreed() {
    CasePageFixture fixture = PlanFixture.proposed();
    assertThat(pack(fixture, CasePageFixture.NOW))
        .containsSubsequence("Listen.", "Proposed action 1", "Ring them.", PlanFixture.REFUSAL);

    fixture.with(
        fixture
            .view()
            .proposals()
            .adoption(any -> true, Optional.empty())
            .toArray(JournalEvent[]::new));

    assertThat(pack(fixture, CasePageFixture.NOW))
        .containsSubsequence("Listen.", "Action 1", "Ring them.", "Ten calls.", PlanFixture.REFUSAL)
        .containsOnlyOnce("Ring them.")
        .doesNotContain("Propos");
    assertThat(pack(fixture, EARLIER)).doesNotContain("Listen.", "Ring them.");
  }

  @Test
  void pass_on_the_familys_view_in_the_summary_and_a_paper_but_never_the_note() {
    CasePageFixture fixture =
        CasePageFixture.withStep("kent", "family-told")
            .with(relativeAdded("relative-1", "Ann Reed"))
            .reported(
                new ContactEvent.ContactMade(
                    "review-1",
                    "family-told",
                    "relative-1",
                    Map.of(
                        "outcome", new Value.Choice("done"),
                        "note", new Value.Text("She wept."),
                        "publication-view", new Value.Text("She objects."))));

    assertThat(pack(fixture, CasePageFixture.NOW))
        .containsSubsequence("view on publication", "Ann Reed", "She objects.", "She objects.")
        .doesNotContain("She wept.");
    assertThat(pack(fixture, EARLIER)).doesNotContain("She objects.");
  }

  /** Returns the words of the summary and papers of a pack that was created at an instant. */
  private static String pack(CasePageFixture fixture, Instant made) {
    CaseView view = fixture.view();
    ReviewStatus review = view.assessment().reviews().get(0);
    RestrictedWords unsafe = new RestrictedWords(Set.of(), Set.of(), Set.of());
    PaperSubjects subjects =
        PaperSubjects.of(view, view.history(), DeclaredMeanings.current(view.frameworks()));
    List<PackedPart> parts =
        new ReviewPartsBuilder(
                PackReviewSnapshot.of(view, review, "", made, unsafe, subjects),
                List.of(),
                List.of())
            .all(Optional.empty());
    PackSummary summary = new PackSummary(view, review, made, List.of(), parts, subjects, unsafe);
    return Stream.concat(
            summary.passages(Map.of()).stream(),
            parts.stream().flatMap(part -> part.passages().stream()))
        .map(Object::toString)
        .collect(Collectors.joining(" "));
  }
}
