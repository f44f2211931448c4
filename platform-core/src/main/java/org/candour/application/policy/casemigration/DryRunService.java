package org.candour.application.policy.casemigration;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.policy.PolicyApprovers;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.dryrun.VersionTrial;
import org.candour.proof.ByteString;

/**
 * Dry runs of a policy against open cases, for the business unit, the scrutineer and the approvers
 * of that policy. A dry run executes in the background and changes nothing.
 */
public record DryRunService(QueryRunner queries, BackgroundWorkTrigger trigger) {
  private static final int ALL = Integer.MAX_VALUE;
  private static final String VERSION = "version-";

  /** The most cases that are tried while a page waits. */
  private static final int PREVIEW_CASES = 300;

  /** The number of hash characters used to distinguish users. */
  private static final int HASH_LENGTH = 40;

  /** Returns the dry run name for a published version. */
  public static String version(int number) {
    return VERSION + number;
  }

  /** Returns the version number in a dry run name, or empty for a draft. */
  static Optional<Integer> number(String tried) {
    return tried.startsWith(VERSION)
        ? Optional.of(Integer.valueOf(tried.substring(VERSION.length())))
        : Optional.empty();
  }

  /** Returns the dry run name for a draft, which is the same for all its revisions. */
  public static String draft(String id) {
    return "draft-" + id;
  }

  /**
   * Returns the dry run name for a user's externally maintained text. Their next such run replaces
   * it.
   */
  public static String textOf(PersonId person) {
    return "text-" + ByteString.utf8(person.value()).sha256().hex().substring(0, HASH_LENGTH);
  }

  /**
   * Starts a dry run of a published version. Empty if the version does not exist or the caller
   * lacks permission.
   */
  public Optional<DryRunView> begin(TenantUser user, int version) {
    return queries
        .read(user, request -> request.tx().partnerships().frameworks(user.partnership()))
        .orElse(List.of())
        .stream()
        .filter(published -> published.version() == version)
        .findFirst()
        .map(StoredFramework::text)
        .flatMap(text -> begin(user, version(version), text));
  }

  /**
   * Starts a dry run of any framework text, replacing an earlier run of the same name.
   *
   * @param tried the name of the run, such as a draft revision; at most 60 letters, digits and
   *     hyphens
   */
  public Optional<DryRunView> begin(TenantUser user, String tried, ByteString text) {
    Optional<DryRunView> begun =
        queries.find(
            user,
            request ->
                Optional.of(request)
                    .filter(requestContext -> canRun(requestContext, tried))
                    .map(requestContext -> start(requestContext, tried, text)));
    begun.ifPresent(unused -> trigger.trigger(user.partnership()));
    return begun;
  }

  private static DryRunView start(RequestContext request, String tried, ByteString text) {
    int cases = request.tx().cases().openAfter(request.partnership(), "", ALL).size();
    TrialRow row =
        new TrialRow(
            tried,
            request.person(),
            request.now(),
            TrialRow.State.RUNNING,
            cases,
            0,
            "",
            text.sha256(),
            text,
            TrialFindings.empty().serialise());
    request.repository(DryRunRepository.class).begin(request.partnership(), row);
    return new DryRunViewBuilder(request, id -> true, false).of(row);
  }

  private static boolean canRun(RequestContext request, String tried) {
    return request.caller().canEditPolicy() || isApprover(request, tried);
  }

  /**
   * Returns whether the caller is asked to approve the version under test, which lets them see all
   * the findings.
   */
  private static boolean isApprover(RequestContext request, String tried) {
    return new PolicyApprovers(request)
        .toApprove()
        .filter(number -> version(number).equals(tried))
        .isPresent();
  }

  /** Returns the status and findings of a dry run, as the user may see them. */
  public Optional<DryRunView> view(TenantUser user, String tried) {
    return queries.find(user, request -> view(request, tried));
  }

  private static Optional<DryRunView> view(RequestContext request, String tried) {
    boolean approver = isApprover(request, tried);
    if (!approver && !request.caller().canReadDrafts()) {
      return Optional.empty();
    }
    return request
        .repository(DryRunRepository.class)
        .find(request.partnership(), tried)
        .map(
            row ->
                new DryRunViewBuilder(request, AccessibleCaseFilter.of(request), approver).of(row));
  }

  /**
   * Tries a valid policy text on the first live cases at once, and stores nothing. Empty if the
   * user could not see the dry run of that name.
   */
  public Optional<LiveCaseEffects> preview(TenantUser user, String tried, ByteString text) {
    return queries.find(
        user,
        request ->
            Optional.of(request)
                .filter(context -> canRun(context, tried) || context.caller().scrutineer())
                .map(context -> preview(context, text)));
  }

  /** Previews a version that is not yet in force; empty for any other. */
  public Optional<LiveCaseEffects> preview(TenantUser user, VersionView view) {
    return view.policy()
        .filter(policy -> view.isAhead())
        .flatMap(policy -> preview(user, version(view.version()), ByteString.utf8(policy.text())));
  }

  private LiveCaseEffects preview(RequestContext request, ByteString text) {
    List<CaseRow> rows =
        request.tx().cases().openAfter(request.partnership(), "", PREVIEW_CASES + 1);
    VersionTrial trial =
        DryRunExecutor.attempt(
            request.partnership(), request.tx(), request.data(), queries.cache().texts(), text);
    WorkingCalendar calendar = request.data().calendar(trial.to());
    return new LiveCaseEffects(
        request
            .data()
            .cases()
            .inBatches(rows.subList(0, Math.min(rows.size(), PREVIEW_CASES)))
            .stream()
            .map(
                stored ->
                    trial
                        .runOn(stored.caseFile().withCalendar(calendar), request.now())
                        .differences())
            .toList(),
        rows.size() <= PREVIEW_CASES);
  }

  /** Stops a dry run, keeping its findings so far. Returns false if it is not running. */
  public boolean stop(TenantUser user, String tried) {
    return queries
        .read(
            user,
            request ->
                canRun(request, tried)
                    && request.repository(DryRunRepository.class).stop(user.partnership(), tried))
        .orElse(false);
  }
}
