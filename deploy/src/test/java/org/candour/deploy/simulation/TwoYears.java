package org.candour.deploy.simulation;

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
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;

/** Two reporting years in one partnership, with the figures checked as they pass. */
final class TwoYears {
  private static final int MONTHS = 24;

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
    on(month(8), this::eraseEnded);
    on(month(22), this::eraseEnded);
    for (int month : List.of(5, 11, 18)) {
      on(month(month).plusDays(20), checks::check);
    }
    while (!calendar.isEmpty()) {
      Map.Entry<LocalDate, List<Runnable>> next = calendar.pollFirstEntry();
      simulation.playUntil(next.getKey());
      next.getValue().forEach(Runnable::run);
    }
    simulation.playUntil(month(MONTHS));
  }

  /**
   * Every type is referred in turn. Full reviews begin early in each year, and just before its end.
   */
  private void planReferrals() {
    List<ReviewType> types = world.reviewTypes();
    for (int turn = 0; turn < MONTHS / 3; turn++) {
      ReviewType type = types.get(turn % types.size());
      Plot.Depth depth = turn % 3 == 2 ? Plot.Depth.ANY : Plot.Depth.SHALLOW;
      on(
          month(turn * 3).plusDays(world.dice().between(0, 85)),
          () -> simulation.refer(type, depth));
    }
    List<ReviewType> full = world.dice().shuffled(imports.types());
    List<LocalDate> days = List.of(month(1), month(12).minusDays(8), month(21));
    for (int turn = 0; turn < days.size(); turn++) {
      ReviewType type = full.get(turn % full.size());
      on(days.get(turn), () -> simulation.refer(type, Plot.Depth.DEEP));
    }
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
          imports.loosePlan(Optional.of(world.dice().pick(world.tally().cases())));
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
                new Amendments(world, duplicate).setAside();
              });
          on(month(23), new Amendments(world, duplicate)::restore);
        });
    on(
        month(12),
        () -> {
          String enteredLate = simulation.refer(imports.types().get(0), Plot.Depth.SHALLOW);
          on(month(15), () -> new Amendments(world, enteredLate).redateReferral(yearEnd));
        });
    on(
        month(14),
        () -> {
          String misdated = imports.review(month(12), false);
          checks.sendReports(yearEnd);
          on(month(15), () -> imports.backdate(misdated, 10));
        });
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
        new Amendments(world, reference).erase();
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
