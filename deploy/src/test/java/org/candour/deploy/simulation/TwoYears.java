package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.application.common.command.DelayCommand;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;

/**
 * Two reporting years in one partnership, with the figures checked as they pass.
 *
 * <p>It plays the four frameworks and the full template, with imports, corrections, withdrawals,
 * erasures, a delay and a move to a new policy version. It checks {@code Figures} every month, and
 * also tallies themes, money, courses and median days.
 *
 * <p>Three times in the run, it reads Home, Overview, Compare, the reports, papers, spreadsheets
 * and API responses. It reads them as the manager, a scrutineer, a chair, a member, and a colleague
 * with a conflict in every case.
 */
final class TwoYears {
  private static final int MONTHS = 24;
  private static final List<String> PLACES =
      List.of(
          "Home",
          "Actions",
          "Overview",
          "Overview API",
          "Board paper",
          "Public board paper",
          "Review log",
          "Review log spreadsheet",
          "Compare",
          "Compare API",
          "Comparison paper",
          "Comparison spreadsheet",
          "Annual report",
          "Sent report",
          "Medians",
          "by-agency",
          "delayed-reviews",
          "published-reviews",
          "Themes");

  private final World world;
  private final Simulation simulation;
  private final FigureChecks checks;
  private final Imports imports;
  private final LocalDate start;
  private final NavigableMap<LocalDate, List<Runnable>> calendar = new TreeMap<>();
  private final Set<String> erased = new HashSet<>();

  TwoYears(World world, Simulation simulation, FigureChecks checks) {
    this.world = world;
    this.simulation = simulation;
    this.checks = checks;
    this.imports = new Imports(world);
    this.start =
        ReportPeriod.containing(world.clock().today(), Month.APRIL, ReportPeriod.YEAR)
            .last()
            .plusDays(1);
  }

  void play() {
    world.clock().advanceTo(LondonTime.startOf(start));
    checks.check();
    planReferrals();
    planImports();
    planYearEnd();
    List.of(5, 11, 13, 23).forEach(month -> on(month(month), this::recordFindingsAndCosts));
    on(month(8), this::eraseEnded);
    List.of(5, 13, 19).forEach(month -> on(month(month), new BusinessWork(world)::record));
    on(month(11).plusDays(10), this::delayAndMoveOne);
    on(month(23), this::passOneOn);
    on(month(22), this::eraseEnded);
    for (int month = 0; month < MONTHS; month++) {
      on(month(month).plusDays(20), month == 18 ? checks::check : checks::checkCounting);
    }
    while (!calendar.isEmpty()) {
      Map.Entry<LocalDate, List<Runnable>> next = calendar.pollFirstEntry();
      simulation.playUntil(next.getKey());
      next.getValue().forEach(Runnable::run);
    }
    simulation.playUntil(month(MONTHS));
    checks.check();
    assertThat(checks.findings().comparisons().keySet())
        .as("the places in which a figure was found")
        .containsAll(PLACES);
  }

  /** Types take turns. Full reviews begin early, just before 31 March and too late to finish. */
  private void planReferrals() {
    List<ReviewType> types = world.dice().shuffled(world.reviewTypes());
    for (int turn = 0; turn < MONTHS / 6; turn++) {
      ReviewType type = types.get(turn % types.size());
      on(
          month(turn * 6).plusDays(world.dice().between(0, 170)),
          () -> simulation.refer(type, Plot.Depth.SHALLOW));
    }
    types.stream()
        .filter(this::hasAnswersCounted)
        .forEach(type -> on(month(4), () -> simulation.refer(type, Plot.Depth.DEEP)));
    List<ReviewType> full = world.dice().shuffled(imports.types());
    List<LocalDate> days = List.of(month(1), month(12).minusDays(8), month(22));
    for (int turn = 0; turn < days.size(); turn++) {
      ReviewType type = full.get(turn % full.size());
      Plot.Depth depth = turn == 0 ? Plot.Depth.LEARNING : Plot.Depth.DEEP;
      on(days.get(turn), () -> simulation.refer(type, depth));
    }
  }

  private boolean hasAnswersCounted(ReviewType type) {
    return world.framework().matterTypes().stream()
        .flatMap(matter -> PeriodReportTemplate.of(matter).stream())
        .flatMap(report -> report.sections().stream())
        .anyMatch(section -> !section.questions().isEmpty() && section.covers(type.id()));
  }

  private void planImports() {
    on(
        month(2),
        () -> {
          imports.plan(imports.review(start.minusYears(1), true));
          imports.review(start.minusDays(1), true);
          imports.loosePlan(Optional.empty());
          String unfinished = imports.undecided(start.plusDays(20));
          on(month(6), () -> simulation.takeOver(imports.find(unfinished)));
        });
    on(month(7), imports::track);
    on(month(9), imports::postponeOne);
    on(month(10), imports::completeOne);
    on(month(16), imports::completeOne);
    on(
        month(17),
        () -> {
          String mistaken = imports.review(month(3), true);
          imports.plan(mistaken);
          imports.loosePlan(Optional.of(world.tally().cases().get(0)));
          on(month(20), () -> imports.remove(mistaken));
        });
  }

  /** The first year's reports are sent, and then its record changes in three ways. */
  private void planYearEnd() {
    LocalDate yearEnd = month(12).minusDays(1);
    on(
        month(10),
        () -> {
          String duplicate = simulation.refer(imports.types().get(0), Plot.Depth.SHALLOW);
          on(
              month(15),
              () -> {
                simulation.drop(duplicate);
                Event.SET_ASIDE.force(world, duplicate);
              });
          on(
              month(23),
              () -> {
                Event.RESTORED.force(world, duplicate);
                simulation.resume(duplicate);
              });
        });
    on(
        month(12),
        () -> {
          String enteredLate = simulation.refer(imports.types().get(0), Plot.Depth.SHALLOW);
          on(
              month(15),
              () -> new Corrections(Scene.of(world, enteredLate)).redateReferral(yearEnd));
        });
    on(
        month(14),
        () -> {
          String misdated = imports.review(month(12), false);
          checks.sendReports();
          on(month(15), () -> imports.backdate(misdated, 10));
        });
  }

  private void recordFindingsAndCosts() {
    world.tally().cases().stream()
        .filter(
            reference -> world.tally().review(reference).isFull() && !erased.contains(reference))
        .forEach(reference -> new FindingsAndCosts(world, reference).record());
  }

  /** It is held up over the year's end, and then finished under the next version of the policy. */
  private void delayAndMoveOne() {
    String reference = simulation.refer(imports.types().get(0), Plot.Depth.SHALLOW);
    simulation.rest(reference, month(21));
    Scene.of(world, reference)
        .execute(
            new DelayCommand.StartDelay(
                "review-1", DelayKind.INQUEST, world.clock().today(), month(13), Answers.TEXT));
    on(month(21), () -> Event.CASE_MOVED.force(world, reference));
  }

  private void passOneOn() {
    String reference = simulation.refer(imports.types().get(0), Plot.Depth.SHALLOW);
    simulation.drop(reference);
    Event.PASSED_ON.force(world, reference);
  }

  /** A published review cannot be erased. */
  private void eraseEnded() {
    for (String reference : world.tally().cases()) {
      CaseState state = CaseState.read(world, reference);
      if (state.isOver()
          && state
              .file()
              .journal()
              .activeEntries(PublicationEvent.ReleasePublished.class)
              .findAny()
              .isEmpty()
          && erased.add(reference)) {
        simulation.drop(reference);
        Event.CASE_ERASED.force(world, reference);
      }
    }
  }

  private LocalDate month(int number) {
    return start.plusMonths(number);
  }

  private void on(LocalDate day, Runnable event) {
    calendar.computeIfAbsent(day, any -> new ArrayList<>()).add(event);
  }
}
