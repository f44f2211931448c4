package org.candour.config.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.config.BundledFrameworks;
import org.candour.config.PolicyFixtures;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.body.Actor;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.dryrun.AssessmentDiffer;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.engine.dryrun.CaseTrialResult;
import org.candour.engine.dryrun.VersionTrial;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes the cases produced by the bundled frameworks' examples, dry-runs a migration, and compares
 * the forecast with a real migration.
 */
@Tag("long")
@DisplayName("The forecast of a dry run on open cases")
class DryRunForecastTest {
  /** The sampling interval; 1 tests every case. */
  private static final int EVERY = Integer.getInteger("candour.every", 5);

  private static final Pattern DAYS = Pattern.compile("within: (\\d+) ((working )?days)");

  static List<PartnershipId> shipped() {
    return BundledFrameworks.partnerships();
  }

  /** A case in the state that an example leaves it in. */
  private record ExampleCase(CaseFile caseFile, Instant now, PersonId team) {}

  private static List<ExampleCase> runExamples(Framework framework, ExampleSuite examples) {
    ExampleRunner runner = examples.runner(framework, BankHolidays.of(framework.bankHolidays()));
    List<ExampleCase> all = new ArrayList<>();
    List<Example> candidates = examples.all();
    for (int i = 0; i < candidates.size(); i += EVERY) {
      Example example = candidates.get(i);
      try {
        Example whole = examples.withInheritedActions(example, new LinkedHashSet<>());
        ExampleRun run = runner.afterSetup(whole);
        new ExampleActionRunner(run, whole).perform(whole.when());
        if (run.isCaseOpened()) {
          all.add(
              new ExampleCase(run.caseFile(), run.now(), new PersonId(run.businessUnitMember())));
        }
      } catch (InvalidExampleException cannot) {
        // this example does not involve a case
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void is_what_happens_when_a_case_is_migrated_to_the_next_version(PartnershipId partnership) {
    if (BundledFrameworks.newestVersion(partnership) > 1) {
      Framework first = BundledFrameworks.framework(partnership, 1);
      Framework second = BundledFrameworks.framework(partnership, 2);
      compared(first, second, runExamples(first, BundledExamples.suiteOf(partnership, 1)));
    }
  }

  @Test
  void is_what_happens_when_every_limit_is_a_day_longer() {
    Set<CaseDifference.Kind> kinds = new TreeSet<>();
    for (PartnershipId partnership : shipped()) {
      Framework framework = BundledFrameworks.framework(partnership);
      String text = new String(BundledFrameworks.text(partnership), StandardCharsets.UTF_8);
      String longer =
          DAYS.matcher(text)
              .replaceAll(
                  found ->
                      "within: " + (Integer.parseInt(found.group(1)) + 1) + " " + found.group(2));
      Framework draft = PolicyFixtures.read(longer).framework().orElseThrow();
      kinds.addAll(
          compared(
              framework, draft, runExamples(framework, BundledExamples.of(partnership).suite())));
    }
    assertTrue(kinds.remove(CaseDifference.Kind.LATER));
    kinds.remove(CaseDifference.Kind.SOONER); // deadlines counted back from another date
    kinds.remove(CaseDifference.Kind.TIME_LIMIT); // limits that have yet to start
    assertEquals(Set.of(), kinds);
  }

  private static Set<CaseDifference.Kind> compared(
      Framework before, Framework draft, List<ExampleCase> played) {
    assertTrue(played.size() > 20 / EVERY, "only " + played.size());
    Set<CaseDifference.Kind> kinds = new TreeSet<>();
    VersionTrial tried = VersionTrial.draft(new FrameworkHistory(List.of(before)), draft);
    int moved = 0;
    for (ExampleCase exampleCase : played) {
      CaseTrialResult forecast = tried.runOn(exampleCase.caseFile(), exampleCase.now());
      if (forecast.there()) {
        continue; // the case has no outstanding work
      }
      assertEquals(forecast, migrate(before, draft, exampleCase));
      moved += forecast.against().isEmpty() ? 1 : 0;
      forecast.differences().forEach(caseDifference -> kinds.add(caseDifference.kind()));
    }
    assertTrue(moved > played.size() / 3, moved + " of " + played.size());
    return kinds;
  }

  /** Publishes the draft, effective from this day, and migrates the case as the business unit. */
  private static CaseTrialResult migrate(
      Framework before, Framework draft, ExampleCase exampleCase) {
    int number = before.version() + 1;
    Framework published = draft.withVersion(number, LondonTime.dayOf(exampleCase.now()));
    CaseFile caseFile = exampleCase.caseFile();
    CaseFile today =
        new CaseFile(
            caseFile.subject(),
            caseFile.journal(),
            new FrameworkHistory(
                List.of(
                    before.withVersion(before.version(), published.inForceFrom().minusYears(9)),
                    published)),
            caseFile.calendar(),
            caseFile.appointments());
    Assessment stood = Engine.assess(today, exampleCase.now(), exampleCase.now());
    Set<String> open =
        stood.reviews().stream()
            .filter(review -> review.steps().stream().anyMatch(step -> !step.isDone()))
            .map(review -> review.review())
            .collect(Collectors.toSet());
    Ruling ruling =
        Engine.validate(
            today,
            new Proposal(
                List.of(new CaseMigrated(number, open, true)),
                new AtInstant(exampleCase.now()),
                exampleCase.now(),
                new Actor(exampleCase.team(), "business unit"),
                EntryBasis.ACT,
                Optional.empty()));
    if (ruling instanceof Ruling.Refused refused) {
      return new CaseTrialResult(false, refused.reasons().stream().distinct().toList(), List.of());
    }
    CaseFile moved = today.plus(((Ruling.Admitted) ruling).entries().get(0));
    return new CaseTrialResult(
        false,
        List.<Reason>of(),
        new AssessmentDiffer(
                stood,
                Engine.assess(moved, exampleCase.now(), exampleCase.now()),
                moved.frameworks(),
                moved.frameworks().version(moved.frameworks().newest()).orElseThrow())
            .all());
  }
}
