package org.candour.persistence.sql;

import java.util.List;
import java.util.Map;
import org.candour.application.common.store.QueueTotalsRepository;

/**
 * Counts waiting and failed work across partnerships, using each table's (partnership, state)
 * index.
 */
public record SqlQueueTotalsRepository(Sql sql) implements QueueTotalsRepository {

  @Override
  public Map<String, Long> waiting() {
    return Map.of(
        "mails", outbox("waiting", "="),
        "callbacks", outbox("waiting", "<>"),
        "packs", count("pack_copy c on c.partnership = p.partnership and c.state = 'WAITS'"),
        "scans",
            count(
                "attached_file f on f.partnership = p.partnership and f.scan = 'WAITS'"
                    + " join file_entry e on e.partnership = f.partnership and e.file = f.id"),
        "moves", count("move_case m on m.partnership = p.partnership and m.state = 'waiting'"));
  }

  @Override
  public Map<String, Long> failed() {
    return Map.of(
        "mails", outbox("failed", "="),
        "callbacks", outbox("failed", "<>"),
        "packs", count("pack_copy c on c.partnership = p.partnership and c.state = 'FAILED'"));
  }

  /** Counts outbox rows. A row without a webhook id is an email. */
  private long outbox(String state, String callback) {
    return count(
        "outbox o force index (outbox_state) on o.partnership = p.partnership and o.state = '"
            + state
            + "' and o.callback "
            + callback
            + " ''");
  }

  private long count(String rows) {
    return sql.number("select count(*) from partnership p straight_join " + rows, List.of());
  }
}
