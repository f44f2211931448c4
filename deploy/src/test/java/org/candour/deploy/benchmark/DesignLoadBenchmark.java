package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionService;
import org.candour.deploy.benchmark.SimulatedPageUser.Sample;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.persistence.CloseableStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs the design load: signed-in users of many partnerships each act every ten seconds, while one
 * more builds packs and imports history. Any error fails the run. Run by {@code deploy/measure
 * load}.
 */
@DisplayName("Benchmark of the design load")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class DesignLoadBenchmark {
  private static final Duration EVERY = Duration.ofSeconds(10);
  private static final int TARGET_MILLIS = 300;

  /** A partnership's first user is in the business unit, and the others take these in turn. */
  private static final List<String> PARTNERS = List.of("tom-ferris", "imran-qureshi", "priya-nair");

  private final int partnerships = HostedService.size("partnerships", 300);
  private final int cases = HostedService.size("cases", 150_000);
  private final int users = HostedService.size("users", 500);
  private final int seconds = HostedService.size("duration", 120);
  private final int warmUp = HostedService.size("warmup", 300);
  private final long began = System.nanoTime();

  @Test
  void users_act_while_one_partnership_builds_packs_and_imports() throws Exception {
    Path home = filledHome();
    try (HostedService service = HostedService.start(home)) {
      progress("started");
      // as a production database would be sized; the embedded one is sized for the demo
      assertThat(service.query("set global innodb_buffer_pool_size = 2147483648")).isEmpty();
      BusyPartnership busy =
          new BusyPartnership(service.running().door(), service.running().manager());
      List<SimulatedPageUser> signedIn = signIn(service);
      service.awaitFirstHeads();
      progress("signed in, and every tree head signed");
      run(service, busy, signedIn);
    }
  }

  /** Fills a data directory, unless the one that was named has been filled by an earlier run. */
  private Path filledHome() throws Exception {
    Optional<Path> kept =
        Optional.ofNullable(System.getProperty("candour.measure.data")).map(Path::of);
    if (kept.filter(Files::exists).isPresent()) {
      return kept.get();
    }
    Path home = HostedService.demo();
    progress("demo created");
    HostedService.fill(home, partnerships, cases / partnerships);
    progress("filled");
    return kept.isPresent() ? Files.move(home, kept.get()) : home;
  }

  private void progress(String what) {
    System.out.printf("%4d s: %s%n", Duration.ofNanos(System.nanoTime() - began).toSeconds(), what);
  }

  /** Begins the sessions in the database, because the demo signs in only its own users. */
  private List<SimulatedPageUser> signIn(HostedService service) {
    String references =
        "select reference from review_case where partnership = '%s' and not matter and status "
            .formatted(PartnershipCopier.partnership(1).value());
    List<String> open = service.query(references + "= 'open'").lines().toList();
    // four in five of the cases that the business unit opens are open ones
    List<String> opened = new ArrayList<>(open);
    opened.addAll(
        service.query(references + "<> 'open' limit " + open.size() / 4).lines().toList());
    DemoSignInClient door = service.running().door();
    // without a thread pool, whose hand-overs would take CPU time from the service
    HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();
    List<SimulatedPageUser> all = new ArrayList<>();
    try (CloseableStore store = service.running().openStore()) {
      Duration day = Duration.ofDays(1);
      SessionService sessions =
          new SessionService(
              store, InstantSource.system(), new SessionLimits(day, day, Duration.ZERO, day));
      for (int user = 0; user < users; user++) {
        int copy = user % partnerships + 1;
        boolean unit = user < partnerships;
        String name = unit ? SmallHeapService.MANAGER.id() : PARTNERS.get(user % PARTNERS.size());
        String session =
            sessions.begin(PartnershipCopier.person(name, copy), Optional.empty()).value();
        all.add(
            new SimulatedPageUser(
                PageClient.of(door, session).using(http),
                PartnershipCopier.partnership(copy),
                unit ? opened : List.of(),
                unit ? open : List.of(),
                user * 7_919L));
      }
    }
    Collections.shuffle(all, new Random(1));
    return all;
  }

  private void run(HostedService service, BusyPartnership busy, List<SimulatedPageUser> signedIn)
      throws Exception {
    long start = System.nanoTime();
    long from = start + TimeUnit.SECONDS.toNanos(warmUp);
    long until = from + TimeUnit.SECONDS.toNanos(seconds);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<List<Sample>>> acting = new ArrayList<>();
      Random random = new Random(1);
      for (int user = 0; user < users; user++) {
        // users arrive during the first half of the warm-up, each at a random moment of a cycle
        long cycles = (from - start) / 2 * user / users / EVERY.toNanos();
        long first = start + cycles * EVERY.toNanos() + random.nextLong(EVERY.toNanos());
        SimulatedPageUser next = signedIn.get(user);
        acting.add(threads.submit(() -> next.act(first, EVERY, until)));
      }
      TimeUnit.NANOSECONDS.sleep(from - System.nanoTime());
      HostedService.Usage before = service.usage();
      CacheUse cacheBefore = CacheUse.of(service.running().service());
      int logStart = Files.readString(service.running().gcLog()).length();
      Future<List<Double>> packs = threads.submit(() -> busy.buildPacks(until));
      Future<List<Double>> imports = threads.submit(() -> busy.importHistory(until));
      List<Sample> samples = new ArrayList<>();
      for (Future<List<Sample>> user : acting) {
        samples.addAll(user.get());
      }
      HostedService.Usage used = service.usage().since(before);
      // an overloaded service is still responding after the measured period
      double elapsed = (System.nanoTime() - from) / 1e9;
      System.out.printf(
          Locale.UK,
          "%s partnerships, %s cases, %d users, %d s after a warm-up of %d s; load average %.1f%n"
              + "CPU: service %.0f%% of a core, database %.0f%%; %s%n",
          service.query("select count(*) from partnership"),
          service.query("select count(*) from review_case where not matter"),
          users,
          seconds,
          warmUp,
          HostedService.loadAverage(),
          100 * used.service() / elapsed,
          100 * used.database() / elapsed,
          LoadProbe.heap(Files.readString(service.running().gcLog()).substring(logStart)));
      System.out.println(CacheUse.of(service.running().service()).describeSince(cacheBefore));
      report(samples, from);
      print("packs", packs.get());
      print("imports of " + BusyPartnership.ROWS + " reviews", imports.get());
      assertThat(samples.stream().flatMap(sample -> sample.error().stream()).limit(10)).isEmpty();
    } finally {
      threads.shutdownNow();
    }
  }

  private static void report(List<Sample> all, long from) {
    List<Sample> measured = all.stream().filter(sample -> sample.due() >= from).toList();
    System.out.printf(
        "%-24s %8s %8s %8s %8s %8s%n", "ms", "actions", "median", "p95", "slowest", "errors");
    measured.stream()
        .collect(Collectors.groupingBy(Sample::action, TreeMap::new, Collectors.toList()))
        .forEach(DesignLoadBenchmark::row);
    row("(warm-up)", all.stream().filter(sample -> sample.due() < from).toList());
    row("all", measured);
    System.out.printf(
        "the target of %d ms at p95 is %s%n",
        TARGET_MILLIS, percentile(measured, 95) < TARGET_MILLIS ? "met" : "MISSED");
  }

  private static void row(String action, List<Sample> samples) {
    System.out.printf(
        Locale.UK,
        "%-24s %8d %8.0f %8.0f %8.0f %8d%n",
        action,
        samples.size(),
        percentile(samples, 50),
        percentile(samples, 95),
        percentile(samples, 100),
        samples.stream().filter(sample -> sample.error().isPresent()).count());
  }

  private static double percentile(List<Sample> samples, int percent) {
    double[] sorted = samples.stream().mapToDouble(Sample::millis).sorted().toArray();
    return sorted.length == 0 ? Double.NaN : sorted[(sorted.length * percent + 99) / 100 - 1];
  }

  private static void print(String what, List<Double> seconds) {
    System.out.printf(
        Locale.UK,
        "%d %s, median %.1f s%n",
        seconds.size(),
        what,
        Throughput.median(seconds.stream().mapToDouble(Double::doubleValue).toArray()));
  }
}
