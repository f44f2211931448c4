package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.persistence.jpa.JdbcUrl;
import org.flowable.cmmn.api.CmmnHistoryService;
import org.flowable.cmmn.api.CmmnRuntimeService;
import org.flowable.cmmn.api.CmmnTaskService;
import org.flowable.cmmn.engine.CmmnEngine;
import org.flowable.cmmn.engine.CmmnEngineConfiguration;
import org.flowable.common.engine.impl.history.HistoryLevel;
import org.flowable.dmn.api.DmnHistoryService;
import org.flowable.dmn.engine.DmnEngineConfiguration;
import org.flowable.dmn.engine.configurator.DmnEngineConfigurator;

/**
 * Flowable's case engine, tuned for this workload: a rapid review with a table of criteria, ten
 * tasks with due dates, and a decision that waits for a quorate meeting.
 */
final class FlowableSide implements BenchmarkedEngine {
  private static final String TENANT = "northshire";
  private static final List<String> FACTS = List.of("police", "health", "socialCare");
  private static final int TASKS = 9;

  /** Its own schema lacks these, and whole tables are read without them. */
  private static final List<String> INDEXES =
      List.of(
          "links_of_task on ACT_RU_IDENTITYLINK (TASK_ID_)",
          "variables_of_task on ACT_RU_VARIABLE (TASK_ID_)",
          "tasks_of_task on ACT_RU_TASK (PARENT_TASK_ID_)",
          "milestones_of_case on ACT_CMMN_HI_MIL_INST (CASE_INST_ID_)",
          "tasks_due on ACT_RU_TASK (TENANT_ID_, DUE_DATE_)");

  /** Beside the settings that the service gives its driver. */
  private static final Map<String, String> DRIVER =
      Map.of(
          "prepStmtCacheSize", "500",
          "cacheResultSetMetadata", "true",
          "maintainTimeStats", "false",
          "nullDatabaseMeansCurrent", "true");

  /** Kept here, or the level is forgotten with it. */
  private static final Logger LOG = Logger.getLogger("org.flowable");

  private final HikariDataSource pool = new HikariDataSource();
  private final AtomicLong references = new AtomicLong();
  private final CmmnEngine engine;
  private final CmmnRuntimeService cases;
  private final CmmnTaskService tasks;
  private final CmmnHistoryService history;
  private final DmnHistoryService decisions;

  FlowableSide(DatabaseLogin owner) throws SQLException {
    LOG.setLevel(Level.OFF); // what fails is thrown as well
    pool.setJdbcUrl(JdbcUrl.complete(JdbcUrl.with(owner.url(), DRIVER)));
    pool.setUsername(owner.user());
    pool.setPassword(owner.password());
    pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    pool.setAutoCommit(false); // or each transaction sends two messages more
    DmnEngineConfiguration tables = new DmnEngineConfiguration();
    tables.setHistoryEnabled(true);
    CmmnEngineConfiguration settings = new CmmnEngineConfiguration();
    settings.setDataSource(pool);
    settings.setDatabaseSchemaUpdate("true");
    settings.setHistoryLevel(HistoryLevel.FULL);
    settings.setDisableIdmEngine(true);
    settings.setAsyncExecutorActivate(false);
    settings.addConfigurator(new DmnEngineConfigurator().setDmnEngineConfiguration(tables));
    engine = settings.buildCmmnEngine();
    cases = engine.getCmmnRuntimeService();
    tasks = engine.getCmmnTaskService();
    history = engine.getCmmnHistoryService();
    decisions = tables.getDmnHistoryService();
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      for (String index : INDEXES) {
        statement.execute("create index " + index);
      }
    }
    engine
        .getCmmnRepositoryService()
        .createDeployment()
        .tenantId(TENANT)
        .addClasspathResource("beside/rapid-review.cmmn")
        .addClasspathResource("beside/threshold.dmn")
        .deploy();
  }

  @Override
  public String open() {
    Map<String, Object> facts =
        new HashMap<>(
            Map.of(
                "abuse", true,
                "died", false,
                "harmed", true,
                "lookedAfter", false,
                "months", 33,
                "agencies", 3));
    facts.put("referred", Date.from(Instant.now()));
    FACTS.forEach(fact -> facts.put(fact, false));
    return cases
        .createCaseInstanceBuilder()
        .caseDefinitionKey("rapidReview")
        .tenantId(TENANT)
        .businessKey("REF-" + references.incrementAndGet())
        .variables(facts)
        .start()
        .getId();
  }

  @Override
  public List<Runnable> entries(String id) {
    Stream<Runnable> steps =
        tasks.createTaskQuery().caseInstanceId(id).orderByTaskDueDate().asc().list().stream()
            .limit(ENTRIES - FACTS.size())
            .map(task -> () -> tasks.complete(task.getId(), Map.of(task.getName(), "Done.")));
    Stream<Runnable> facts = FACTS.stream().map(fact -> () -> cases.setVariable(id, fact, true));
    return Stream.concat(steps, facts).<Runnable>map(entry -> () -> untilDone(entry)).toList();
  }

  /** It leaves it to its caller to try again after a deadlock. */
  private static void untilDone(Runnable entry) {
    try {
      entry.run();
    } catch (RuntimeException e) {
      if (ExceptionUtils.indexOfType(e, SQLTransactionRollbackException.class) < 0) {
        throw e;
      }
      untilDone(entry);
    }
  }

  /** Variables are asked for apart: in one query with the case their whole table is read. */
  @Override
  public void read(String id) {
    assertEquals(id, cases.createCaseInstanceQuery().caseInstanceId(id).singleResult().getId());
    assertFalse(cases.getVariables(id).isEmpty());
    assertEquals(
        TASKS - ENTRIES + FACTS.size(), tasks.createTaskQuery().caseInstanceId(id).list().size());
    history.createHistoricMilestoneInstanceQuery().milestoneInstanceCaseInstanceId(id).list();
    Stream.of(
            cases.createPlanItemInstanceQuery().caseInstanceId(id).includeEnded(),
            history.createHistoricCaseInstanceQuery().caseInstanceId(id),
            history.createHistoricTaskInstanceQuery().caseInstanceId(id),
            history.createHistoricPlanItemInstanceQuery().planItemInstanceCaseInstanceId(id),
            history.createHistoricVariableInstanceQuery().caseInstanceId(id),
            decisions.createHistoricDecisionExecutionQuery().instanceId(id))
        .forEach(query -> assertFalse(query.list().isEmpty()));
  }

  @Override
  public void overdue() {
    assertEquals(
        PAGE,
        tasks
            .createTaskQuery()
            .taskTenantId(TENANT)
            .taskDueBefore(Date.from(Instant.now().plus(Duration.ofDays(365))))
            .orderByTaskDueDate()
            .asc()
            .listPage(0, PAGE)
            .size());
  }

  @Override
  public void close() {
    engine.close();
    pool.close();
  }
}
