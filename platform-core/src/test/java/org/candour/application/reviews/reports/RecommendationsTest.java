package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A report's recommendations")
class RecommendationsTest {

  @Test
  void are_the_lines_from_a_subheading_that_recommends_to_the_next() {
    String text =
        """
        Visits were missed.

        Recommendations:

        1. Audit missed visits.
        - Brief the schools.

        Agree a protocol.

        Action taken:
        Staff were told.""";

    assertThat(Recommendations.in("Learning", text))
        .containsExactly("Audit missed visits.", "Brief the schools.", "Agree a protocol.");
  }

  @Test
  void are_all_of_a_section_about_them_unless_it_says_none() {
    assertThat(Recommendations.in("Recommendations", "Audit visits."))
        .containsExactly("Audit visits.");
    assertThat(Recommendations.in("Learning", "What is recommended?\nNone.")).isEmpty();
  }
}
