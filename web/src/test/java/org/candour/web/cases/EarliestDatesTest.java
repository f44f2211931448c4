package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.CasePageFixture.policy;
import static org.candour.web.CasePageFixture.templateText;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.OnDate;
import org.candour.engine.Engine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("However late a case is referred,")
class EarliestDatesTest {
  private static final boolean WHOLE = Boolean.getBoolean("candour.test.whole");

  static Stream<Named<Framework>> policies() {

    Stream<Framework> all =
        WHOLE
            ? Stream.concat(
                BundledFrameworks.partnerships().stream().flatMap(EarliestDatesTest::versions),
                Stream.of(policy(templateText("children-and-adults"))))
            : Stream.of(BundledFrameworks.framework(new PartnershipId("dudley")));
    return all.map(policy -> Named.of(policy.name() + " " + policy.version(), policy));
  }

  private static Stream<Framework> versions(PartnershipId partnership) {
    return IntStream.rangeClosed(1, BundledFrameworks.newestVersion(partnership))
        .mapToObj(version -> BundledFrameworks.framework(partnership, version));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void no_step_is_due_before_it_is_allowed(Framework policy) {
    List<CaseFile> cases =
        policy.caseTypes().stream()
            .flatMap(type -> CasePageFixture.of(policy, type).stream())
            .map(fixture -> fixture.advance().caseFile())
            .toList();
    assertThat(cases).isNotEmpty();
    for (CaseFile file : cases) {
      for (int days = 0; days <= 30; days++) {
        Engine.assess(withEarlierFacts(file, days), CasePageFixture.NOW, CasePageFixture.NOW)
            .all()
            .stream()
            .flatMap(review -> review.steps().stream())
            .forEach(EarliestDatesTest::assertAllowedWhenDue);
      }
    }
  }

  private static void assertAllowedWhenDue(StepStatus step) {
    List<Instant> deadlines = step.due().stream().flatMap(due -> due.dueBefore().stream()).toList();
    step.due().stream()
        .flatMap(due -> due.opens().stream())
        .forEach(
            opens ->
                assertThat(deadlines).as(step.step().id()).allMatch(opens.reached()::isBefore));
  }

  private static CaseFile withEarlierFacts(CaseFile file, int days) {
    List<JournalEntry> entries = new ArrayList<>(file.journal());
    entries.replaceAll(
        entry ->
            entry.event() instanceof ReviewEvent.FactsRecorded facts
                ? entry.withEvent(earlier(facts, days))
                : entry);
    return file.withJournal(entries);
  }

  private static ReviewEvent.FactsRecorded earlier(ReviewEvent.FactsRecorded facts, int days) {
    Map<String, Value> moved = new HashMap<>(facts.answers());
    moved.replaceAll(
        (id, value) ->
            value
                .moment()
                .<Value>map(when -> new Value.Moment(new OnDate(when.day().minusDays(days))))
                .orElse(value));
    return new ReviewEvent.FactsRecorded(moved);
  }
}
