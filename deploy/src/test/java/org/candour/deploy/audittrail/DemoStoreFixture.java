package org.candour.deploy.audittrail;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.application.Casework;
import org.candour.application.audittrail.CaseExportService;
import org.candour.application.audittrail.TreeHeadSigner;
import org.candour.application.cases.CaseView;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.Outcome;
import org.candour.application.command.ReferralCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.request.ReferenceDataCache;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.demo.DemoSeeder;
import org.candour.deploy.demo.NoOpFilesAndPacks;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.OnDate;
import org.candour.persistence.AuditTrailCheckCommand;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.proof.ExportVerifier;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.VerificationReport;

/**
 * Test fixture: the service without its application server, on the embedded database, with the demo
 * cases.
 */
record DemoStoreFixture(
    CloseableStore store,
    Casework casework,
    TreeHeadSigner heads,
    CaseExportService exports,
    TreeHeadDirectory folder)
    implements AutoCloseable {

  static DemoStoreFixture create() throws IOException {
    InstantSource clock = InstantSource.system();
    YamlPolicyTexts texts = new YamlPolicyTexts();
    ReferenceDataCache cache = new ReferenceDataCache(texts);
    CloseableStore store =
        StandaloneStoreFactory.open(
            setting("jdbc.url"), setting("jdbc.user"), setting("jdbc.password"), 2);
    Casework casework = new Casework(store, cache, clock);
    new DemoSeeder(
            null,
            new PartnershipProvisioner(store, texts, clock),
            casework,
            new NoOpFilesAndPacks(),
            clock)
        .open();
    TreeHeadDirectory folder = new TreeHeadDirectory(Path.of(setting("heads.folder")));
    SigningKey key = SigningKey.ofPem(Files.readString(Path.of(setting("heads.key"))));
    TreeHeadSigner heads = new TreeHeadSigner(store, key, folder, clock);
    return new DemoStoreFixture(
        store, casework, heads, new CaseExportService(store, cache, clock, heads), folder);
  }

  @Override
  public void close() {
    store.close();
  }

  private static String setting(String name) {
    return System.getProperty("candour." + name);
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
                store.inTransaction(tx -> tx.appointments().people(partnership)).stream()
                    .map(row -> new TenantUser(partnership, row.person())));
  }

  String verified(String partnerships) {
    return AuditTrailCheckCommand.run(
        setting("jdbc.url"),
        setting("jdbc.user"),
        setting("jdbc.password"),
        partnerships,
        setting("heads.folder"));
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
                        "subject", new Value.Choice("child"),
                        "subject-name", new Value.Text(name),
                        "born", new Value.Moment(new OnDate(LocalDate.of(2024, 3, 11))),
                        "died", new Value.YesNo(false),
                        "seriously-harmed", new Value.YesNo(true),
                        "abuse", new Value.Choice("suspected"),
                        "place", new Value.Choice("our-area")),
                    Map.of("reason", new Value.Text(name + " was taken to hospital."))),
                keyed("refer-" + System.nanoTime())));
  }

  static CommandOptions keyed(String key) {
    return new CommandOptions(
        CommandOptions.now().basis(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(key));
  }

  static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new AssertionError(outcome);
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
    return DriverManager.getConnection(
        setting("jdbc.url"), setting("jdbc.user"), setting("jdbc.password"));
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
    for (String column : columns) {
      String[] names = column.split(" ", -1);
      if (count(
              "select count(*) from "
                  + names[0]
                  + " where instr(cast("
                  + names[1]
                  + " as binary), '"
                  + name
                  + "') > 0")
          > 0) {
        found.add(column);
      }
    }
    return found;
  }
}
