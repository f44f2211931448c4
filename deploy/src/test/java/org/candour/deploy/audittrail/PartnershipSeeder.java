package org.candour.deploy.audittrail;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.journal.HashChain;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Seeds a partnership with any number of entries by repeating the entries and personal values of
 * one real case, in valid hash chains of their own.
 */
public final class PartnershipSeeder {
  private static final String ENTRY =
      "insert into journal_entry (partnership, subject, place, kind, format, happened_from,"
          + " happened_day, recorded, person, framework, calendar, content, previous_hash, hash)"
          + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
  private static final String VALUE =
      "insert into personal_value (partnership, subject, place, id, salt, content)"
          + " values (?, ?, ?, ?, ?, ?)";
  private static final String CASE =
      "insert into review_case (partnership, id, reference, opened_at, kind, status, updated_at,"
          + " tag) values (?, ?, ?, now(6), 'seeded', 'open', now(6), 'tag')";
  private static final int AT_ONCE = 20;

  /** The driver sends a batch as one statement, which must fit in {@code max_allowed_packet}. */
  private static final int BATCH_BYTES = 1 << 20;

  private final Connection to;
  private final PartnershipId partnership;
  private final List<StoredEntry> entries;
  private final List<StoredValue> values;
  private int pendingBytes;

  private PartnershipSeeder(
      Connection to,
      PartnershipId partnership,
      List<StoredEntry> entries,
      List<StoredValue> values) {
    this.to = to;
    this.partnership = partnership;
    this.entries = entries;
    this.values = values;
  }

  /**
   * Opens a partnership with the model's framework and calendar, and writes the given number of
   * cases and entries per case, copied from the model case.
   */
  public static void fill(
      Store store,
      Connection to,
      PartnershipId model,
      String caseId,
      PartnershipId partnership,
      int cases,
      int each)
      throws SQLException {
    List<StoredEntry> entries = store.inTransaction(tx -> tx.journals().of(model, caseId));
    List<StoredValue> values = store.inTransaction(tx -> tx.journals().values(model, caseId));
    store.inTransaction(
        tx -> {
          tx.partnerships().open(partnership, "Seeded", entries.get(0).recorded());
          tx.partnerships()
              .frameworks(model)
              .forEach(f -> tx.partnerships().publish(partnership, f));
          tx.partnerships()
              .calendars(model)
              .forEach(c -> tx.partnerships().saveCalendar(partnership, c));
          return partnership;
        });
    to.setAutoCommit(false);
    PartnershipSeeder seeded = new PartnershipSeeder(to, partnership, entries, values);
    for (int first = 0; first < cases; first += AT_ONCE) {
      seeded.write(first, Math.min(cases, first + AT_ONCE), each);
    }
  }

  private void write(int from, int until, int each) throws SQLException {
    try (PreparedStatement subject =
            to.prepareStatement(
                "insert into subject (partnership, id, kind) values (?, ?, 'case')");
        PreparedStatement entry = to.prepareStatement(ENTRY);
        PreparedStatement value = to.prepareStatement(VALUE);
        PreparedStatement listed = to.prepareStatement(CASE)) {
      List<PreparedStatement> statements = List.of(subject, entry, value, listed);
      for (int i = from; i < until; i++) {
        add(subject, partnership.value(), id(i));
        add(listed, partnership.value(), id(i), reference(i));
        journal(i, each, entry, value, statements);
      }
      flush(statements);
    }
    to.commit();
  }

  private void flush(List<PreparedStatement> statements) throws SQLException {
    for (PreparedStatement statement : statements) {
      statement.executeBatch();
    }
    pendingBytes = 0;
  }

  /** Returns the id of a seeded case. */
  public static String id(int number) {
    return "01SEED%020d".formatted(number);
  }

  /**
   * Returns one more entry without personal data: a copy of the opening entry, chained after the
   * last.
   */
  public static StoredEntry after(PartnershipId partnership, List<StoredEntry> all) {
    StoredEntry last = all.get(all.size() - 1);
    StoredEntry as =
        all.stream()
            .filter(e -> !e.content().utf8().contains("personal"))
            .findFirst()
            .orElseThrow();
    byte[] hash =
        HashChain.next(
            last.hash().array(),
            partnership.value(),
            last.subject(),
            last.sequence() + 1,
            as.format(),
            as.content().array());
    return new StoredEntry(
        last.subject(),
        last.subjectKind(),
        last.sequence() + 1,
        as.kind(),
        as.format(),
        as.happenedFrom(),
        as.happenedDay(),
        as.recorded(),
        as.person(),
        as.framework(),
        as.calendar(),
        as.content(),
        last.hash(),
        ByteString.of(hash));
  }

  private static String reference(int number) {
    return "SEED-" + number;
  }

  private void journal(
      int number,
      int each,
      PreparedStatement entry,
      PreparedStatement value,
      List<PreparedStatement> statements)
      throws SQLException {
    byte[] previous = HashChain.start();
    for (int place = 1; place <= each; place++) {
      // the opening entry once, then the later entries in rotation
      StoredEntry as = entries.get(place == 1 ? 0 : 1 + (place - 2) % (entries.size() - 1));
      byte[] content = place == 1 ? opened(as, number) : as.content().array();
      byte[] hash =
          HashChain.next(previous, partnership.value(), id(number), place, as.format(), content);
      add(
          entry,
          partnership.value(),
          id(number),
          place,
          as.kind(),
          as.format(),
          java.sql.Timestamp.from(as.happenedFrom()),
          as.happenedDay().orElse(null),
          java.sql.Timestamp.from(as.recorded()),
          as.person().value(),
          as.framework(),
          as.calendar(),
          content,
          previous,
          hash);
      for (StoredValue storedValue : of(as.sequence())) {
        add(
            value,
            partnership.value(),
            id(number),
            place,
            storedValue.id(),
            storedValue.salt().orElseThrow().array(),
            storedValue.content().orElseThrow().array());
        pendingBytes += storedValue.content().orElseThrow().array().length;
      }
      pendingBytes += content.length;
      if (pendingBytes > BATCH_BYTES) {
        flush(statements);
      }
      previous = hash;
    }
  }

  private List<StoredValue> of(long sequence) {
    List<StoredValue> of = new ArrayList<>(values);
    of.removeIf(v -> v.sequence() != sequence);
    return of;
  }

  private static byte[] opened(StoredEntry as, int number) {
    String content = as.content().utf8();
    return content
        .replaceFirst("\"reference\":\"[^\"]*\"", "\"reference\":\"" + reference(number) + "\"")
        .getBytes(StandardCharsets.UTF_8);
  }

  private static void add(PreparedStatement statement, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    statement.addBatch();
  }
}
