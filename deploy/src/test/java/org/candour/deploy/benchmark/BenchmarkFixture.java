package org.candour.deploy.benchmark;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.Ids;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.demo.DemoSeeder;
import org.candour.deploy.demo.NoOpFilesAndPacks;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;

/**
 * Benchmark fixture: the service without its application server, on the embedded database. It has
 * the demo partnerships, and a copy of one of them that has no cases yet.
 *
 * @param cases the rows of the open demo cases, from which to seed the copy
 */
record BenchmarkFixture(CloseableStore store, Casework casework, List<CaseRowsSnapshot> cases)
    implements AutoCloseable {
  static final String SMALL = "small";
  static final String MODEL = "mk-together";
  private static final PersonId PERSON = new PersonId("grace-adeyemi");

  /**
   * Returns the access scope whose lists are measured: a business unit member, who can access every
   * case.
   */
  static AccessScope team() {
    return new AccessScope(PERSON, true, Set.of(), LocalDate.now(ZoneOffset.UTC));
  }

  static BenchmarkFixture create() throws SQLException {
    InstantSource clock = InstantSource.system();
    YamlPolicyTexts texts = new YamlPolicyTexts();
    CloseableStore store =
        StandaloneStoreFactory.open(setting("url"), setting("user"), setting("password"), 6);
    Casework casework = new Casework(store, new ReferenceDataCache(texts), clock);
    // it reads no settings when called directly
    new DemoSeeder(
            null,
            new PartnershipProvisioner(store, texts, clock),
            casework,
            new NoOpFilesAndPacks(),
            clock)
        .open();
    BenchmarkFixture fixture = new BenchmarkFixture(store, casework, new ArrayList<>());
    fixture.copyPartnerships();
    return fixture;
  }

  static Connection connect() throws SQLException {
    Connection connection =
        DriverManager.getConnection(setting("url"), setting("user"), setting("password"));
    connection.setAutoCommit(false);
    return connection;
  }

  private static String setting(String name) {
    return BenchmarkDatabase.setting("candour.jdbc." + name);
  }

  private void copyPartnerships() throws SQLException {
    try (Connection connection = connect()) {
      copyPartnership(connection, SMALL);
      for (String id : openCases(connection)) {
        cases.add(CaseRowsSnapshot.of(connection, MODEL, id));
      }
      connection.commit();
    }
  }

  private static void copyPartnership(Connection connection, String copy) throws SQLException {
    for (String table : List.of("partnership", "framework", "calendar", "person", "appointment")) {
      CopiedTableRows.of(connection, table, "true", MODEL)
          .write(connection, (column, v) -> column.equals("partnership") ? copy : v);
    }
    copyJournal(connection, copy);
  }

  /** Copies the partnership's own journal, which authorises users to close its days. */
  private static void copyJournal(Connection connection, String copy) throws SQLException {
    String modelJournal = Ids.ofPartnership(new PartnershipId(MODEL));
    String copyJournalId = Ids.ofPartnership(new PartnershipId(copy));
    for (String table : List.of("subject", "journal_entry", "personal_value")) {
      String key = table.equals("subject") ? "id" : "subject";
      CopiedTableRows.of(connection, table, key + " = ?", MODEL, modelJournal)
          .write(
              connection,
              (column, v) ->
                  column.equals("partnership") ? copy : column.equals(key) ? copyJournalId : v);
    }
  }

  private static List<String> openCases(Connection connection) throws SQLException {
    List<String> ids = new ArrayList<>();
    try (PreparedStatement asked =
        connection.prepareStatement(
            "select id from review_case where partnership = ? and status = 'open'")) {
      asked.setString(1, MODEL);
      try (ResultSet found = asked.executeQuery()) {
        while (found.next()) {
          ids.add(found.getString(1));
        }
      }
    }
    return ids;
  }

  static TenantUser user(String partnership) {
    return new TenantUser(new PartnershipId(partnership), PERSON);
  }

  static CaseView done(Outcome<CaseView> outcome) {
    if (outcome instanceof Outcome.Done<CaseView> done) {
      return done.result();
    }
    throw new IllegalStateException(outcome.toString());
  }

  static final ReferralCommand.Refer REFERRAL =
      new ReferralCommand.Refer(
          "child-rapid-review",
          "mkcc",
          Map.of(
              "subject", new Value.Choice("child"),
              "subject-name", new Value.Text("Child Aspen"),
              "born", new Value.Moment(new OnDate(LocalDate.of(2024, 3, 11))),
              "died", new Value.YesNo(false),
              "seriously-harmed", new Value.YesNo(true),
              "abuse", new Value.Choice("suspected"),
              "place", new Value.Choice("our-area")),
          Map.of("reason", new Value.Text("Taken to hospital with unexplained injuries.")));

  @Override
  public void close() {
    store.close();
  }
}
