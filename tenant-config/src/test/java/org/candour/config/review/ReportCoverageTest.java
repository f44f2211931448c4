package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.review.Drafts.compare;
import static org.candour.config.review.Drafts.editable;
import static org.candour.config.review.Drafts.parsed;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.config.TemplateCatalogue;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.ReviewCopy;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReportCoverage;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which annual report counts a type of review that a partnership has added. */
class ReportCoverageTest {
  private static final String OWN =
      """
        own-review:
          name: Rough sleeper review
          concept: %s
          rule: LOCAL-10
          says: The Board reviews the death of anyone who was sleeping rough.
          cites: Suggested practice
          level: refuse
          referral: { rule: LOCAL-10, facts: [person-name, born] }
          steps:
            decision:
              decision: Decide whether to hold a review
              who: business-manager
              rule: LOCAL-10
              options:
                stop: { name: No further review, counts as: no-further-action }
                other: Other action
              if they disagree: not set
      """;
  private static final String HANDOVER =
      """
            handover: { duty: Review opened, who: business-manager, rule: LOCAL-10, after: [{ decision: other }], done by opening: adult-review }
      """;
  private static final String BOTH = "children-and-adults";
  private static final String ADULTS_REPORT = "adults-annual-report";
  private static final String CHILDRENS_REPORT = "partners-yearly-report";

  private static String template(String id) {
    return TemplateCatalogue.firstVersionText(
        id,
        new TemplateParameters(
            new PartnershipId("elgarshire"),
            "Elgarshire",
            "england-and-wales",
            LocalDate.of(2026, 1, 1)));
  }

  private static String withOwn(String template, String concept, String steps) {
    return template(template)
        .replace("\nreviews:\n", "\nreviews:\n" + OWN.formatted(concept) + steps);
  }

  private static Set<String> counted(String policy, String report) {
    Map<String, ReviewType> types = parsed(policy).framework().orElseThrow().reviews();
    return PeriodReportTemplate.of(types.get(report)).orElseThrow().sections().stream()
        .map(new ReportCoverage(types)::widened)
        .flatMap(section -> section.counts().stream())
        .collect(Collectors.toSet());
  }

  private static List<FrameworkError> gaps(String policy) {
    return parsed(policy).warnings().stream()
        .filter(warning -> warning.kind() == FrameworkError.Kind.NOT_REPORTED)
        .toList();
  }

  @Test
  void aTypeIsCountedWithTheOnlyOneListed() {
    String policy = withOwn("adults", "rapid review", "");

    assertThat(counted(policy, ADULTS_REPORT)).containsOnly("adult-review", "own-review");
    assertThat(gaps(policy)).isEmpty();
  }

  @Test
  void aTypeIsCountedWithTheOneThatItLeadsInto() {
    String policy = withOwn(BOTH, "rapid review", HANDOVER);

    assertThat(counted(policy, ADULTS_REPORT)).containsOnly("adult-review", "own-review");
    assertThat(counted(policy, CHILDRENS_REPORT)).containsOnly("rapid-review");
    assertThat(gaps(policy)).isEmpty();
  }

  @Test
  void aTypeThatCouldBeInEitherReportIsAGap() {
    String policy = withOwn(BOTH, "rapid review", "");

    assertThat(counted(policy, CHILDRENS_REPORT)).containsOnly("rapid-review");
    assertThat(gaps(policy)).hasSize(1);
  }

  @Test
  void theChildrensReportCountsNoAdultsDeathNoticesOrEscalations() {
    for (String concept : List.of("adult review", "notice of a death", "escalation")) {
      assertThat(counted(withOwn("children", concept, ""), CHILDRENS_REPORT))
          .containsOnly("rapid-review");
    }
  }

  @Test
  @Tag("long")
  void theBuilderListsANewTypeAndOnlyShorteningTheListWeakensARule() {
    String before = template("adults");
    String after =
        ReviewCopy.blank(editable(before), "Near miss", "learning review", LocalDate.of(2026, 6, 1))
            .text();

    assertThat(counted(after, ADULTS_REPORT)).containsOnly("adult-review", "near-miss");
    assertThat(compare(before, after).departures()).isEmpty();
    assertThat(compare(after, before).departures()).isNotEmpty();
  }

  @Test
  void aCopyIsListedOnlyBesideItsOriginal() {
    String policy = ReviewCopy.of(editable(template(BOTH)), "adult-review", "Second look").text();

    assertThat(counted(policy, ADULTS_REPORT)).containsOnly("adult-review", "second-look");
    assertThat(counted(policy, CHILDRENS_REPORT)).containsOnly("rapid-review");
  }
}
