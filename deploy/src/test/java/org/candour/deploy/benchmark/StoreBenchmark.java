package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.DueFilter;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks case operations, including the engine, against plain JDBC on the same rows. Also
 * measures the overdue page at 1,000 and 20,000 open cases, and the work list at 150,000. Run by
 * {@code deploy/measure store}.
 */
@DisplayName("Benchmark of the store")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class StoreBenchmark {
  private static final Duration RUN = Duration.ofSeconds(2);
  private static final int RUNS = 3;

  private static final ListRows.WorkFilter EVERYBODYS =
      new ListRows.WorkFilter(false, ListRows.WorkFilter.Due.ALL);
  private static final ListRows.WorkFilter OWN =
      new ListRows.WorkFilter(true, ListRows.WorkFilter.Due.ALL);

  /** An agency user, who can access only some cases. */
  private static final PersonId CONTACT = new PersonId("tom-ferris");

  private static final Duration YEAR = Duration.ofDays(365);

  /** A case operation through the service, and its equivalent on one plain JDBC connection. */
  private record Pair(String what, Runnable service, Consumer<PlainJdbcBaseline> raw) {}

  @Test
  void each_beside_plain_jdbc() throws Exception {
    try (StoreBenchmarkFixture ground = StoreBenchmarkFixture.create();
        Connection connection = StoreBenchmarkFixture.connect()) {
      ground.seed();
      size(ground, connection);
      String opened = ground.open().id();
      ground.record(0);
      List<PlainJdbcBaseline> raws = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        raws.add(PlainJdbcBaseline.after(opened, CaseRowsSnapshot.id(0)));
      }
      AccessLogOverhead.withDistinctReads(ground.store()).print("opened anew");
      AccessLogOverhead.withRepeatedReads(ground.store()).print("opened again within the minute");
      compare(pairs(ground), raws, connection);
      pages(ground, raws.get(0));
      workLists(ground);
      for (PlainJdbcBaseline raw : raws) {
        raw.close();
      }
    }
  }

  private static List<Pair> pairs(StoreBenchmarkFixture ground) {
    AtomicInteger next = new AtomicInteger();
    int half = StoreBenchmarkFixture.FEW / 2;
    // each side has its own cases, so that neither lengthens the other's journals
    return List.of(
        new Pair(
            "read a case",
            () -> ground.read(next.getAndIncrement() % half),
            raw -> raw.read(half + next.getAndIncrement() % half)),
        new Pair(
            "record an entry",
            () -> ground.record(next.getAndIncrement() % half),
            raw -> raw.record(half + next.getAndIncrement() % half)),
        new Pair("open a case", ground::open, PlainJdbcBaseline::open));
  }

  private static void compare(List<Pair> pairs, List<PlainJdbcBaseline> raws, Connection connection)
      throws Exception {
    print("%-18s %7s %12s %12s %8s  statements", "", "threads", "a second", "plain JDBC", "share");
    for (Pair pair : pairs) {
      Runnable plain = () -> pair.raw().accept(raws.get(0));
      Throughput.perSecond(RUN, List.of(pair.service()));
      Throughput.perSecond(RUN, List.of(plain));
      String statements =
          statements(connection, pair.service()) + " and " + statements(connection, plain);
      for (int threads : new int[] {1, 4}) {
        double[] service = new double[RUNS];
        double[] raw = new double[RUNS];
        double[] share = new double[RUNS];
        for (int run = 0; run < RUNS; run++) {
          service[run] = Throughput.perSecond(RUN, Collections.nCopies(threads, pair.service()));
          raw[run] =
              Throughput.perSecond(
                  RUN,
                  raws.subList(0, threads).stream()
                      .<Runnable>map(otherRaw -> () -> pair.raw().accept(otherRaw))
                      .toList());
          share[run] = service[run] / raw[run];
        }
        print(
            "%-18s %7d %,12.0f %,12.0f %7.0f%%  %s",
            pair.what(),
            threads,
            Throughput.median(service),
            Throughput.median(raw),
            100 * Throughput.median(share),
            statements);
      }
    }
  }

  /** Measures the page in two partnerships alternately, so that each ratio comes from one run. */
  private static void pages(StoreBenchmarkFixture ground, PlainJdbcBaseline raw) throws Exception {
    print("%-26s %14s %14s %7s", "milliseconds", "1,000 cases", "20,000 cases", "times");
    for (int threads : new int[] {1, 4}) {
      page("overdue page, " + threads + " threads", threads, in -> overdue(ground, in));
    }
    page("overdue page, plain JDBC", 1, in -> raw.overduePage(in, inAYear()));
  }

  private static void workLists(StoreBenchmarkFixture ground) throws Exception {
    ground.seedLists();
    ListService lists = ground.casework().lists();
    print("%-26s %14s %14s %7s", "milliseconds", "1,000 cases", "150,000 cases", "times");
    work(
        "work list, 1 thread",
        1,
        in -> lists.work(StoreBenchmarkFixture.user(in), EVERYBODYS, 1).due());
    work("  4 threads", 4, in -> lists.work(StoreBenchmarkFixture.user(in), EVERYBODYS, 1).due());
    work("  one's own", 1, in -> lists.work(StoreBenchmarkFixture.user(in), OWN, 1).due());
    work(
        "  of an agency",
        1,
        in -> lists.work(new TenantUser(new PartnershipId(in), CONTACT), EVERYBODYS, 1).due());
    work(
        "  programs, capped",
        1,
        in ->
            lists
                .workCapped(
                    StoreBenchmarkFixture.user(in),
                    false,
                    ListRows.WorkFilter.Ownership.CURRENT_TASKS,
                    1)
                .due());
    work(
        "  whole totals (programs)",
        1,
        in -> lists.work(StoreBenchmarkFixture.user(in), false, 1).due());
  }

  private static void work(String what, int threads, Function<String, ListRows.Page<?>> list)
      throws Exception {
    Consumer<String> page = in -> assertEquals(PAGE, list.apply(in).rows().size(), what);
    millis(threads, () -> page.accept(StoreBenchmarkFixture.SHORT_LIST));
    page(what, threads, StoreBenchmarkFixture.SHORT_LIST, StoreBenchmarkFixture.LONG_LIST, page);
  }

  private static void page(String what, int threads, Consumer<String> page) throws Exception {
    page(what, threads, StoreBenchmarkFixture.SMALL, StoreBenchmarkFixture.LARGE, page);
  }

  private static void page(String what, int threads, String few, String many, Consumer<String> page)
      throws Exception {
    double[] small = new double[RUNS];
    double[] large = new double[RUNS];
    double[] times = new double[RUNS];
    for (int run = 0; run < RUNS; run++) {
      small[run] = millis(threads, () -> page.accept(few));
      large[run] = millis(threads, () -> page.accept(many));
      times[run] = large[run] / small[run];
    }
    print(
        "%-26s %,14.2f %,14.2f %7.2f",
        what, Throughput.median(small), Throughput.median(large), Throughput.median(times));
  }

  private static double millis(int threads, Runnable page) throws Exception {
    return 1e3 * threads / Throughput.perSecond(RUN, Collections.nCopies(threads, page));
  }

  /** Returns a time by which every deadline of the copied cases has passed. */
  private static Instant inAYear() {
    return Instant.now().plus(YEAR);
  }

  /** Reads one page of overdue rows. */
  private static final int PAGE = 25;

  private static void overdue(StoreBenchmarkFixture ground, String in) {
    int rows =
        ground
            .store()
            .inTransaction(
                tx ->
                    tx.dueDates()
                        .list(
                            new PartnershipId(in),
                            StoreBenchmarkFixture.team(),
                            DueFilter.overdueAt(inAYear()),
                            1))
            .size();
    if (rows != PAGE) {
      throw new IllegalStateException("a page of " + rows);
    }
  }

  /** Reports the storage size. By now all but a handful of the cases are copies. */
  private static void size(StoreBenchmarkFixture ground, Connection connection)
      throws SQLException {
    double cases = StoreBenchmarkFixture.FEW + StoreBenchmarkFixture.MANY;
    print("%-26s %14s %14s", "a case", "rows", "bytes");
    long all = 0;
    for (String table : CaseRowsSnapshot.names()) {
      number(connection, "analyze table " + table, 1);
      long bytes = number(connection, BYTES + "'" + table + "'", 2);
      all += bytes;
      print("  %-24s %14.1f %,14.0f", table, ground.rows(table), bytes / cases);
    }
    print("  %-24s %14.1f %,14.0f", "with its indexes", ground.rows(""), all / cases);
  }

  private static final String BYTES =
      "select table_name, data_length + index_length from information_schema.tables"
          + " where table_schema = database() and table_name = ";

  /** Returns the server's statement count for this work. The server has no other clients. */
  private static long statements(Connection connection, Runnable work) throws SQLException {
    long before = sent(connection);
    work.run();
    return sent(connection) - before;
  }

  private static long sent(Connection connection) throws SQLException {
    long sent = 0;
    try (Statement statement = connection.createStatement();
        ResultSet found =
            statement.executeQuery(
                "show global status where variable_name in"
                    + " ('Com_select', 'Com_insert', 'Com_update', 'Com_delete')")) {
      while (found.next()) {
        sent += found.getLong(2);
      }
    }
    return sent;
  }

  private static long number(Connection connection, String sql, int column) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      found.next();
      return column == 1 ? 0 : found.getLong(column);
    }
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.UK, format, values));
  }
}
