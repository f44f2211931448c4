package org.candour.web.assurance.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.common.request.Caller;
import org.candour.domain.learning.Themes;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A list of findings and recommendations")
class LearningItemCardTest {
  private static final LearningItem.Action TRAIN = action("Train staff", false);
  private static final LearningItem.Action AUDIT = action("Audit plans", true);

  private static LearningItem.Action action(String text, boolean finished) {
    return new LearningItem.Action(text, "Police", "", finished, "", Optional.empty(), "");
  }

  private static LearningItem item(
      String review, boolean recommendation, LearningItem.Action... actions) {
    return new LearningItem(
        "1",
        recommendation,
        "Text",
        LocalDate.of(2026, 1, 5),
        List.of(),
        false,
        false,
        false,
        Optional.of(new LearningItem.Source(review, review, "", "Review", true)),
        List.of(),
        List.of(actions));
  }

  private static List<LearningItemCard> cards(LearningItem... items) {
    Caller caller = CasePageFixture.any().caller();
    return LearningItemCard.listOf(
        Stream.of(items).map(item -> new EarlierLearning.Match(item, List.of())).toList(),
        caller,
        Themes.DEFAULT);
  }

  @Test
  void shows_an_action_under_its_recommendation_and_not_again_under_its_finding() {
    List<LearningItemCard> cards = cards(item("A", false, TRAIN, AUDIT), item("A", true, TRAIN));

    assertThat(cards.get(0).actions())
        .extracting(LearningItemCard.Action::text)
        .containsExactly("Audit plans");
    assertThat(cards.get(0).actionNote()).contains("list 1 action for this finding");
    assertThat(cards.get(1).actions())
        .extracting(LearningItemCard.Action::text)
        .containsExactly("Train staff");
  }

  @Test
  void keeps_an_action_under_its_finding_if_its_recommendation_is_not_listed() {
    LearningItemCard finding = cards(item("A", false, TRAIN), item("B", true, TRAIN)).get(0);

    assertThat(finding.actions()).hasSize(1);
    assertThat(finding.actionNote()).isEmpty();
  }

  @Test
  void says_that_impact_is_not_checked_only_once_an_action_is_finished() {
    assertThat(cards(item("A", true, TRAIN, AUDIT)).get(0).actions())
        .extracting(LearningItemCard.Action::effect)
        .containsExactly("", "Impact not checked");
  }
}
