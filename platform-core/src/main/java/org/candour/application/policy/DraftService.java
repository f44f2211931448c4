package org.candour.application.policy;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.Outcome;
import org.candour.application.command.PolicyDraftCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.QueryRunner;
import org.candour.application.store.policy.DraftRow;
import org.candour.application.store.policy.PolicyText;

/**
 * Manages drafts of a partnership's policy.
 *
 * <p>The business unit writes them, and approvers and scrutineers may read them. Only one is open
 * at a time; the others are set aside until resumed.
 */
public record DraftService(CommandRunner runner, QueryRunner queries) {

  /** Returns the open draft, or empty if there is none or the user may not see it. */
  public Optional<DraftView> open(TenantUser who) {
    return read(who, drafts -> drafts.open().map(drafts::view));
  }

  /** Returns a draft by id, while its text is retained. */
  public Optional<DraftView> draft(TenantUser who, String id) {
    return read(
        who,
        drafts ->
            drafts
                .find(id)
                .filter(draft -> drafts.text(id, draft.revision()).isPresent())
                .map(drafts::view));
  }

  /** Returns all drafts, newest first. */
  public List<DraftRow> all(TenantUser who) {
    return read(who, drafts -> Optional.of(drafts.all())).orElse(List.of());
  }

  /** Returns the set-aside drafts, newest first. */
  public List<SetAsideDraftView> aside(TenantUser who) {
    return read(who, drafts -> Optional.of(SetAsideDraftView.all(drafts))).orElse(List.of());
  }

  /** Returns whether the caller may see drafts. */
  public boolean maySeeDrafts(TenantUser who) {
    return read(who, drafts -> Optional.of(true)).orElse(false);
  }

  /** Returns the text of one revision of a draft. */
  public Optional<PolicyText> text(TenantUser who, String id, int revision) {
    return read(who, drafts -> drafts.text(id, revision));
  }

  /**
   * Merges an uploaded file into a draft when the file's base text is unknown.
   *
   * @param made substitutes the file into a text; returns empty if the text has no place for it
   */
  public PolicyImportResult mergeImport(
      TenantUser who, DraftView draft, Function<PolicyText, Optional<PolicyText>> made) {
    return read(
            who, drafts -> Optional.of(new PolicyFileImporter(drafts).merge(draft.draft(), made)))
        .orElseThrow();
  }

  /**
   * Merges a text that was pasted over the one shown in a form. Empty if it is based on the shown
   * text.
   *
   * @param shown the revision shown in the form
   */
  public Optional<PolicyImportResult> mergeImport(
      TenantUser who, DraftView draft, int shown, Function<PolicyText, Optional<PolicyText>> made) {
    return read(
        who, drafts -> new PolicyFileImporter(drafts).mergeOverForm(draft.draft(), shown, made));
  }

  /** A query on the drafts. */
  @FunctionalInterface
  private interface DraftQuery<T> {
    Optional<T> of(DraftQueries drafts);
  }

  private <T> Optional<T> read(TenantUser who, DraftQuery<T> wanted) {
    return queries
        .read(
            who,
            request -> {
              DraftQueries desk = DraftQueries.of(request, queries.policies());
              return desk.maySeeDrafts() ? wanted.of(desk) : Optional.<T>empty();
            })
        .flatMap(found -> found);
  }

  /**
   * Executes a command on a draft. If another user changed the same section concurrently, nothing
   * is saved and the result is {@link Outcome.Changed}, with the newest draft and the merge
   * conflicts.
   */
  public Outcome<DraftView> execute(
      TenantUser who, PolicyDraftCommand command, CommandOptions terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        change -> {
          DraftView after =
              new DraftCommandHandler(DraftQueries.of(change.request(), queries.policies()))
                  .execute(command);
          return new CommandRunner.Written<>(after, after.draft().id());
        },
        where ->
            draft(who, where)
                .<Outcome<DraftView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("draft")));
  }
}
