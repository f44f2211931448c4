package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.DueRow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A timestamp after January 2038 is stored unchanged")
class Year2038Test {
  private static final Instant FAR = Instant.parse("2051-07-14T09:15:00.123456Z");

  @Test
  void in_a_row_that_is_written_by_a_statement(TestStore db) {
    List<DueRow> rows =
        List.of(new DueRow(Optional.empty(), "NS-X", "x", "unit", 0, "1", FAR, "open"));
    String id = db.openCase(db.here());
    db.run(tx -> tx.dueDates().replace(db.here(), id, rows));
    assertEquals(rows, db.store().inTransaction(tx -> tx.dueDates().of(db.here(), id)));
  }
}
