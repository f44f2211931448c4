package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicySectionRemoval;
import org.junit.jupiter.api.Test;

class RemovedReferencesTest {
  private static final String REVIEW = "reviews.rapid-review";
  private static final String LABELS = REVIEW + ".report.labels";
  private static final String ASKS = REVIEW + ".steps.decision.asks";

  private static EditablePolicy without(EditablePolicy policy, String path) {
    return EditablePolicy.of(PolicySectionRemoval.of(policy, path).text()).orElseThrow();
  }

  @Test
  void a_question_takes_its_label_with_it_and_leaves_the_others() {
    Author author =
        Author.ofTemplate()
            .with(ASKS + ".extra", Map.of("name", "Was it raining?", "takes", "yes or no"))
            .with(LABELS + ".extra", "Rain");

    assertThat(without(author.policy(), ASKS + ".extra").at(LABELS).keys())
        .containsExactly("looked-after", "learnt");
    author.save(ASKS, "question.extra.remove: yes");
    assertThat(author.policy().at(LABELS).keys()).containsExactly("looked-after", "learnt");
  }

  @Test
  void a_step_or_a_case_detail_takes_its_labels_with_it() {
    EditablePolicy undecided = without(Author.ofTemplate().policy(), REVIEW + ".steps.decision");

    assertThat(undecided.at(LABELS).keys()).containsExactly("looked-after");
    assertThat(without(undecided, "facts.looked-after").at(LABELS).exists()).isFalse();
  }

  @Test
  void a_step_no_longer_keeps_a_review_open_once_it_is_removed() {
    String option = REVIEW + ".steps.decision.options.stop";
    List<String> steps = List.of("panel-notified", "agency-facts");
    EditablePolicy policy =
        Author.ofTemplate()
            .with(option, Map.of("name", "Stop", "closes", "yes", "unless done", steps))
            .policy();

    EditablePolicy one = without(policy, REVIEW + ".steps.agency-facts");

    assertThat(one.at(option).texts("unless done")).containsExactly("panel-notified");
    assertThat(without(one, REVIEW + ".steps.panel-notified").at(option).keys())
        .containsExactlyInAnyOrder("name", "closes");
  }
}
