package org.candour.deploy.audittrail;

import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.words;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.Store;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.Schema;
import org.candour.proof.ExportVerifier;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.VerificationReport;

/**
 * Test fixture: the service without its application server, on the embedded database, with the demo
 * cases.
 */
record DemoStoreFixture(
    InstallationFixture installation,
    Casework casework,
    TreeHeadSigner heads,
    CaseExportService exports,
    TreeHeadDirectory folder)
    implements CaseworkFixture, AutoCloseable {

  static DemoStoreFixture on(DemoFixture demo) {
    Store store = demo.store;
    TreeHeadDirectory folder = new TreeHeadDirectory(demo.installation.heads());
    TreeHeadSigner heads = new TreeHeadSigner(store, SigningKey.generate(), folder, demo.clock);
    return new DemoStoreFixture(
        demo.installation,
        demo.casework,
        heads,
        new CaseExportService(store, demo.cache, demo.clock, heads),
        folder);
  }

  CloseableStore store() {
    return installation.store();
  }

  @Override
  public void close() {
    installation.close();
  }

  VerificationReport check(CaseExportService.Download file, PartnershipId partnership)
      throws IOException {
    return ExportVerifier.of(file.content().array(), folder.readExternalHeads(partnership.value()));
  }

  static String file(CaseExportService.Download zip, String name) throws IOException {
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip.content().array()))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().equals(name)) {
          return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
      }
    }
    throw new AssertionError("no " + name);
  }

  /** Returns every user who has a role. */
  Stream<TenantUser> everybody() {
    return heads.partnerships().stream()
        .flatMap(
            partnership ->
                store().inTransaction(tx -> tx.appointments().people(partnership)).stream()
                    .map(row -> new TenantUser(partnership, row.person())));
  }

  int verified(String partnerships) {
    return installation.verify(partnerships, installation.heads());
  }

  /** Refers a case in which this name appears twice. */
  CaseView refer(TenantUser user, String name) {
    return done(
        casework
            .cases()
            .refer(
                user,
                new ReferralCommand.Refer(
                    "child-rapid-review",
                    "mkcc",
                    Map.of(
                        "subject", choice("child"),
                        "subject-name", words(name),
                        "born", date(LocalDate.of(2024, 3, 11)),
                        "died", NO,
                        "seriously-harmed", YES,
                        "abuse", choice("suspected"),
                        "place", choice("our-area")),
                    Map.of("reason", words(name + " was taken to hospital."))),
                keyed("refer-" + System.nanoTime())));
  }

  static CommandOptions keyed(String key) {
    return NOW.withKey(Optional.of(key));
  }

  long count(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      found.next();
      return found.getLong(1);
    }
  }

  Connection connect() throws SQLException {
    DatabaseLogin runtime = installation.database().runtime();
    return DriverManager.getConnection(
        Schema.address(runtime.url(), runtime.user(), runtime.password()),
        runtime.user(),
        runtime.password());
  }

  /**
   * Returns every column, in every table that the service can read, whose bytes contain the name.
   */
  List<String> columnsContaining(String name) throws SQLException {
    List<String> columns = new ArrayList<>();
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet found =
            statement.executeQuery(
                "select table_name, column_name from information_schema.columns where table_schema"
                    + " = database() and data_type in ('varchar', 'char', 'text', 'longtext',"
                    + " 'blob', 'longblob', 'varbinary', 'mediumtext', 'mediumblob', 'json')")) {
      while (found.next()) {
        columns.add(found.getString(1) + " " + found.getString(2));
      }
    }
    List<String> found = new ArrayList<>();
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (String column : columns) {
        String[] names = column.split(" ", -1);
        try (ResultSet rows =
            statement.executeQuery(
                "select 1 from %s where instr(cast(%s as binary), '%s') > 0 limit 1"
                    .formatted(names[0], names[1], name))) {
          if (rows.next()) {
            found.add(column);
          }
        }
      }
    }
    return found;
  }
}
