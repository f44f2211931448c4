package org.candour.casework.policy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.policy.VersionView.Stands;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.PolicyText;
import org.candour.framework.History;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Manages policy versions: submitting a draft, approval by a second person, publication for a date,
 * and withdrawal before that date.
 */
public record VersionService(CommandRunner runner, QueryRunner queries) {
  private static final Reason OVERTAKEN =
      Reason.integrity("text", "Another version was published while your text was checked.")
          .toMend("Send it again: it is then checked with what that version changed.");

  /** Returns all versions, newest first. */
  public List<VersionView> all(Who who) {
    return queries
        .read(who, request -> VersionDesk.of(DraftDesk.of(request, queries.policies())).all())
        .orElse(List.of());
  }

  /** Returns a version, or empty if it does not exist or the user may not see it. */
  public Optional<VersionView> one(Who who, int version) {
    return all(who).stream().filter(its -> its.version() == version).findFirst();
  }

  /** Returns the differences between a draft and its base version. */
  public List<ChangedSentence> changes(Who who, DraftView draft) {
    return changes(who, draft.base(), draft.policy().text());
  }

  /** Returns the differences between a text and a version. Empty if the version does not exist. */
  public List<ChangedSentence> changes(Who who, int from, String text) {
    return one(who, from)
        .flatMap(VersionView::policy)
        .map(old -> queries.policies().texts().changed(old.text(), text))
        .orElse(List.of());
  }

  /**
   * Returns the scheduled versions that would revert this version's changes. Empty once it has
   * taken effect.
   */
  public List<Undoing> undoing(Who who, VersionView view) {
    return view.isAhead() && view.policy().isPresent()
        ? ahead(who).undoing(view.basedOn(), view.policy().get(), view.from())
        : List.of();
  }

  /**
   * Returns the scheduled versions that would revert a draft's changes if it took effect tomorrow.
   */
  public List<Undoing> undoing(Who who, DraftView draft) {
    return ahead(who).undoing(draft.base(), draft.policy(), Civil.dayOf(queries.now()));
  }

  /**
   * Returns the changes that would survive a version's withdrawal because other versions contain
   * them.
   */
  public List<Kept> keep(Who who, VersionView withdrawn) {
    return ahead(who).keep(withdrawn);
  }

  /** Returns the changes that an upcoming version inherits from a withdrawn base. */
  public Optional<Kept> keptIn(Who who, VersionView view) {
    return ahead(who).keptIn(view);
  }

  /**
   * Returns the inherited changes in each upcoming version that the user wrote, submitted or
   * approved.
   */
  public List<Kept> toLookAt(Who who) {
    if (!queries.read(who, VersionService::mayKeep).orElse(false)) {
      return List.of();
    }
    VersionsAhead ahead = ahead(who);
    return ahead.all().stream()
        .filter(one -> one.people().contains(who.person()))
        .flatMap(one -> ahead.keptIn(one).stream())
        .toList();
  }

  /**
   * A cheap check that avoids loading the texts, since most partnerships have never withdrawn a
   * version.
   */
  private static boolean mayKeep(Request request) {
    History history = request.data().history();
    return !history.withdrawn().isEmpty()
        && history.versions().stream()
            .anyMatch(one -> one.inForceFrom().isAfter(Civil.dayOf(request.now())));
  }

  private VersionsAhead ahead(Who who) {
    return new VersionsAhead(all(who), queries.policies().texts());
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
  public LocalDate since(Who who) {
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
  public List<String> approvers(Who who, Set<PersonId> writers) {
    return queries.read(who, request -> new Approvers(request).without(writers)).orElse(List.of());
  }

  /** Returns advice for a pending version that has no eligible approver. */
  public Optional<String> nobodyApproves(Who who, VersionView view) {
    return queries
        .read(
            who,
            request ->
                Optional.of(new Approvers(request).left(view.writers()))
                    .filter(left -> view.stands() == Stands.WAITS && left.isEmpty())
                    .map(none -> Approvers.nobody(request.caller().framework())))
        .flatMap(says -> says);
  }

  /** Returns whether a draft is identical to its base version. */
  public boolean changesNothing(Who who, DraftView draft) {
    return queries
        .read(
            who, request -> DraftDesk.of(request, queries.policies()).changesNothing(draft.draft()))
        .orElse(false);
  }

  /** Returns why a policy cannot be published: validation errors and failing examples. */
  public List<Reason> against(Who who, PolicyText policy) {
    String before =
        all(who).stream()
            .filter(one -> one.stands() == Stands.IN_FORCE)
            .findFirst()
            .flatMap(VersionView::policy)
            .map(PolicyText::text)
            .orElse("");
    return queries.policies().texts().against(who.partnership(), policy, before, since(who));
  }

  /**
   * Merges an externally maintained text with the versions published since it was exported. Empty
   * unless the caller is in the business unit.
   */
  public Optional<OlderText> older(Who who, Command.ProposeText it) {
    return queries
        .read(
            who,
            request ->
                Optional.of(request)
                    .filter(its -> its.caller().runs())
                    .map(its -> new FileDesk(DraftDesk.of(its, queries.policies())).on(it)))
        .flatMap(text -> text);
  }

  /** Executes a command on a version and returns the version's new state. */
  public Outcome<VersionView> on(Who who, Command.OnVersion command, Terms terms) {
    // examples take seconds, so run them before the transaction; a revision's text is immutable
    List<Reason> against = new ArrayList<>();
    if (command instanceof Command.SendDraft it && stands(who, it)) {
      new DraftService(runner, queries)
          .text(who, it.draft(), it.seen())
          .ifPresent(text -> against.addAll(against(who, text)));
    }
    Optional<PolicyText> checked =
        command instanceof Command.ProposeText it && it.from().isAfter(Civil.dayOf(queries.now()))
            ? older(who, it).filter(text -> it.undoes() || !text.asks()).map(OlderText::policy)
            : Optional.empty();
    checked.ifPresent(policy -> against.addAll(against(who, policy)));
    Outcome<Integer> outcome =
        runner.write(
            who,
            command,
            terms,
            Optional.empty(),
            change -> {
              if (!against.isEmpty()) {
                throw new Undone(new Outcome.Refused<>(against));
              }
              DraftDesk desk = DraftDesk.of(change.request(), queries.policies());
              if (checked.isPresent()
                  && command instanceof Command.ProposeText it
                  && !new FileDesk(desk).on(it).policy().equals(checked.get())) {
                throw new Undone(new Outcome.Refused<>(List.of(OVERTAKEN)));
              }
              int version = new VersionWriter(desk, change).does(command);
              return new CommandRunner.Written<>(version, Integer.toString(version));
            },
            where -> new Outcome.Done<>(Integer.valueOf(where)));
    return shown(who, outcome);
  }

  /** Checks the effective date first, which is much cheaper than running the examples. */
  private boolean stands(Who who, Command.SendDraft it) {
    return it.from().isAfter(Civil.dayOf(queries.now()))
        && queries
            .read(
                who,
                request -> {
                  DraftDesk desk = DraftDesk.of(request, queries.policies());
                  return desk.find(it.draft())
                      .flatMap(draft -> new FirstDay(desk).against(draft, it.from()));
                })
            .filter(Optional::isEmpty)
            .isPresent();
  }

  /** Reloads the version, because a publication is visible only from the next transaction. */
  private Outcome<VersionView> shown(Who who, Outcome<Integer> outcome) {
    if (outcome instanceof Outcome.Done<Integer> done) {
      return one(who, done.now())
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
