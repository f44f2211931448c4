package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.candour.application.Casework;
import org.candour.application.cases.files.FileKeyRewrapper;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.persistence.jpa.JdbcUrl;
import org.candour.proof.ByteString;

/**
 * One partnership of 500 cases on a fixed working day, copied from the demo, whose pages are opened
 * with cold case caches. It has open and overdue actions, imported history, 200 waiting referrals,
 * one referred text and a reviewer's draft.
 */
final class BudgetPartnership implements AutoCloseable {
  static final int CASES = 500;

  private static final PartnershipId MODEL = new PartnershipId(SmallHeapService.PARTNERSHIP);
  private static final int COPY = 1;
  private static final InstantSource CLOCK = InstantSource.fixed(DemoFixture.START);

  private final TestDatabase database;
  private final PartnershipCopier copier;
  private final CloseableStore store;
  private final PolicyTextService texts = parsingOnce(InstallationFixture.TEXTS);
  private final AssessmentMeter assessments = new AssessmentMeter();

  /** What one request cost. */
  record Cost(int status, List<StatementMeter.Sent> statements, int assessments) {
    long rows() {
      return statements.stream().mapToLong(StatementMeter.Sent::rows).sum();
    }
  }

  BudgetPartnership() throws Exception {
    // not a reused database, because the tables' statistics options are changed
    database = TestDatabase.withoutTables().migrate();
    copier = new PartnershipCopier(database.owner());
    try (DemoFixture demo = DemoFixture.withHistory(database, MODEL)) {
      demo.runScripts(MODEL, "page-budget");
      demo.runScripts(MODEL, "reviewer-overview");
      demo.casework.backfills().backfillSummaries(MODEL);
      copier.copy(COPY, CASES);
      HostedService.publishFramework(
          demo.installation.store(), PartnershipCopier.partnership(COPY));
    }
    rewrapFileKeys();
    copyReferredText();
    fillReferralInbox();
    makeEveryCaseNewToTheBoard();
    updateStatistics();
    DatabaseLogin runtime = database.runtime();
    store =
        StandaloneStoreFactory.open(
            StatementMeter.install(planningAsInProduction(runtime.url())),
            runtime.user(),
            runtime.password(),
            2);
    countFigures();
  }

  /**
   * Beside 300 other partnerships the optimiser never chooses to scan a table, but here it might.
   * It would also count its first look at the unused statistics tables as rows read.
   */
  private static String planningAsInProduction(String url) {
    String withoutScans = JdbcUrl.withVariable(url, "optimizer_scan_setup_cost", "100000");
    return JdbcUrl.withVariable(withoutScans, "use_stat_tables", "NEVER");
  }

  /** Each partnership has its own key, so the copied files cannot be read without this. */
  private void rewrapFileKeys() throws SQLException, GeneralSecurityException {
    FileKeys keys = DemoFixture.STORAGE.keys();
    PartnershipId copy = PartnershipCopier.partnership(COPY);
    try (Connection connection = database.connect();
        PreparedStatement select =
            connection.prepareStatement(
                "select id, sealed_key from attached_file where partnership = ? and sealed_key is not null");
        PreparedStatement update =
            connection.prepareStatement(
                "update attached_file set sealed_key = ? where partnership = ? and id = ?")) {
      select.setString(1, copy.value());
      try (ResultSet files = select.executeQuery()) {
        while (files.next()) {
          ByteString sealed = ByteString.of(files.getBytes(2));
          update.setBytes(
              1,
              FileKeyRewrapper.of(files.getString(1), sealed, keys.of(MODEL), keys.of(copy))
                  .array());
          update.setString(2, copy.value());
          update.setString(3, files.getString(1));
          update.executeUpdate();
        }
      }
    }
  }

  /** Copies the task of the newest case, which the script added. */
  private void copyReferredText() throws SQLException {
    try (Connection connection = database.connect()) {
      PartnershipCopier.execute(
          connection,
          ("insert into disclosure_task (partnership, subject, place, case_id, body, person)"
                  + " select '%s', subject, place, case_id, body, person from disclosure_task"
                  + " where person = '' order by subject desc limit 1")
              .formatted(PartnershipCopier.partnership(COPY).value()));
    }
  }

  private void fillReferralInbox() throws SQLException {
    try (Connection connection = database.connect()) {
      PartnershipCopier.execute(
          connection,
          ("insert into public_referral (partnership, reference, review_type, framework,"
                  + " received_at, state, held, matched, reason) select partnership, concat('R-', seq),"
                  + " 'rapid', max(version), '2026-06-01', 'WAITING', false, true, ''"
                  + " from framework, seq_1_to_200 where partnership = '%s' group by partnership, seq")
              .formatted(PartnershipCopier.partnership(COPY).value()));
    }
  }

  /**
   * Indexes each case as if it had an exception and a dropped action, and the board had never met
   * to hear of them.
   */
  private void makeEveryCaseNewToTheBoard() throws SQLException {
    try (Connection connection = database.connect()) {
      PartnershipCopier.execute(
          connection,
          "update case_summary set exception_on = '2026-06-10', dropped_on = '2026-06-10'");
    }
  }

  /** Multiplies the closed cases, with their actions and parties, and the imported reviews. */
  void multiplyHistory(int times) throws SQLException {
    copier.multiplyHistory(COPY, times);
    updateStatistics();
    countFigures();
  }

  /** The copies bypass the repositories, so this does what they and the hourly job would. */
  private void countFigures() throws SQLException {
    try (Connection connection = database.connect()) {
      PartnershipCopier.execute(connection, "update board_figures set revision = revision + 1");
    }
    newNode().boardOverview().refreshFigures(PartnershipCopier.partnership(COPY));
  }

  /** Statistics from every page, where the server would sample, give the same plans each time. */
  private void updateStatistics() throws SQLException {
    try (Connection connection = database.connect()) {
      for (String table :
          PartnershipCopier.strings(
              connection,
              "select table_name from information_schema.tables where table_schema = database()")) {
        if (!PartnershipCopier.strings(connection, "select 1 from " + table + " limit 1")
            .isEmpty()) {
          PartnershipCopier.execute(
              connection,
              "alter table %s stats_persistent = 1, stats_auto_recalc = 0, stats_sample_pages = 65535"
                  .formatted(table));
          PartnershipCopier.execute(connection, "analyze table " + table);
        }
      }
    }
  }

  /** Counts the partnership's rows of a table that meet a condition. */
  int count(String table, String condition) throws SQLException {
    try (Connection connection = database.connect()) {
      return Integer.parseInt(
          PartnershipCopier.strings(
                  connection,
                  "select count(*) from %s where partnership = '%s' and %s"
                      .formatted(table, PartnershipCopier.partnership(COPY).value(), condition))
              .get(0));
    }
  }

  int referredTexts() {
    return newNode().referredTexts().list(user(SmallHeapService.MANAGER.id())).orElseThrow().size();
  }

  PrimaryRole roleOf(String demoUser) {
    return newNode().partnerships().resolveCaller(user(demoUser)).orElseThrow().role();
  }

  /** Sends a request to a node that has read the reference data and nothing else. */
  Cost measure(String demoUser, ToIntFunction<InProcessPages> request) {
    Casework node = newNode();
    assertThat(node.partnerships().resolveCaller(user(demoUser))).isPresent();
    InProcessPages pages = new InProcessPages(node, CLOCK, user(demoUser));
    AtomicInteger status = new AtomicInteger();
    int before = assessments.total();
    List<StatementMeter.Sent> sent =
        StatementMeter.during(() -> status.set(request.applyAsInt(pages)));
    return new Cost(status.get(), sent, assessments.total() - before);
  }

  /** Measures a run of the reminder job that finds nothing new to send. */
  Cost measureReminders() {
    newNode().reminders().enqueue(PartnershipCopier.partnership(COPY));
    Casework node = newNode();
    int before = assessments.total();
    List<StatementMeter.Sent> sent =
        StatementMeter.during(() -> node.reminders().enqueue(PartnershipCopier.partnership(COPY)));
    return new Cost(0, sent, assessments.total() - before);
  }

  private Casework newNode() {
    return new Casework(store, new ReferenceDataCache(texts), CLOCK, DemoFixture.STORAGE);
  }

  private static TenantUser user(String demoUser) {
    return new TenantUser(
        PartnershipCopier.partnership(COPY), PartnershipCopier.person(demoUser, COPY));
  }

  /** Lets every node share the parsed frameworks, which take longer than any page. */
  private static PolicyTextService parsingOnce(PolicyTextService texts) {
    Map<List<Object>, Object> parsed = new HashMap<>();
    return (PolicyTextService)
        Proxy.newProxyInstance(
            PolicyTextService.class.getClassLoader(),
            new Class<?>[] {PolicyTextService.class},
            (proxy, method, arguments) -> {
              if (method.getReturnType() != Framework.class) {
                return method.invoke(texts, arguments);
              }
              List<Object> key = List.of(method, List.of(arguments));
              if (!parsed.containsKey(key)) {
                parsed.put(key, method.invoke(texts, arguments));
              }
              return parsed.get(key);
            });
  }

  @Override
  public void close() {
    assessments.close();
    store.close();
  }
}
