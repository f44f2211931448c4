package org.candour.application.policy.casemigration;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CaseMigrationCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.policy.casemigration.CaseMigrationRepository.MigrationCaseRow;
import org.candour.application.policy.casemigration.CaseMigrationRepository.MigrationRow;
import org.candour.application.policy.casemigration.CaseMigrationRepository.State;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.casemigration.CaseMigration;
import org.candour.engine.dryrun.VersionTrial;

/**
 * Migrates open cases to the policy version in force, after a dry run.
 *
 * <p>Each case gets its own journal entry, committed together with its progress row, so it is
 * migrated exactly once even if the service stops.
 */
public record CaseMigrationService(
    CommandRunner runner, QueryRunner queries, BackgroundWorkTrigger trigger) {
  private static final int MAX_LISTED = 1_000;

  /**
   * Starts a migration.
   *
   * @param command the cases by reference; none means all eligible cases
   */
  public Outcome<CaseMigrationView> begin(
      TenantUser user, CaseMigrationCommand.MigrateCases command, CommandOptions options) {
    Outcome<CaseMigrationView> outcome =
        runner.write(
            user,
            command,
            options,
            Optional.empty(),
            context -> start(context, command),
            where -> view(user, command.version()));
    if (outcome instanceof Outcome.Done<?>) {
      trigger.trigger(user.partnership());
    }
    return outcome;
  }

  private static CommandRunner.Written<CaseMigrationView> start(
      CommandContext context, CaseMigrationCommand.MigrateCases command) {
    RequestContext request = context.request();
    validate(request, command.version());
    Map<String, String> chosen = chosen(request, command);
    MigrationRow move =
        new MigrationRow(
            Ids.next(request.now()), command.version(), request.person(), request.now());
    migrations(request)
        .begin(request.partnership(), move, chosen.keySet().stream().sorted().toList());
    return new CommandRunner.Written<>(view(request, move), move.id());
  }

  private static void validate(RequestContext request, int version) {
    if (!request.caller().canEditPolicy()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can move a case to another policy version.")
              .withRemedy("Ask the business unit."));
    }
    if (request.data().history().version(version).isEmpty()) {
      throw RollbackException.notFound("framework");
    }
    if (request.framework().version() != version) {
      throw RollbackException.refused(
          Reason.integrity("version", "Version " + version + " is not in force today.")
              .withRemedy("Move the cases on or after the date it takes effect."));
    }
    if (migrations(request).oldestPending(request.partnership()).isPresent()) {
      throw RollbackException.refused(
          Reason.integrity("version", "Other cases are being moved.")
              .withRemedy("Wait for that move to finish, or stop it."));
    }
  }

  /** Returns the requested cases, by id, from those that the dry run found eligible. */
  private static Map<String, String> chosen(
      RequestContext request, CaseMigrationCommand.MigrateCases command) {
    TrialFindings found = findings(request, command.version());
    Predicate<String> opens = AccessibleCaseFilter.of(request);
    Map<String, String> eligible =
        found.movable().entrySet().stream()
            .filter(entry -> opens.test(entry.getKey()))
            .filter(
                entry -> command.cases().isEmpty() || command.cases().contains(entry.getValue()))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    if (!eligible.values().containsAll(command.cases())) {
      // do not say which: that would reveal whether an inaccessible case exists
      throw RollbackException.refused(
          Reason.input("cases", "Some of these cases cannot move to this version.")
              .withRemedy("Select cases from the test results, or run the test again."));
    }
    if (eligible.isEmpty()) {
      throw RollbackException.refused(
          Reason.integrity("cases", "No cases can move to this version at the moment."));
    }
    return eligible;
  }

  /**
   * Checks the text hash, because a dry run before publication may have used a different text with
   * the same version number.
   */
  private static boolean matchesPublishedText(RequestContext request, int version, TrialRow trial) {
    return request.tx().partnerships().frameworks(request.partnership()).stream()
        .anyMatch(
            storedFramework ->
                storedFramework.version() == version
                    && storedFramework.sha256().equals(trial.textHash()));
  }

  /**
   * Returns the status of the latest migration to a version. Available to the business unit and the
   * scrutineer.
   */
  public Optional<CaseMigrationView> view(TenantUser user, int version) {
    return queries.find(user, request -> newest(request, version));
  }

  private static Optional<CaseMigrationView> newest(RequestContext request, int version) {
    if (!request.caller().canReadDrafts()) {
      return Optional.empty();
    }
    return migrations(request)
        .newest(request.partnership(), version)
        .map(move -> view(request, move));
  }

  private static CaseMigrationView view(RequestContext request, MigrationRow move) {
    PartnershipId partnership = request.partnership();
    Map<State, Long> counts = migrations(request).count(partnership, move.id());
    Predicate<String> opens = AccessibleCaseFilter.of(request);
    return new CaseMigrationView(
        move.framework(),
        request.data().nameOf(move.person()),
        move.startedAt(),
        counts.getOrDefault(State.WAITING, 0L),
        counts.getOrDefault(State.MOVED, 0L),
        counts.getOrDefault(State.STOPPED, 0L),
        counts.getOrDefault(State.REFUSED, 0L),
        migrations(request).cases(partnership, move.id(), State.REFUSED, MAX_LISTED).stream()
            .filter(row -> opens.test(row.caseId()))
            .map(row -> new CaseMigrationView.Stays(row.reference(), row.why()))
            .toList());
  }

  /**
   * Stops a migration, leaving the pending cases on their version. Returns false if none are
   * pending.
   */
  public boolean stop(TenantUser user, int version) {
    return queries
        .read(user, request -> request.caller().canEditPolicy() && stopNewest(request, version))
        .orElse(false);
  }

  private static boolean stopNewest(RequestContext request, int version) {
    Optional<MigrationRow> move = migrations(request).newest(request.partnership(), version);
    return move.isPresent() && migrations(request).stop(request.partnership(), move.get().id()) > 0;
  }

  /**
   * Migrates the next batch of pending cases in a partnership. Returns false if none are pending.
   */
  public boolean migrateNextBatch(PartnershipId partnership, int maximum) {
    record Waiting(
        MigrationRow move, List<MigrationCaseRow> cases, Optional<TrialFindings> shown) {}
    Optional<Waiting> waiting =
        queries.inTransactionWithRetry(
            tx ->
                tx.repository(CaseMigrationRepository.class)
                    .oldestPending(partnership)
                    .map(
                        move ->
                            new Waiting(
                                move,
                                tx.repository(CaseMigrationRepository.class)
                                    .cases(partnership, move.id(), State.WAITING, maximum),
                                tx.repository(DryRunRepository.class)
                                    .find(partnership, DryRunService.version(move.framework()))
                                    .filter(trial -> trial.state() == TrialRow.State.DONE)
                                    .map(trial -> TrialFindings.read(trial.found())))));
    waiting.ifPresent(
        batch ->
            batch.cases().forEach(row -> migrate(partnership, batch.move(), row, batch.shown())));
    return waiting.isPresent();
  }

  /** Migrates one case as the user who started the migration, with their current permissions. */
  private void migrate(
      PartnershipId partnership,
      MigrationRow move,
      MigrationCaseRow row,
      Optional<TrialFindings> shown) {
    Outcome<String> outcome =
        runner.write(
            new TenantUser(partnership, move.person()),
            new CaseMigrationCommand.MigrateCases(move.framework(), List.of(row.reference())),
            CommandOptions.now(),
            Optional.of(row.reference()),
            context -> recordMigration(context, move, row, shown),
            Optional::of);
    String why = failureReason(outcome);
    if (!why.isEmpty()) {
      queries.inTransactionWithRetry(
          tx ->
              tx.repository(CaseMigrationRepository.class)
                  .recordResult(partnership, move.id(), row.caseId(), State.REFUSED, why));
    }
  }

  private static CommandRunner.Written<String> recordMigration(
      CommandContext context,
      MigrationRow move,
      MigrationCaseRow row,
      Optional<TrialFindings> shown) {
    if (!context
        .repository(CaseMigrationRepository.class)
        .recordResult(context.partnership(), move.id(), row.caseId(), State.MOVED, "")) {
      throw RollbackException.notFound("move");
    }
    Framework to =
        context
            .data()
            .history()
            .version(move.framework())
            .orElseThrow(() -> RollbackException.notFound("framework"));
    CaseCommandHandler handler = new CaseCommandHandler(context);
    RequestContext.OpenedCase opened = context.openCase(row.reference());
    if (shown.isPresent()
        && !new VersionTrial(context.data().history(), to)
            .runOn(opened.caseFile(), context.now()).differences().stream()
                .allMatch(actual -> shown.get().foresaw(row.caseId(), actual))) {
      throw RollbackException.refused(
          Reason.integrity(
                  "version",
                  "The move would now change this case in a way that the check did not show.")
              .withRemedy("Check the live cases again."));
    }
    handler.append(opened, new CaseMigration(opened.caseFile(), opened.assessment(), to).entry());
    return new CommandRunner.Written<>(row.reference(), row.reference());
  }

  /** Returns why a case was not migrated. Empty if it was, or if it was processed concurrently. */
  private static String failureReason(Outcome<String> outcome) {
    if (outcome instanceof Outcome.Refused<String> refused) {
      return refused.reasons().stream()
          .flatMap(reason -> Stream.concat(Stream.of(reason.message()), reason.remedy().stream()))
          .collect(Collectors.joining(" "));
    }
    if (outcome instanceof Outcome.NotFound<String> missing) {
      return switch (missing.description()) {
        case "case" -> "The person who started the move cannot see this case.";
        case "partnership" ->
            "The person who started the move no longer has a role in the partnership.";
        case "framework" -> "That version is no longer available.";
        default -> "";
      };
    }
    return "";
  }

  /** Returns what the version's finished dry run found, without the cases that have moved since. */
  private static TrialFindings findings(RequestContext request, int version) {
    Optional<TrialRow> finished =
        request
            .repository(DryRunRepository.class)
            .find(request.partnership(), DryRunService.version(version))
            .filter(trial -> trial.state() == TrialRow.State.DONE)
            .filter(trial -> matchesPublishedText(request, version, trial));
    if (finished.isEmpty()) {
      throw RollbackException.refused(
          Reason.integrity(
                  "version",
                  "The effect of version " + version + " on live cases has not been checked.")
              .withRemedy("Test it on the live cases first."));
    }
    return TrialFindings.read(finished.get().found())
        .without(migrations(request).moved(request.partnership(), version));
  }

  private static CaseMigrationRepository migrations(RequestContext request) {
    return request.repository(CaseMigrationRepository.class);
  }
}
