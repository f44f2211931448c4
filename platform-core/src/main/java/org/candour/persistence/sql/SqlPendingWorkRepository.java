package org.candour.persistence.sql;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.store.PendingWorkRepository;
import org.candour.domain.tenancy.PartnershipId;

/** Finds pending work through each table's (partnership, state) index. */
public record SqlPendingWorkRepository(Sql sql) implements PendingWorkRepository {
  @Override
  public List<PartnershipId> partnershipsWith(Work work) {
    String condition =
        switch (work) {
          case EMAILS -> exists("outbox", "w.state = 'waiting' and w.callback = ''");
          case WEBHOOKS -> exists("outbox", "w.state = 'waiting' and w.callback <> ''");
          case PACKS -> exists("pack_copy", "w.state = 'WAITS'");
          case POLICY_CHANGES ->
              exists("trial", "w.state = 'running'")
                  + " or "
                  + exists("move_case", "w.state = 'waiting'");
          case FILES ->
              exists(
                  "attached_file",
                  "(w.sealed_key is null or w.scan <> 'HARMFUL' and not exists (select 1 from file_text t where t.partnership = w.partnership and t.file = w.id))"
                      + " and not exists (select 1 from pack_copy c where c.partnership = w.partnership and c.file = w.id)");
        };
    return sql.query(
        "select p.partnership from partnership p where " + condition + " order by p.partnership",
        row -> new PartnershipId(row.getString(1)),
        List.of());
  }

  private static String exists(String table, String condition) {
    return "exists (select 1 from "
        + table
        + " w where w.partnership = p.partnership and "
        + condition
        + ")";
  }

  @Override
  public Map<PartnershipId, Long> calendarRevisions() {
    return sql
        .query(
            "select p.partnership, (select count(*) from calendar c where c.partnership = p.partnership)"
                + " + (select count(*) from framework f where f.partnership = p.partnership) from partnership p",
            row -> Map.entry(new PartnershipId(row.getString(1)), row.getLong(2)),
            List.of())
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
