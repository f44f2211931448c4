package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The report in a framework")
class ReportTemplateTest {

  private static List<FrameworkError> errorsAfter(String from, String to) {
    String text =
        new String(BundledFrameworks.text(new PartnershipId("kent")), StandardCharsets.UTF_8);
    assertThat(text).contains(from);
    return PolicyFixtures.read(text.replace(from, to)).frameworkErrors();
  }

  @Test
  void has_eleven_headings_in_one_review_of_each_bundled_framework() {
    for (Framework framework : BundledFrameworks.all().values()) {
      assertThat(framework.reviews().values().stream().flatMap(review -> review.report().stream()))
          .as(framework.name())
          .singleElement()
          .satisfies(report -> assertThat(report.sections()).hasSize(11));
    }
  }

  @Test
  void names_only_steps_and_questions_that_it_can_use() {
    assertThat(errorsAfter("drafted from: [looked-after]", "drafted from: [knows-research]"))
        .extracting(FrameworkError::kind)
        .containsExactly(FrameworkError.Kind.DANGLING);
    assertThat(errorsAfter("covers: [what-happened]", "covers: [case-facts]"))
        .extracting(FrameworkError::kind)
        .containsExactly(FrameworkError.Kind.DANGLING);
    assertThat(errorsAfter("decided at: decision", "decided at: collated"))
        .extracting(FrameworkError::kind)
        .containsOnly(FrameworkError.Kind.DANGLING);
  }
}
