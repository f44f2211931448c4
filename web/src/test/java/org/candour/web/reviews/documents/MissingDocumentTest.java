package org.candour.web.reviews.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A document that has no file")
class MissingDocumentTest {
  @ParameterizedTest
  @CsvSource({
    "OPEN, Not attached yet. Waiting for each involved agency.",
    "MET, No more returns are awaited. No file was attached.",
    "NOT_ASKED, 'No file was attached, and none is awaited.'"
  })
  void is_awaited_only_until_its_step_is_over(StepStatus.State state, String words) {
    CasePageFixture aCase =
        CasePageFixture.first(
            each -> ReviewDocument.of(each.type).stream().anyMatch(ReviewDocument::isPerAgency));
    ReviewDocument document =
        ReviewDocument.of(aCase.type).stream()
            .filter(ReviewDocument::isPerAgency)
            .findFirst()
            .orElseThrow();
    Assessment assessment = aCase.view().assessment();
    ReviewStatus review = assessment.reviews().get(0);
    List<StepStatus> steps =
        review.steps().stream()
            .map(
                step ->
                    step.step().equals(document.step())
                        ? StepStatus.withoutDetails(step.step(), state, List.of())
                        : step)
            .toList();

    assertThat(MissingDocument.describe(RecordCopy.with(review, "steps", steps), document))
        .isEqualTo(words);
  }
}
