package org.candour.casework.moves;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Ids;
import org.candour.casework.store.moves.Moves.MoveRow;
import org.candour.casework.store.moves.Moves.MovedRow;
import org.candour.casework.store.moves.Moves.State;
import org.candour.casework.store.moves.Trials.TrialRow;
import org.candour.engine.Engine;
import org.candour.framework.Framework;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;

/**
 * Migrates open cases to the policy version in force, after a dry run.
 *
 * <p>Each case gets its own journal entry, committed together with its progress row, so it is
 * migrated exactly once even if the service stops.
 */
public record MoveService(CommandRunner runner, QueryRunner queries, Errands errands) {
  private static final int SHOWN = 1_000;

  /**
   * Starts a migration.
   *
   * @param command the cases by reference; none means all eligible cases
   */
  public Outcome<MoveView> begin(Who who, Command.MoveCases command, Terms terms) {
    Outcome<MoveView> outcome =
        runner.write(
            who,
            command,
            terms,
            Optional.empty(),
            change -> begun(change, command),
            where ->
                view(who, command.version())
                    .<Outcome<MoveView>>map(Outcome.Done::new)
                    .orElseGet(() -> new Outcome.NotFound<>("move")));
    if (outcome instanceof Outcome.Done<?>) {
      errands.begin(who.partnership());
    }
    return outcome;
  }

  private static CommandRunner.Written<MoveView> begun(Change change, Command.MoveCases command) {
    Request request = change.request();
    against(request, command.version());
    Map<String, String> chosen = chosen(request, command);
    MoveRow move =
        new MoveRow(Ids.next(request.now()), command.version(), request.person(), request.now());
    request
        .tx()
        .moves()
        .begin(request.partnership(), move, chosen.keySet().stream().sorted().toList());
    return new CommandRunner.Written<>(view(request, move), move.id());
  }

  private static void against(Request request, int version) {
    if (!request.caller().runs()) {
      throw refused(
          Reason.authority("The business unit says by which version of the policy a case goes.")
              .toMend("Ask the business unit."));
    }
    if (request.data().history().version(version).isEmpty()) {
      throw new Undone(new Outcome.NotFound<>("framework"));
    }
    if (request.caller().framework().version() != version) {
      throw refused(
          Reason.integrity("version", "Version " + version + " is not in force today.")
              .toMend("Cases go by the version in force: move them on the day it takes effect."));
    }
    if (request.tx().moves().waiting(request.partnership()).isPresent()) {
      throw refused(
          Reason.integrity("version", "Other cases are being moved just now.")
              .toMend("Wait until that has ended, or stop it."));
    }
  }

  /** Returns the requested cases, by id, from those that the dry run found eligible. */
  private static Map<String, String> chosen(Request request, Command.MoveCases command) {
    Found found =
        request
            .tx()
            .trials()
            .find(request.partnership(), TrialService.version(command.version()))
            .filter(trial -> trial.state() == TrialRow.State.DONE)
            .filter(trial -> isOf(request, command.version(), trial))
            .map(
                trial ->
                    Found.read(trial.found())
                        .without(
                            request.tx().moves().moved(request.partnership(), command.version())))
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity(
                                "version",
                                "Nobody has looked at what version "
                                    + command.version()
                                    + " changes for the running cases.")
                            .toMend("Try it on the running cases first.")));
    Predicate<String> opens = OpeningCases.of(request);
    Map<String, String> able =
        found.movable().entrySet().stream()
            .filter(its -> opens.test(its.getKey()))
            .filter(its -> command.cases().isEmpty() || command.cases().contains(its.getValue()))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    if (!able.values().containsAll(command.cases())) {
      // do not say which: that would reveal whether an inaccessible case exists
      throw refused(
          Reason.input("cases", "Not all of these are cases that can go by this version.")
              .toMend("Choose from the cases that the trial shows, or try the version again."));
    }
    if (able.isEmpty()) {
      throw refused(Reason.integrity("cases", "No case can go by this version now."));
    }
    return able;
  }

  /**
   * Checks the text hash, because a dry run before publication may have used a different text with
   * the same version number.
   */
  private static boolean isOf(Request request, int version, TrialRow trial) {
    return request.tx().partnerships().frameworks(request.partnership()).stream()
        .anyMatch(its -> its.version() == version && its.sha256().equals(trial.textHash()));
  }

  private static Undone refused(Reason why) {
    return new Undone(new Outcome.Refused<>(List.of(why)));
  }

  /**
   * Returns the status of the latest migration to a version. Available to the business unit and the
   * scrutineer.
   */
  public Optional<MoveView> view(Who who, int version) {
    return queries
        .read(
            who,
            request ->
                Optional.of(request)
                    .filter(its -> its.caller().runs() || its.caller().scrutinises())
                    .flatMap(its -> its.tx().moves().newest(its.partnership(), version))
                    .map(move -> view(request, move)))
        .flatMap(its -> its);
  }

  private static MoveView view(Request request, MoveRow move) {
    PartnershipId p = request.partnership();
    Map<State, Long> counts = request.tx().moves().count(p, move.id());
    Predicate<String> opens = OpeningCases.of(request);
    return new MoveView(
        move.framework(),
        request.data().names().getOrDefault(move.person().value(), move.person().value()),
        move.startedAt(),
        counts.getOrDefault(State.WAITING, 0L),
        counts.getOrDefault(State.MOVED, 0L),
        counts.getOrDefault(State.STOPPED, 0L),
        counts.getOrDefault(State.REFUSED, 0L),
        request.tx().moves().cases(p, move.id(), State.REFUSED, SHOWN).stream()
            .filter(its -> opens.test(its.caseId()))
            .map(its -> new MoveView.Stays(its.reference(), its.why()))
            .toList());
  }

  /**
   * Stops a migration, leaving the pending cases on their version. Returns false if none are
   * pending.
   */
  public boolean stop(Who who, int version) {
    return queries
        .read(
            who,
            request ->
                request.caller().runs()
                    && request
                        .tx()
                        .moves()
                        .newest(who.partnership(), version)
                        .map(move -> request.tx().moves().stop(who.partnership(), move.id()) > 0)
                        .orElse(false))
        .orElse(false);
  }

  /**
   * Migrates the next batch of pending cases in a partnership. Returns false if none are pending.
   */
  public boolean next(PartnershipId p, int most) {
    record Waiting(MoveRow move, List<MovedRow> cases) {}
    Optional<Waiting> waiting =
        queries
            .store()
            .untilDone(
                tx ->
                    tx.moves()
                        .waiting(p)
                        .map(
                            move ->
                                new Waiting(
                                    move, tx.moves().cases(p, move.id(), State.WAITING, most))));
    waiting.ifPresent(its -> its.cases().forEach(one -> move(p, its.move(), one)));
    return waiting.isPresent();
  }

  /** Migrates one case as the user who started the migration, with their current permissions. */
  private void move(PartnershipId p, MoveRow move, MovedRow one) {
    Outcome<String> outcome =
        runner.write(
            new Who(p, move.person()),
            new Command.MoveCases(move.framework(), List.of(one.reference())),
            Terms.now(),
            Optional.of(one.reference()),
            change -> moved(change, move, one),
            Outcome.Done::new);
    String why = why(outcome);
    if (!why.isEmpty()) {
      queries
          .store()
          .untilDone(tx -> tx.moves().settle(p, move.id(), one.caseId(), State.REFUSED, why));
    }
  }

  private static CommandRunner.Written<String> moved(Change change, MoveRow move, MovedRow one) {
    if (!change
        .tx()
        .moves()
        .settle(change.partnership(), move.id(), one.caseId(), State.MOVED, "")) {
      throw new Undone(new Outcome.NotFound<>("move"));
    }
    Framework to =
        change
            .data()
            .history()
            .version(move.framework())
            .orElseThrow(() -> new Undone(new Outcome.NotFound<>("framework")));
    CaseEntries entries = new CaseEntries(change);
    Request.Opened opened = entries.find(one.reference());
    entries.append(
        opened.row(),
        opened.journal(),
        List.of(Engine.going(opened.caseFile(), opened.assessment(), to)));
    return new CommandRunner.Written<>(one.reference(), one.reference());
  }

  /** Returns why a case was not migrated. Empty if it was, or if it was processed concurrently. */
  private static String why(Outcome<String> outcome) {
    if (outcome instanceof Outcome.Refused<String> refused) {
      return refused.reasons().stream()
          .flatMap(reason -> Stream.concat(Stream.of(reason.says()), reason.remedy().stream()))
          .collect(Collectors.joining(" "));
    }
    if (outcome instanceof Outcome.NotFound<String> missing) {
      return switch (missing.what()) {
        case "case" -> "It does not open for whoever wanted to move it.";
        case "partnership" -> "Whoever wanted to move it holds nothing here any more.";
        case "framework" -> "That version is not there any more.";
        default -> "";
      };
    }
    return "";
  }
}
