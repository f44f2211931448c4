package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.launch.DatabaseClient;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks the service's store against a general-purpose case engine, alternating in one
 * database. In each round both open the same number of cases, advance them part-way and read them
 * all, so both always contain the same data. Run by {@code deploy/measure beside}.
 */
@DisplayName("Benchmark against a general-purpose case engine")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class EngineComparisonBenchmark {
  private static final int THREADS = 4;
  private static final int WARM = 2;
  private static final int RUNS = 3;

  /** Cases per round. A smaller number is only a smoke test: the JVM is cold. */
  private static final int CASES = Integer.getInteger("candour.measure.cases", 1_000);

  /** One engine and its cases. */
  private record Turn(BenchmarkedEngine side, List<String> cases) {
    Turn(BenchmarkedEngine side) {
      this(side, Collections.synchronizedList(new ArrayList<>()));
    }

    double open() throws Exception {
      return Throughput.perSecond(THREADS, CASES, i -> cases.add(side.open()));
    }

    double record() throws Exception {
      List<List<Runnable>> entries = newest(CASES).stream().map(side::entries).toList();
      entries.forEach(caseEntries -> assertEquals(BenchmarkedEngine.ENTRIES, caseEntries.size()));
      return BenchmarkedEngine.ENTRIES
          * Throughput.perSecond(THREADS, CASES, i -> entries.get(i).forEach(Runnable::run));
    }

    /** Reads each case once, oldest first, starting with none cached. */
    double readEach() throws Exception {
      side.aMinuteLater();
      side.forgetCases();
      return Throughput.perSecond(THREADS, cases.size(), i -> side.read(cases.get(i)));
    }

    /** Repeatedly reads the most recently read cases. */
    double readAgain() throws Exception {
      List<String> lately = newest(CASES / 2);
      return Throughput.perSecond(
          THREADS, 3 * CASES, i -> side.read(lately.get(i % lately.size())));
    }

    double overdue() throws Exception {
      return Throughput.perSecond(THREADS, 5 * CASES, i -> side.overdue());
    }

    private List<String> newest(int many) {
      return List.copyOf(cases.subList(cases.size() - many, cases.size()));
    }
  }

  private interface Work {
    double perSecond(Turn turn) throws Exception;
  }

  /** One operation, with each engine's throughput per second in every round. */
  private record Row(String what, Work work, List<Double> ours, List<Double> theirs) {
    Row(String what, Work work) {
      this(what, work, new ArrayList<>(), new ArrayList<>());
    }

    /**
     * Alternates which engine goes first, because the database is still flushing the previous
     * engine's writes.
     */
    void take(Turn candour, Turn flowable) throws Exception {
      if (ours.size() % 2 == 0) {
        ours.add(work.perSecond(candour));
        theirs.add(work.perSecond(flowable));
      } else {
        theirs.add(work.perSecond(flowable));
        ours.add(work.perSecond(candour));
      }
    }

    void print() {
      double[] times = runs().mapToDouble(i -> ours.get(i) / theirs.get(i)).sorted().toArray();
      System.out.printf(
          Locale.UK,
          "%-30s %,9.0f %,9.0f %7.2f   %.2f to %.2f%n",
          what,
          Throughput.median(runs().mapToDouble(ours::get).toArray()),
          Throughput.median(runs().mapToDouble(theirs::get).toArray()),
          Throughput.median(times),
          times[0],
          times[RUNS - 1]);
    }

    private static IntStream runs() {
      return IntStream.range(WARM, WARM + RUNS);
    }
  }

  @Test
  void both_by_turns() throws Exception {
    try (InstallationFixture database = InstallationFixture.start();
        BenchmarkedEngine candour = new CandourSide(database);
        BenchmarkedEngine flowable = flowable(database.database().owner())) {
      DatabaseClient server = new DatabaseClient(database.home().folder());
      // enough memory for both, or the engine with larger cases would wait for the disk
      assertEquals(
          "",
          server.query(
              "set global innodb_buffer_pool_size = 2 << 30, innodb_log_file_size = 512 << 20"));
      double oursBefore = kilobytes(server, OURS);
      double theirsBefore = kilobytes(server, THEIRS);
      compare(new Turn(candour), new Turn(flowable));
      int cases = (WARM + RUNS) * CASES;
      double ours = (kilobytes(server, OURS) - oursBefore) / cases;
      double flowableKilobytes = (kilobytes(server, THEIRS) - theirsBefore) / cases;
      System.out.printf(
          Locale.UK,
          "%-30s %9.1f %9.1f %7.2f%n",
          "kB a case, of %,d".formatted(cases),
          ours,
          flowableKilobytes,
          ours / flowableKilobytes);
    }
  }

  /** Loads the class by name, because it is compiled only when the build includes Flowable. */
  private static BenchmarkedEngine flowable(DatabaseLogin owner)
      throws ReflectiveOperationException {
    return Class.forName(BenchmarkedEngine.class.getPackageName() + ".FlowableSide")
        .asSubclass(BenchmarkedEngine.class)
        .getDeclaredConstructor(DatabaseLogin.class)
        .newInstance(owner);
  }

  private static void compare(Turn candour, Turn flowable) throws Exception {
    List<Row> rows =
        List.of(
            new Row("open a case", Turn::open),
            new Row("record an entry", Turn::record),
            new Row("a case whole, not read lately", Turn::readEach),
            new Row("a case whole, read lately", Turn::readAgain),
            new Row("the overdue page", Turn::overdue));
    for (int round = 0; round < WARM + RUNS; round++) {
      for (Row row : rows) {
        row.take(candour, flowable);
      }
    }
    System.out.printf(
        "%-30s %9s %9s %7s   %s%n",
        "a second, " + THREADS + " threads", "Candour", "Flowable", "times", "in single runs");
    rows.forEach(Row::print);
  }

  private static final String THEIRS = "table_name rlike '^(ACT|FLW)_'";
  private static final String OURS = "not " + THEIRS;

  /** Returns the size of these tables, including their indexes. */
  private static double kilobytes(DatabaseClient server, String tables) {
    String from = " from information_schema.tables where table_schema = 'candour' and " + tables;
    server.query(
        "use candour; analyze table " + server.query("select group_concat(table_name)" + from));
    return Long.parseLong(server.query("select sum(data_length + index_length)" + from)) / 1e3;
  }
}
