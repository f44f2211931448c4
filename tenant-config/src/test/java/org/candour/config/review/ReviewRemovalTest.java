package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.PolicyFixtures;
import org.candour.config.edit.YamlLayout;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.tree.PolicyNode;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Removing a type of review")
class ReviewRemovalTest {
  private static final PolicyText TEMPLATE = PolicyFixtures.template("children-and-adults");

  private static PolicySectionRemoval removal(String text, String at) {
    return PolicySectionRemoval.of(Drafts.editable(text), at);
  }

  private static PolicyText without(PolicyText policy, String... reviews) {
    PolicyText left = policy;
    for (String review : reviews) {
      PolicySectionRemoval removal = removal(left.text(), "reviews." + review);
      left =
          new PolicyText(
              removal.text(),
              removal.examplesOf(left.examples(), "reviews." + review).orElseThrow().text());
    }
    return left;
  }

  @Test
  @Tag("long")
  void removes_its_papers_duties_and_examples() {
    PolicyText draft =
        without(
            TEMPLATE, "partners-yearly-report", "rapid-review", "death-notice", "led-elsewhere");

    PolicyNode root = YamlLayout.rootOf(draft.text());
    assertThat(root.get("papers").keys())
        .containsExactly(
            "adult-review-drafts", "joint-review-drafts", "domestic-abuse-review-drafts");
    assertThat(root.get("duties").keys()).containsExactly("scrutiny", "adults-report");
    assertThat(root.get("case duties").keys()).containsExactly("family-promises");
    assertThat(draft.examples()).contains("adult-review").doesNotContain("rapid-review");
  }

  @Test
  void lists_what_refers_to_it_and_no_error_of_an_earlier_removal() {
    PolicySectionRemoval first = removal(TEMPLATE.text(), "reviews.rapid-review");
    PolicySectionRemoval second = removal(first.text(), "reviews.adult-review");

    assertThat(first.named())
        .extracting(error -> error.location().path())
        .containsExactly("reviews.partners-yearly-report.period report.counts");
    assertThat(second.named())
        .extracting(error -> error.location().path())
        .containsExactly("reviews.adults-annual-report.period report.counts");
  }

  @Test
  @Tag("long")
  void leaves_no_paper_duty_or_event_broken_in_a_bundled_framework() {
    String text = PolicyFixtures.bundled("dudley").text();

    assertThat(YamlLayout.rootOf(text).get("reviews").keys())
        .flatMap(review -> removal(text, "reviews." + review).named())
        .map(FrameworkError::describe)
        .noneMatch(error -> error.matches(".*\\b(papers|duties|occasions)[.:].*"));
  }
}
