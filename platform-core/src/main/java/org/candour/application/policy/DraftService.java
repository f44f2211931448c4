package org.candour.application.policy;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;

/**
 * Manages drafts of a partnership's policy.
 *
 * <p>The business unit writes them, and approvers and scrutineers may read them. Only one is open
 * at a time; the others are set aside until resumed.
 */
public record DraftService(CommandRunner runner, QueryRunner queries) {

  /** Returns the open draft, or empty if there is none or the user may not see it. */
  public Optional<DraftView> open(TenantUser user) {
    return read(user, drafts -> drafts.open().map(drafts::view));
  }

  /** Returns the open draft to the business unit, if an approver has returned it. */
  public static Optional<DraftView> returned(RequestContext request, ReferenceDataCache cache) {
    DraftQueries drafts = DraftQueries.of(request, cache);
    return request.caller().canEditPolicy()
        ? drafts.open().filter(draft -> !drafts.returned(draft).isEmpty()).map(drafts::view)
        : Optional.empty();
  }

  /** Returns a draft by id, while its text is retained. */
  public Optional<DraftView> draft(TenantUser user, String id) {
    return read(
        user,
        drafts ->
            drafts
                .find(id)
                .filter(draft -> drafts.text(id, draft.revision()).isPresent())
                .map(drafts::view));
  }

  /** Returns all drafts, newest first. */
  public List<DraftRow> all(TenantUser user) {
    return read(user, drafts -> Optional.of(drafts.all())).orElse(List.of());
  }

  /** Returns the set-aside drafts, newest first. */
  public List<SetAsideDraftView> aside(TenantUser user) {
    return read(user, drafts -> Optional.of(SetAsideDraftView.all(drafts))).orElse(List.of());
  }

  /** Returns whether the caller may see drafts. */
  public boolean canSeeDrafts(TenantUser user) {
    return read(user, drafts -> Optional.of(true)).orElse(false);
  }

  /** Returns the text of one revision of a draft. */
  public Optional<PolicyText> text(TenantUser user, String id, int revision) {
    return read(user, drafts -> drafts.text(id, revision));
  }

  /**
   * Merges an uploaded file into a draft when the file's base text is unknown.
   *
   * @param made substitutes the file into a text; returns empty if the text has no place for it
   */
  public PolicyImportResult mergeImport(
      TenantUser user, DraftView draft, Function<PolicyText, Optional<PolicyText>> made) {
    return read(
            user, drafts -> Optional.of(new PolicyFileImporter(drafts).merge(draft.draft(), made)))
        .orElseThrow();
  }

  /**
   * Merges a text that was pasted over the one shown in a form. Empty if it is based on the shown
   * text.
   *
   * @param shown the revision shown in the form
   */
  public Optional<PolicyImportResult> mergeImport(
      TenantUser user,
      DraftView draft,
      int shown,
      Function<PolicyText, Optional<PolicyText>> made) {
    return read(
        user, drafts -> new PolicyFileImporter(drafts).mergeOverForm(draft.draft(), shown, made));
  }

  private <T> Optional<T> read(TenantUser user, Function<DraftQueries, Optional<T>> wanted) {
    return queries.find(
        user,
        request -> {
          DraftQueries draftQueries = DraftQueries.of(request, queries.cache());
          return draftQueries.canSeeDrafts() ? wanted.apply(draftQueries) : Optional.<T>empty();
        });
  }

  /**
   * Executes a command on a draft. If another user changed the same section concurrently, nothing
   * is saved and the result is {@link Outcome.Changed}, with the newest draft and the merge
   * conflicts.
   */
  public Outcome<DraftView> execute(
      TenantUser user, PolicyDraftCommand command, CommandOptions options) {
    return runner.write(
        user,
        command,
        options,
        Optional.empty(),
        context -> {
          DraftView after =
              new DraftCommandHandler(DraftQueries.of(context.request(), queries.cache()))
                  .execute(command);
          return new CommandRunner.Written<>(after, after.draft().id());
        },
        where -> draft(user, where));
  }

  /**
   * Returns the bundled templates to any member, starting with the one the policy was created from.
   */
  public List<TemplateView> templates(TenantUser user) {
    return queries
        .read(user, request -> DraftQueries.of(request, queries.cache()).templates())
        .orElse(List.of());
  }

  public Optional<TemplateView> template(TenantUser user, String id) {
    return templates(user).stream()
        .filter(templateView -> templateView.id().equals(id))
        .findFirst();
  }
}
