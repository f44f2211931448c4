package org.candour.persistence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.journal.RefusalEntry;
import org.candour.application.common.store.CaseRowFixture;
import org.candour.application.common.store.RefusalRow;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.StoredValue;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.domain.journal.HashChain;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlFailureException;
import org.candour.proof.ByteString;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.VerificationReport;

/**
 * Test fixture: a partnership with an intact audit trail, made up of cases, personal values, signed
 * tree heads and their external copy. Tests tamper with it as an administrator who has dropped the
 * triggers.
 */
public final class AuditTrailFixture {
  public static final Instant BEGAN = TestStore.NOW;

  private final TestStore db;
  public final PartnershipId partnership;
  public final TreeHeadDirectory folder;
  public SigningKey key = SigningKey.generate();
  private Instant now = BEGAN;
  private final Map<String, ByteString> heads = new HashMap<>();
  private final Map<String, Long> places = new HashMap<>();

  private AuditTrailFixture(TestStore db) {
    this.db = db;
    this.partnership = new PartnershipId("ledger-" + db.here().value());
    this.folder = new TreeHeadDirectory(externalHeadsDirectory());
  }

  private static Path externalHeadsDirectory() {
    try {
      return Files.createTempDirectory(Files.createDirectories(Path.of("target")), "heads-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates two cases, the first with four entries, all covered by two signed tree heads. */
  public static AuditTrailFixture on(TestStore db) {
    AuditTrailFixture ledger = new AuditTrailFixture(db);
    ledger.open();
    String first = ledger.openCase();
    ledger.facts(first, "Alex");
    ledger.facts(first, "Sam");
    ledger.signHead();
    ledger.facts(first, "Kim");
    ledger.openCase();
    ledger.signHead();
    return ledger;
  }

  private void open() {
    ByteString text = ByteString.utf8("name: " + partnership);
    db.run(
        tx -> {
          tx.partnerships().open(partnership, "Ledger", BEGAN);
          tx.partnerships()
              .publish(
                  partnership,
                  new StoredFramework(1, LocalDate.of(2026, 1, 1), text, text.sha256(), BEGAN));
          tx.partnerships()
              .saveCalendar(partnership, new StoredCalendar(1, BEGAN, ByteString.utf8("")));
        });
  }

  public void later(Duration by) {
    now = now.plus(by);
  }

  public TreeHeadSigner signing() {
    return new TreeHeadSigner(db.store(), key, folder, InstantSource.fixed(now));
  }

  /** Advances the clock by five minutes and signs a tree head. */
  public TreeHeadSigner.SigningResult signHead() {
    later(Duration.ofMinutes(5));
    return signing().signIfChanged(partnership);
  }

  public String openCase() {
    String id = TestStore.id();
    db.run(
        tx -> {
          String reference = "L-2026-%04d".formatted(tx.cases().nextReference(partnership, 2026));
          tx.journals()
              .append(
                  partnership,
                  entry(id, "{\"kind\":\"case-opened\",\"reference\":\"" + reference + "\"}"),
                  List.of());
          tx.cases()
              .open(
                  partnership,
                  CaseRowFixture.of(
                      id,
                      reference,
                      now,
                      "rapid",
                      "open",
                      Optional.empty(),
                      now,
                      ByteString.utf8(""),
                      "one"),
                  TestStore.NO_ROWS);
        });
    return id;
  }

  /** Appends an entry with one personal value and returns the value's id. */
  public String facts(String id, String name) {
    ByteString salt = ByteString.utf8("0123456789abcdef");
    ByteString content = ByteString.utf8("{\"is\":\"text\",\"text\":\"" + name + "\"}");
    String value = TestStore.id();
    String commitment = ByteString.of(HashChain.commitment(salt.array(), content.array())).hex();
    StoredEntry entry =
        entry(
            id,
            "{\"kind\":\"facts-recorded\",\"answers\":{\"name\":{\"is\":\"personal\",\"id\":\""
                + value
                + "\",\"commitment\":\""
                + commitment
                + "\"}}}");
    db.run(
        tx ->
            tx.journals()
                .append(
                    partnership,
                    entry,
                    List.of(StoredValue.of(value, id, entry.sequence(), salt, content))));
    return value;
  }

  /** Records that this rule refused a command from Sam. */
  public void refuse(String rule) {
    RefusalRow refusal =
        new RefusalRow(TestStore.SAM, now, "Decide", Optional.empty(), List.of(rule), false);
    db.run(
        tx ->
            tx.journals()
                .append(
                    partnership,
                    RefusalEntry.next(
                        partnership,
                        tx.journals().newest(partnership, RefusalEntry.SUBJECT, 1, 0).stream()
                            .findFirst(),
                        tx.partnerships().newest(partnership).orElseThrow(),
                        refusal,
                        now),
                    List.of()));
  }

  public StoredEntry entry(String id, String what) {
    long sequence = places.merge(id, 1L, Long::sum);
    ByteString previous = heads.getOrDefault(id, ByteString.of(HashChain.start()));
    StoredEntry entry = entry(id, sequence, previous, what);
    heads.put(id, entry.hash());
    return entry;
  }

  public StoredEntry entry(String id, long sequence, ByteString previous, String what) {
    ByteString content =
        ByteString.utf8(
            "{\"stamp\":{\"happened\":\""
                + now
                + "\",\"recorded\":\""
                + now
                + "\",\"by\":{\"person\":\"sam\"},\"framework\":1,\"calendar\":1},\"what\":"
                + what
                + ",\"verdict\":{\"criteria\":{},\"marks\":[]}}");
    String kind = what.substring(9, what.indexOf('"', 9));
    return new StoredEntry(
        id,
        "case",
        sequence,
        kind,
        1,
        now,
        Optional.empty(),
        now,
        TestStore.SAM,
        1,
        1,
        content,
        previous,
        ByteString.of(
            HashChain.next(
                previous.array(), partnership.value(), id, sequence, 1, content.array())));
  }

  public List<StoredEntry> entries(String id) {
    return db.get(tx -> tx.journals().of(partnership, id));
  }

  /** Returns the cases, oldest first. */
  public List<String> cases() {
    return db.store()
        .withSql(
            sql ->
                sql.strings(
                    "select id from review_case where partnership = ? order by id",
                    List.of(partnership.value())));
  }

  public String first() {
    return cases().get(0);
  }

  /** Runs the verification command as the runtime user. */
  public VerificationReport check() {
    return check(folder);
  }

  public VerificationReport check(TreeHeadDirectory heads) {
    try (Connection runtime = db.server().asRuntimeUser()) {
      runtime.setAutoCommit(false);
      return AuditTrailCheckCommand.check(new Sql(runtime), partnership, heads);
    } catch (SQLException e) {
      throw new SqlFailureException(e);
    }
  }

  /**
   * Executes the statements as an administrator, with triggers and foreign keys disabled, then
   * restores the triggers.
   */
  public void tamper(String... statements) {
    tamper(db, partnership, statements);
  }

  /** The same for any partnership. */
  public static void tamper(TestStore db, PartnershipId partnership, String... statements) {
    try (Connection owner = db.server().asOwner();
        Statement statement = owner.createStatement()) {
      Map<String, String> triggers = triggers(owner, String.join(" ", statements));
      statement.execute("set foreign_key_checks = 0");
      for (String name : triggers.keySet()) {
        statement.execute("drop trigger " + name);
      }
      try {
        for (String statementText : statements) {
          statement.execute(statementText.replace(":p", "partnership = '" + partnership + "'"));
        }
      } finally {
        for (String trigger : triggers.values()) {
          statement.execute(trigger);
        }
      }
    } catch (SQLException e) {
      throw new SqlFailureException(e);
    }
  }

  /** Returns the definitions of the triggers on the tables that the statements name. */
  private static Map<String, String> triggers(Connection owner, String statements) {
    Sql sql = new Sql(owner);
    List<String> names =
        sql.strings(
            "select trigger_name from information_schema.triggers where trigger_schema ="
                + " database() and instr(?, event_object_table) > 0",
            List.of(statements));
    Map<String, String> triggers = new HashMap<>();
    for (String name : names) {
      triggers.put(
          name,
          sql.query("show create trigger " + name, row -> row.getString(3), List.of()).get(0));
    }
    return triggers;
  }
}
