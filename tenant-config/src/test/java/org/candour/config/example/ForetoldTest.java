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
import org.candour.body.Actor;
import org.candour.config.Catalogue;
import org.candour.config.FrameworkReader;
import org.candour.config.calendar.BankHolidays;
import org.candour.engine.Engine;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.engine.trial.CaseTried;
import org.candour.engine.trial.Difference;
import org.candour.engine.trial.Differences;
import org.candour.engine.trial.TriedVersion;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Basis;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.candour.time.Civil;
import org.candour.time.WorkingCalendar;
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
class ForetoldTest {
  /** The sampling interval; 1 tests every case. */
  private static final int EVERY = Integer.getInteger("candour.every", 5);

  private static final Pattern DAYS = Pattern.compile("within: (\\d+) ((working )?days)");

  static List<PartnershipId> shipped() {
    return Catalogue.partnerships();
  }

  /** A case in the state that an example leaves it in. */
  private record Played(CaseFile caseFile, Instant now, PersonId team) {}

  private static List<Played> played(Framework framework, Examples examples) {
    WorkingCalendar calendar = BankHolidays.of(framework.bankHolidays());
    List<Played> all = new ArrayList<>();
    for (Example example : examples.all()) {
      try {
        Example whole = examples.whole(example, new LinkedHashSet<>());
        ExampleRun run = new ExampleRun(framework, calendar, whole);
        ExampleActs playing = new ExampleActs(run, whole);
        whole.given().forEach(playing::play);
        playing.play(whole.when());
        if (run.opened()) {
          all.add(new Played(run.caseFile(), run.now(), new PersonId(run.team())));
        }
      } catch (Cannot cannot) {
        // this example does not involve a case
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void is_what_happens_when_a_case_goes_by_the_next_version(PartnershipId partnership) {
    if (Catalogue.newest(partnership) > 1) {
      Framework first = Catalogue.framework(partnership, 1);
      Framework second = Catalogue.framework(partnership, 2);
      compared(first, second, played(first, Catalogue.examples(partnership, 1)));
    }
  }

  @Test
  void is_what_happens_when_every_limit_is_a_day_longer() {
    Set<Difference.Kind> kinds = new TreeSet<>();
    for (PartnershipId partnership : shipped()) {
      Framework framework = Catalogue.framework(partnership);
      String text = new String(Catalogue.text(partnership), StandardCharsets.UTF_8);
      String longer =
          DAYS.matcher(text)
              .replaceAll(
                  found ->
                      "within: " + (Integer.parseInt(found.group(1)) + 1) + " " + found.group(2));
      Framework draft =
          new FrameworkReader()
              .read(longer.getBytes(StandardCharsets.UTF_8))
              .framework()
              .orElseThrow();
      kinds.addAll(compared(framework, draft, played(framework, Catalogue.examples(partnership))));
    }
    assertTrue(kinds.remove(Difference.Kind.LATER));
    kinds.remove(Difference.Kind.SOONER); // deadlines counted back from another date
    assertEquals(Set.of(), kinds);
  }

  private static Set<Difference.Kind> compared(
      Framework before, Framework draft, List<Played> played) {
    assertTrue(played.size() > 20, "only " + played.size());
    Set<Difference.Kind> kinds = new TreeSet<>();
    TriedVersion tried = TriedVersion.draft(new History(List.of(before)), draft);
    int moved = 0;
    for (int i = 0; i < played.size(); i += EVERY) {
      Played one = played.get(i);
      CaseTried foretold = tried.on(one.caseFile(), one.now());
      if (foretold.there()) {
        continue; // the case has no outstanding work
      }
      assertEquals(foretold, really(before, draft, one));
      moved += foretold.against().isEmpty() ? 1 : 0;
      foretold.differences().forEach(its -> kinds.add(its.kind()));
    }
    assertTrue(moved > played.size() / EVERY / 3, moved + " of " + played.size());
    return kinds;
  }

  /** Publishes the draft, effective from this day, and migrates the case as the business unit. */
  private static CaseTried really(Framework before, Framework draft, Played one) {
    int number = before.version() + 1;
    Framework published = draft.as(number, Civil.dayOf(one.now()));
    CaseFile caseFile = one.caseFile();
    CaseFile today =
        new CaseFile(
            caseFile.subject(),
            caseFile.journal(),
            new History(
                List.of(
                    before.as(before.version(), published.inForceFrom().minusYears(9)), published)),
            caseFile.calendar(),
            caseFile.appointments());
    Assessment stood = Engine.assess(today, one.now(), one.now());
    Set<String> open =
        stood.reviews().stream()
            .filter(review -> review.steps().stream().anyMatch(step -> !step.isDone()))
            .map(review -> review.review())
            .collect(Collectors.toSet());
    Ruling ruling =
        Engine.admit(
            today,
            new Proposal(
                List.of(new GoesByVersion(number, open)),
                new At(one.now()),
                one.now(),
                new Actor(one.team(), "business unit"),
                Basis.ACT,
                Optional.empty()));
    if (ruling instanceof Ruling.Refused refused) {
      return new CaseTried(false, refused.reasons().stream().distinct().toList(), List.of());
    }
    CaseFile moved = today.plus(((Ruling.Admitted) ruling).entries().get(0));
    return new CaseTried(
        false,
        List.<Reason>of(),
        new Differences(stood, Engine.assess(moved, one.now(), one.now())).all());
  }
}
