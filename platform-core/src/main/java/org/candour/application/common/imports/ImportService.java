package org.candour.application.common.imports;

import java.util.Map;
import java.util.TreeMap;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.imports.ImportChoiceRepository;
import org.candour.document.read.table.TableFile;

/**
 * Previews imports and remembers their choices. The target's own service checks the user's
 * permission first, and saves the rows.
 *
 * @param scope the kind of import and whose it is, because agencies do not share their choices
 */
public record ImportService(QueryRunner queries, TenantUser user, String scope) {
  public <T> ImportPreview<T> preview(
      TableFile file, ImportTarget<T> target, ImportChoices choices) {
    return TableImporter.preview(file, target, choices, remembered());
  }

  /** Remembers the choices of an import that has been saved. */
  public void remember(ImportPreview<?> preview) {
    Map<String, String> changes = new TreeMap<>(remembered().changesIn(preview));
    queries
        .store()
        .inIdempotentTransaction(
            tx -> {
              ImportChoiceRepository repository = tx.repository(ImportChoiceRepository.class);
              changes.forEach(
                  (fingerprint, choice) ->
                      repository.put(user.partnership(), scope, fingerprint, choice));
              return changes.size();
            });
  }

  private RememberedChoices remembered() {
    return new RememberedChoices(
        queries
            .store()
            .inIdempotentTransaction(
                tx -> tx.repository(ImportChoiceRepository.class).of(user.partnership(), scope)));
  }
}
