package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.candour.config.PolicyFixtures;
import org.candour.config.error.FrameworkError;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ReviewSummary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A review's name follows its outcome")
class ReviewNameTest {
  private static final String TYPE = "Appraisal";
  private static final String NAME = "Practice review";
  private static final String CALLED = ", called: " + NAME;
  private static final String PHASE = ", phase: 'Review, drafting'";
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          tags: { business-unit: the business unit }
          agencies: { council: { name: Northshire Council }, school: { name: Mill School }, surgery: { name: Weir Surgery } }
          posts: { manager: { name: Manager, is: business-unit }, chair: { name: Chair } }
          reviews:
            appraisal:
              name: Appraisal
              concept: %s
              rule: NS-G-01
              says: Cases are appraised.
              cites: Handbook
              level: refuse
              referral: { rule: NS-G-01 }
              steps:
                facts: { duty: Facts sent, who: each involved agency, rule: NS-G-01 }
                decide:
                  decision: What next
                  who: manager
                  rule: NS-G-01
                  options:
                    none: { name: No review, counts as: no-further-action }
                    full: { name: Full review, counts as: learning-review%s }
                  if they disagree: not set
                approve:
                  endorsement: Approval
                  on: decide
                  who: chair
                  rule: NS-G-01
                  outcomes: { agreed: { name: Agreed, then: goes on }, back: { name: Sent back, then: goes back } }
                  returns: once
                  silence means: waits
                analysis: { duty: Analysis sent, who: surgery, after: [{ decide: full }, approve], rule: NS-G-01 }
                write: { duty: Written up, who: manager, after: [{ decide: full }, approve], rule: NS-G-01%s }
          """;

  private static CaseDriver decided(String concept, String called, String phase, String option) {
    var read = PolicyFixtures.read(POLICY.formatted(concept, called, phase));
    assertThat(read.frameworkErrors()).extracting(FrameworkError::describe).isEmpty();
    CaseDriver c =
        CaseDriver.of(read.framework().orElseThrow())
            .post("manager", "chair")
            .worksFor("teacher", "school")
            .worksFor("doctor", "surgery");
    c.by("manager").refers("appraisal", "council", Map.of(), Map.of()).does(c.agencies("school"));
    return c.does(c.decides("decide", option, Map.of()));
  }

  private static CaseDriver approved(CaseDriver c) {
    return c.by("chair").does(c.answers("approve", "agreed", Map.of()));
  }

  private static String nameAfter(String concept, String called, String phase, String option) {
    return ReviewName.of(approved(decided(concept, called, phase, option)).review());
  }

  private static String nameFor(String person, CaseDriver c) {
    return ReviewName.of(
        AccessEngine.visibleTo(c.caseFile(), c.assessment(), new PersonId(person))
            .assessment()
            .reviews()
            .get(0));
  }

  @Test
  void from_when_the_decision_is_endorsed_and_after_the_review_ends() {
    CaseDriver c = decided("rapid review", CALLED, "", "full");
    assertThat(ReviewName.of(c.review())).isEqualTo(TYPE);

    assertThat(ReviewName.of(approved(c).review())).isEqualTo(NAME);

    c.by("teacher")
        .does(
            new ProgressEvent.StepDone(
                CaseDriver.REVIEW, "facts", Optional.of("school"), Optional.empty(), Map.of()));
    c.by("doctor").does(c.done("analysis")).by("manager").does(c.done("write"));
    assertThat(c.review().isFinished()).isTrue();
    assertThat(new CaseSummariser(c.caseFile(), c.assessment()).summarise("case").reviews())
        .extracting(ReviewSummary::name)
        .containsExactly(NAME);
  }

  @Test
  void a_label_is_the_name_only_for_a_full_review_of_a_type_with_phases_that_is_not_statutory() {
    assertThat(nameAfter("rapid review", "", PHASE, "full")).isEqualTo("Full review");
    assertThat(nameAfter("rapid review", CALLED, PHASE, "full")).isEqualTo(NAME);
    assertThat(nameAfter("rapid review", "", PHASE, "none")).isEqualTo(TYPE);
    assertThat(nameAfter("rapid review", "", "", "full")).isEqualTo(TYPE);
    assertThat(nameAfter("adult review", "", PHASE, "full")).isEqualTo(TYPE);
  }

  @Test
  void an_agency_gets_it_only_with_work_that_follows_the_outcome() {
    CaseDriver c = approved(decided("rapid review", CALLED, "", "full"));

    assertThat(nameFor("doctor", c)).isEqualTo(NAME);
    assertThat(ReviewName.forWorkIn(c.review(), "analysis")).isEqualTo(NAME);
    assertThat(nameFor("teacher", c)).isEqualTo(TYPE);
    assertThat(ReviewName.forWorkIn(c.review(), "facts")).isEqualTo(TYPE);
  }
}
