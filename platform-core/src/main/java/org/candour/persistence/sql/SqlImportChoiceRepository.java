package org.candour.persistence.sql;

import java.util.List;
import java.util.Map;
import org.candour.application.common.store.imports.ImportChoiceRepository;
import org.candour.domain.tenancy.PartnershipId;

/** The SQL implementation of {@link ImportChoiceRepository}. */
public record SqlImportChoiceRepository(Sql sql) implements ImportChoiceRepository {
  @Override
  public Map<String, String> of(PartnershipId partnership, String scope) {
    return sql.queryMap(
        "select fingerprint, choice from import_choice where partnership = ? and scope = ?",
        row -> Map.entry(row.getString(1), row.getString(2)),
        List.of(partnership, scope));
  }

  @Override
  public void put(PartnershipId partnership, String scope, String fingerprint, String choice) {
    sql.update(
        "insert into import_choice (partnership, scope, fingerprint, choice) values (?, ?, ?, ?)"
            + " on duplicate key update choice = ?",
        partnership,
        scope,
        fingerprint,
        choice,
        choice);
  }
}
