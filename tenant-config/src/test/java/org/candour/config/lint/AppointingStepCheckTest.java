package org.candour.config.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.PolicyFixtures.read;

import org.candour.config.FrameworkReadResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppointingStepCheckTest {
  private static final String TEXT =
      """
      partnership: eastshire
      name: Eastshire
      version: 1
      in force from: 2026-01-01
      changes: First version.
      documents: { Scheme: Eastshire Scheme }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { business-unit: the business unit }
      agencies: { council: { name: Eastshire Council } }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
        author: { name: Author, per review: yes }
      reviews:
        learning:
          name: Learning review
          concept: review
          rule: ES-A-01
          says: An author writes the review.
          cites: Scheme, Reviews
          level: refuse
          referral: { rule: ES-A-01 }
          steps:
            hire: { duty: Author hired, who: manager, appoints: author, rule: ES-A-01 }
            write: { duty: Report written, who: author, after: [hire], rule: ES-A-01 }
            warn: { duty: Board warned, who: manager, rule: ES-A-01, when: { figure: spent, more than: budget } }
      """;

  @Test
  void accepts_a_step_that_appoints_to_a_per_review_post() {
    assertThat(read(TEXT).frameworkErrors()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ", per review: yes|''|a role without per review",
        "appoints: author,|''|no step of this review appoints",
        "who: manager, appoints|who: author, appoints|who: Author",
        "per review: yes|per review: yes, agency: council|agency",
        "more than: budget|more than: candidates|amount or figure of the same kind"
      })
  void reports_what_could_not_work(String from, String to, String message) {
    FrameworkReadResult result = read(TEXT.replace(from, to));
    assertThat(result.frameworkErrors().toString()).contains(message);
  }
}
