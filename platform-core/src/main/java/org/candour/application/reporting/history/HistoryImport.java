package org.candour.application.reporting.history;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportService;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.people.PartnershipJournal;
import org.candour.document.read.table.TableFile;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.rule.Reason;

/**
 * Imports one file of history in one transaction. It creates tasks and emails only if the user
 * chooses to.
 */
final class HistoryImport implements TableImport {
  private final CommandRunner runner;
  private final QueryRunner queries;
  private final TenantUser user;
  private final HistoryTarget target;

  /** The history's version when the target was read. */
  private final long version;

  /** A request checks a preview before it confirms, and the rows need only be parsed once. */
  private Optional<Previewed> last = Optional.empty();

  private record Previewed(
      TableFile file, ImportChoices choices, ImportPreview<HistoryChange> preview) {}

  HistoryImport(
      CommandRunner runner,
      QueryRunner queries,
      TenantUser user,
      HistoryTarget target,
      long version) {
    this.runner = runner;
    this.queries = queries;
    this.user = user;
    this.target = target;
    this.version = version;
  }

  @Override
  public TenantUser user() {
    return user;
  }

  /** Returns a number that rises with each change to the history, since each is journalled. */
  static long version(PartnershipData.StoredJournal journal) {
    return journal.entries().stream()
        .filter(entry -> entry.event() instanceof HistoryEvent)
        .count();
  }

  /** Suggests giving out a plan's actions, unless that would include any kept as history. */
  @Override
  public ImportChoices suggestedChoices(TableFile file) {
    if (target.contents() != HistoryContents.ACTIONS) {
      return ImportChoices.NONE;
    }
    ImportChoices tracking = new ImportChoices(Map.of(), Map.of(), Set.of(HistoryTarget.TRACK));
    Set<String> stored =
        target.holders().stream()
            .flatMap(review -> review.items().stream())
            .map(PastItem::id)
            .collect(Collectors.toSet());
    boolean givesOutHistory =
        !stored.isEmpty()
            && preview(file, tracking).parsedRows().stream()
                .flatMap(change -> change.toTrack().stream())
                .anyMatch(stored::contains);
    return givesOutHistory ? ImportChoices.NONE : tracking;
  }

  @Override
  public ImportPreview<HistoryChange> preview(TableFile file, ImportChoices choices) {
    ImportPreview<HistoryChange> preview = imports().preview(file, target, choices);
    last = Optional.of(new Previewed(file, choices, preview));
    return preview;
  }

  @Override
  public Outcome<ImportResult> confirm(TableFile file, ImportChoices choices) {
    return confirm(file, choices, Optional.empty());
  }

  @Override
  public Outcome<ImportResult> confirm(
      TableFile file, ImportChoices choices, Optional<String> matchReason) {
    ImportPreview<HistoryChange> preview =
        last.filter(seen -> seen.file().equals(file) && seen.choices().equals(choices))
            .map(Previewed::preview)
            .orElseGet(() -> preview(file, choices));
    if (!preview.canSave()) {
      return new Outcome.Done<>(ImportResult.unsaved(preview));
    }
    Outcome<ImportResult> outcome =
        runner.onPartnership(
            user,
            "",
            new HistoryCommand.ImportHistory(preview.taken().size()),
            CommandOptions.now().confirmingMatches(matchReason.orElse("")),
            context -> {
              save(
                  context,
                  preview.parsedRows(),
                  preview.selectedOptions().contains(HistoryTarget.PROPOSE));
              return new ImportResult(preview, true, List.of());
            },
            () -> Optional.of(ImportResult.unsaved(preview)));
    if (outcome instanceof Outcome.Done<ImportResult>) {
      imports().remember(preview);
    }
    return outcome;
  }

  private void save(CommandContext context, List<HistoryChange> changes, boolean proposes) {
    List<PastReview> reviews = HistoryChange.reviews(changes);
    PartnershipData.StoredJournal journal = PartnershipJournal.of(context.request()).journal();
    HistoryService.append(
        context,
        journal,
        new HistoryEvent.HistoryImported(
            reviews.stream().map(PastReview::id).toList(), changes.size()));
    if (version(journal) != version) {
      throw RollbackException.refused(
          Reason.integrity(
                  "file",
                  "The history changed while this file was being read, so nothing was saved.")
              .withRemedy("Check the preview, then save again."));
    }
    List<PastReview> tracked =
        new ActionTracker(context, proposes)
            .track(
                reviews,
                changes.stream()
                    .flatMap(change -> change.toTrack().stream())
                    .map(HistoryCommand.TrackImportedActions.Selected::new)
                    .toList());
    context.repository(HistoryRepository.class).save(context.partnership(), tracked);
  }

  private ImportService imports() {
    return new ImportService(queries, user, "history-" + target.contents().code());
  }
}
