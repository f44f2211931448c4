package org.candour.application.policy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.Outcome;
import org.candour.application.command.PolicyVersionCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.policy.VersionView.Status;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.policy.ChangedSentence;
import org.candour.application.store.policy.PolicyText;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * Manages policy versions: submitting a draft, approval by a second person, publication for a date,
 * and withdrawal before that date.
 */
public record VersionService(CommandRunner runner, QueryRunner queries) {
  private static final Reason OVERTAKEN =
      Reason.integrity("text", "Another version was published while your text was being checked.")
          .withRemedy("Send it again to check it against that version.");

  /** Returns all versions, newest first. */
  public List<VersionView> all(TenantUser who) {
    return queries
        .read(who, request -> VersionQueries.of(DraftQueries.of(request, queries.policies())).all())
        .orElse(List.of());
  }

  /** Returns a version, or empty if it does not exist or the user may not see it. */
  public Optional<VersionView> find(TenantUser who, int version) {
    return all(who).stream().filter(versionView -> versionView.version() == version).findFirst();
  }

  /** Returns the differences between a draft and its base version. */
  public List<ChangedSentence> changes(TenantUser who, DraftView draft) {
    return changes(who, draft.base(), draft.policy().text());
  }

  /** Returns the differences between a text and a version. Empty if the version does not exist. */
  public List<ChangedSentence> changes(TenantUser who, int from, String text) {
    return find(who, from)
        .flatMap(VersionView::policy)
        .map(old -> queries.policies().texts().changed(old.text(), text))
        .orElse(List.of());
  }

  /**
   * Returns the scheduled versions that would revert this version's changes. Empty once it has
   * taken effect.
   */
  public List<RevertingVersion> revertingVersions(TenantUser who, VersionView view) {
    return view.isAhead() && view.policy().isPresent()
        ? ahead(who).revertingVersions(view.basedOn(), view.policy().get(), view.from())
        : List.of();
  }

  /**
   * Returns the scheduled versions that would revert a draft's changes if it took effect tomorrow.
   */
  public List<RevertingVersion> revertingVersions(TenantUser who, DraftView draft) {
    return ahead(who)
        .revertingVersions(draft.base(), draft.policy(), LondonTime.dayOf(queries.now()));
  }

  /**
   * Returns the changes that would survive a version's withdrawal because other versions contain
   * them.
   */
  public List<InheritedChanges> survivingChanges(TenantUser who, VersionView withdrawn) {
    return ahead(who).survivingChanges(withdrawn);
  }

  /** Returns the changes that an upcoming version inherits from a withdrawn base. */
  public Optional<InheritedChanges> inheritedChanges(TenantUser who, VersionView view) {
    return ahead(who).inheritedChanges(view);
  }

  /**
   * Returns the inherited changes in each upcoming version that the user wrote, submitted or
   * approved.
   */
  public List<InheritedChanges> toLookAt(TenantUser who) {
    if (!queries.read(who, VersionService::mayHaveInheritedChanges).orElse(false)) {
      return List.of();
    }
    UpcomingVersions ahead = ahead(who);
    return ahead.all().stream()
        .filter(versionView -> versionView.people().contains(who.person()))
        .flatMap(versionView -> ahead.inheritedChanges(versionView).stream())
        .toList();
  }

  /**
   * A cheap check that avoids loading the texts, since most partnerships have never withdrawn a
   * version.
   */
  private static boolean mayHaveInheritedChanges(RequestContext request) {
    FrameworkHistory history = request.data().history();
    return !history.withdrawn().isEmpty()
        && history.versions().stream()
            .anyMatch(
                framework -> framework.inForceFrom().isAfter(LondonTime.dayOf(request.now())));
  }

  private UpcomingVersions ahead(TenantUser who) {
    return new UpcomingVersions(all(who), queries.policies().texts());
  }

  /** Returns the differences between the examples of two policies. */
  public List<String> examplesChanged(PolicyText was, PolicyText is) {
    return queries.policies().texts().examplesChanged(was.examples(), is.examples());
  }

  /** Returns the differences between two policy texts. */
  public List<ChangedSentence> between(PolicyText was, PolicyText is) {
    return queries.policies().texts().changed(was.text(), is.text());
  }

  /**
   * Returns the effective date of the partnership's first version. Examples are run as if a draft
   * had been in force since then, because they use dates before its own effective date.
   */
  public LocalDate firstEffectiveDate(TenantUser who) {
    return queries
        .read(who, request -> request.data().history().versions().get(0).inForceFrom())
        .orElse(LocalDate.EPOCH);
  }

  /**
   * Returns the names of the people who could approve a version. Empty if every approver is an
   * author.
   *
   * @param writers the authors and the submitter
   */
  public List<String> approvers(TenantUser who, Set<PersonId> writers) {
    return queries
        .read(who, request -> new PolicyApprovers(request).eligibleNames(writers))
        .orElse(List.of());
  }

  /** Returns advice for a pending version that has no eligible approver. */
  public Optional<String> noApproverAdvice(TenantUser who, VersionView view) {
    return queries
        .read(
            who,
            request ->
                Optional.of(new PolicyApprovers(request).eligible(view.writers()))
                    .filter(left -> view.stands() == Status.WAITS && left.isEmpty())
                    .map(none -> PolicyApprovers.noApproverMessage(request.caller().framework())))
        .flatMap(says -> says);
  }

  /** Returns whether a draft is identical to its base version. */
  public boolean changesNothing(TenantUser who, DraftView draft) {
    return queries
        .read(
            who,
            request -> DraftQueries.of(request, queries.policies()).changesNothing(draft.draft()))
        .orElse(false);
  }

  /** Returns why a policy cannot be published: validation errors and failing examples. */
  public List<Reason> validate(TenantUser who, PolicyText policy) {
    String before =
        all(who).stream()
            .filter(versionView -> versionView.stands() == Status.IN_FORCE)
            .findFirst()
            .flatMap(VersionView::policy)
            .map(PolicyText::text)
            .orElse("");
    return queries
        .policies()
        .texts()
        .against(who.partnership(), policy, before, firstEffectiveDate(who));
  }

  /**
   * Merges an externally maintained text with the versions published since it was exported. Empty
   * unless the caller is in the business unit.
   */
  public Optional<PolicyImportResult> mergeImport(
      TenantUser who, PolicyVersionCommand.ProposeText proposeText) {
    return queries
        .read(
            who,
            request ->
                Optional.of(request)
                    .filter(requestContext -> requestContext.caller().runs())
                    .map(
                        requestContext ->
                            new PolicyFileImporter(
                                    DraftQueries.of(requestContext, queries.policies()))
                                .merge(proposeText)))
        .flatMap(text -> text);
  }

  /** Executes a command on a version and returns the version's new state. */
  public Outcome<VersionView> execute(
      TenantUser who, PolicyVersionCommand command, CommandOptions terms) {
    // examples take seconds, so run them before the transaction; a revision's text is immutable
    List<Reason> against = new ArrayList<>();
    if (command instanceof PolicyVersionCommand.SendDraft sendDraft
        && hasValidDate(who, sendDraft)) {
      new DraftService(runner, queries)
          .text(who, sendDraft.draft(), sendDraft.seen())
          .ifPresent(text -> against.addAll(validate(who, text)));
    }
    Optional<PolicyText> checked =
        command instanceof PolicyVersionCommand.ProposeText proposeText
                && proposeText.from().isAfter(LondonTime.dayOf(queries.now()))
            ? mergeImport(who, proposeText)
                .filter(text -> proposeText.undoes() || !text.asks())
                .map(PolicyImportResult::policy)
            : Optional.empty();
    checked.ifPresent(policy -> against.addAll(validate(who, policy)));
    Outcome<Integer> outcome =
        runner.write(
            who,
            command,
            terms,
            Optional.empty(),
            change -> {
              if (!against.isEmpty()) {
                throw new RollbackException(new Outcome.Refused<>(against));
              }
              DraftQueries desk = DraftQueries.of(change.request(), queries.policies());
              if (checked.isPresent()
                  && command instanceof PolicyVersionCommand.ProposeText otherProposeText
                  && !new PolicyFileImporter(desk)
                      .merge(otherProposeText)
                      .policy()
                      .equals(checked.get())) {
                throw new RollbackException(new Outcome.Refused<>(List.of(OVERTAKEN)));
              }
              int version = new VersionCommandHandler(desk, change).execute(command);
              return new CommandRunner.Written<>(version, Integer.toString(version));
            },
            where -> new Outcome.Done<>(Integer.valueOf(where)));
    return reload(who, outcome);
  }

  /** Checks the effective date first, which is much cheaper than running the examples. */
  private boolean hasValidDate(TenantUser who, PolicyVersionCommand.SendDraft sendDraft) {
    return sendDraft.from().isAfter(LondonTime.dayOf(queries.now()))
        && queries
            .read(
                who,
                request -> {
                  DraftQueries desk = DraftQueries.of(request, queries.policies());
                  return desk.find(sendDraft.draft())
                      .flatMap(
                          draft ->
                              new EffectiveDateValidator(desk).validate(draft, sendDraft.from()));
                })
            .filter(Optional::isEmpty)
            .isPresent();
  }

  /** Reloads the version, because a publication is visible only from the next transaction. */
  private Outcome<VersionView> reload(TenantUser who, Outcome<Integer> outcome) {
    if (outcome instanceof Outcome.Done<Integer> done) {
      return find(who, done.now())
          .<Outcome<VersionView>>map(Outcome.Done::new)
          .orElseGet(() -> new Outcome.NotFound<>("version"));
    }
    if (outcome instanceof Outcome.Refused<Integer> refused) {
      return new Outcome.Refused<>(refused.reasons());
    }
    return outcome instanceof Outcome.KeyReused<Integer>
        ? new Outcome.KeyReused<>()
        : new Outcome.NotFound<>("version");
  }
}
