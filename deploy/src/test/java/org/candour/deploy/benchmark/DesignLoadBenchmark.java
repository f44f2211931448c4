package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.candour.deploy.benchmark.LoadResult.Reading;
import org.candour.deploy.benchmark.SimulatedPageUser.Sample;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs the design load: signed-in users of many partnerships each act every ten seconds, while
 * reminders run and one more partnership builds packs and imports history. Each stage prints its
 * results, and failures are reported together at the end. Run by {@code deploy/measure load}.
 */
@DisplayName("Benchmark of the design load")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class DesignLoadBenchmark {
  private static final List<String> STAGES = List.of("required", "aim", "overload");
  private static final Duration EVERY = Duration.ofSeconds(10);
  private static final double TARGET_MILLIS = 500;
  private static final double SAVING_AIM_MILLIS = 150;
  private static final double SLOWEST_AIM_MILLIS = 1_000;
  private static final double LONGEST_READ_MILLIS = 6_000;
  private static final double LONGEST_JOB_WAIT_SECONDS = 60;

  /** How long the load continues after the last stage, if reminders have not finished. */
  private static final Duration LONGEST_SWEEP = Duration.ofMinutes(20);

  private final int partnerships = HostedService.size("partnerships", 300);
  private final int cases = HostedService.size("cases", 150_000);
  private final int users = HostedService.size("users", 1_000);
  private final int aimUsers = users * 2;
  private final Duration duration = Duration.ofSeconds(HostedService.size("duration", 120));
  private final Duration warmUp = Duration.ofSeconds(HostedService.size("warmup", 240));
  private final Set<String> stages =
      Set.of(System.getProperty("candour.measure.stages", String.join(",", STAGES)).split(","));
  private final SoftAssertions softly = new SoftAssertions();
  private final long began = System.nanoTime();

  @Test
  void users_act_during_reminders_packs_and_imports() throws Exception {
    assertThat(stages).as("STAGES").isSubsetOf(STAGES);
    Path home = filledHome();
    attempt(() -> runStages(home));
    progress("finished");
    softly.assertAll();
  }

  /** Records a failure and carries on, so that the later stages of a long run are not lost. */
  private void attempt(Executable stage) {
    try {
      stage.execute();
    } catch (Throwable failure) {
      progress("FAILED: " + failure);
      softly.fail("A stage did not finish", failure);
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

  private void runStages(Path home) throws Exception {
    try (LoadedNode node = LoadedNode.start(home, warmUp)) {
      prepare(node);
      Instant remindersBegan;
      FutureTask<Duration> email = new FutureTask<>(node.jobs()::timeAnEmail);
      try (LoadGenerator load = startLoad(node)) {
        warmUp(node, load);
        remindersBegan = startOtherWork(node);
        new Thread(email).start();
        if (stages.contains("required")) {
          required(node, load);
        }
        softly
            .assertThat(load.stop().stream().flatMap(sample -> sample.error().stream()).limit(10))
            .as("errors since the start, including the warm-up")
            .isEmpty();
      }
      if (stages.contains("aim")) {
        attempt(() -> aim(node));
      }
      if (stages.contains("overload")) {
        attempt(() -> overload(node));
      }
      attempt(() -> checkJobs(node, remindersBegan));
      attempt(() -> checkWaits(node, email));
    }
  }

  private void prepare(LoadedNode node) throws Exception {
    HostedService service = node.service();
    progress(
        "started in %d s, with %s partnerships and %s cases; its clock shows %s"
            .formatted(
                service.startTime().toSeconds(),
                service.query("select count(*) from partnership"),
                service.query("select count(*) from review_case where not matter"),
                service.now()));
    node.prepare(aimUsers, partnerships);
    progress("signed in, and every tree head signed");
  }

  private LoadGenerator startLoad(LoadedNode node) {
    return new LoadGenerator(node.users(users), EVERY, warmUp.dividedBy(2));
  }

  /**
   * Prints the last quarter of the warm-up, which gives the cost of requests alone. Later figures
   * include packs, which use whatever processor time is free.
   */
  private void warmUp(LoadedNode node, LoadGenerator load) throws Exception {
    Reading start = node.read();
    sleep(warmUp.multipliedBy(3).dividedBy(4));
    node.jobs().pauseSweeps();
    Reading from = node.read();
    LoadResult cold = new LoadResult(start, from, load.samples());
    progress(
        "warming up: p95 %.0f ms and %d reads refused so far"
            .formatted(cold.p95(), cold.refusals()));
    sleep(warmUp.dividedBy(4));
    LoadResult alone = new LoadResult(from, node.read(), load.samples());
    alone.print(users + " users alone, at the end of the warm-up");
  }

  private Instant startOtherWork(LoadedNode node) throws Exception {
    Instant remindersBegan = node.jobs().startReminders();
    node.busy().start();
    progress("reminders, packs and imports have begun");
    return remindersBegan;
  }

  /** Lets the load run for this long, and stops it. */
  private static LoadResult measure(LoadedNode node, LoadGenerator load, Duration length)
      throws Exception {
    Reading from = node.read();
    sleep(length);
    return new LoadResult(from, node.read(), load.stop());
  }

  private void required(LoadedNode node, LoadGenerator load) throws Exception {
    LoadResult result = measure(node, load, duration);
    result.print(users + " users, with reminders, packs and imports");
    System.out.println(
        CacheUse.of(result.to().metrics()).describeSince(CacheUse.of(result.from().metrics())));
    printVerdict("requirement", result);
    LoadResult saves = result.only(SimulatedPageUser.SAVE);
    printVerdict("requirement of a p95 for saving", saves.p95(), TARGET_MILLIS);
    printVerdict("aim of a p95 for saving", saves.p95(), SAVING_AIM_MILLIS);
    printVerdict("aim of a slowest action", result.slowest(), SLOWEST_AIM_MILLIS);
    progress("reminders have reached " + node.jobs().partnershipsVisited() + " partnerships");
    progress(node.service().mailServer().getReceivedMessages().length + " emails sent so far");
    softly.assertThat(result.p95()).as("p95 of %d users", users).isLessThan(TARGET_MILLIS);
    softly.assertThat(saves.samples()).as("saves of %d users", users).isNotEmpty();
    softly.assertThat(saves.p95()).as("p95 of saving").isLessThan(TARGET_MILLIS);
    softly.assertThat(result.refusals()).as("reads refused to %d users", users).isZero();
  }

  private void aim(LoadedNode node) throws Exception {
    try (LoadGenerator load = new LoadGenerator(node.users(aimUsers), EVERY, Duration.ZERO)) {
      sleep(duration.dividedBy(6)); // each added user first finds their cases on Home
      LoadResult result = measure(node, load, duration.dividedBy(2));
      result.print(aimUsers + " users, with the same work");
      printVerdict("aim", result);
      progress("reminders have reached " + node.jobs().partnershipsVisited() + " partnerships");
      softly.assertThat(result.errors()).as("errors of %d users", aimUsers).isEmpty();
    }
  }

  private static void printVerdict(String goal, LoadResult result) {
    boolean met =
        result.p95() < TARGET_MILLIS && result.refusals() == 0 && result.errors().isEmpty();
    System.out.printf(
        "the %s of a p95 under %.0f ms, with nothing refused and no errors, is %s%n",
        goal, TARGET_MILLIS, met ? "met" : "MISSED");
  }

  private static void printVerdict(String goal, double millis, double limit) {
    System.out.printf(
        "the %s under %.0f ms is %s%n", goal, limit, millis < limit ? "met" : "MISSED");
  }

  /** Doubles the rate of the aim, and then returns to the required load. */
  private void overload(LoadedNode node) throws Exception {
    List<SimulatedPageUser> all = node.users(aimUsers);
    all.forEach(SimulatedPageUser::forgetSaves);
    Reading from = node.read();
    try (LoadGenerator load = new LoadGenerator(all, EVERY.dividedBy(2), Duration.ZERO)) {
      double slowestProbe = probeHealth(node.service().running().service(), duration.dividedBy(4));
      LoadResult result = new LoadResult(from, node.read(), load.stop());
      result.print("overload");
      double slowestRead =
          result.samples().stream()
              .filter(sample -> !sample.action().equals(SimulatedPageUser.SAVE))
              .mapToDouble(Sample::millis)
              .max()
              .orElseThrow();
      System.out.printf(
          "slowest read %.0f ms; slowest health check with metrics %.0f ms%s%n",
          slowestRead,
          slowestProbe,
          result.refusals() == 0 ? "; the node carried this load without refusing a read" : "");
      softly.assertThat(result.errors()).as("errors and refused saves in overload").isEmpty();
      softly.assertThat(slowestRead).as("slowest read").isLessThan(LONGEST_READ_MILLIS);
      softly.assertThat(slowestProbe).as("slowest health check").isLessThan(LONGEST_READ_MILLIS);
    }
    try (LoadGenerator load = new LoadGenerator(node.users(users), EVERY, Duration.ZERO)) {
      LoadResult result = measure(node, load, duration.dividedBy(6));
      result.print(users + " users, straight after the overload");
      softly.assertThat(result.errors()).as("errors after the overload").isEmpty();
      softly.assertThat(result.refusals()).as("reads refused after the overload").isZero();
    }
    List<String> lost = new ArrayList<>();
    for (SimulatedPageUser user : all) {
      lost.addAll(user.lostSaves());
    }
    progress(
        "%d of %d saves during and after the overload were lost"
            .formatted(lost.size(), all.stream().mapToInt(SimulatedPageUser::saves).sum()));
    softly.assertThat(lost).as("lost saves").isEmpty();
  }

  /** Asks for readiness and metrics once a second, and returns the slowest time in milliseconds. */
  private double probeHealth(RunningService service, Duration length) throws Exception {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpRequest ready = HttpRequest.newBuilder(service.baseUrl().resolve("/health/ready")).build();
    long until = System.nanoTime() + length.toNanos();
    long slowest = 0;
    List<Integer> statuses = new ArrayList<>();
    for (long asked = System.nanoTime(); asked < until; asked = System.nanoTime()) {
      statuses.add(http.send(ready, BodyHandlers.discarding()).statusCode());
      ScrapedMetrics.of(service);
      slowest = Math.max(slowest, System.nanoTime() - asked);
      sleep(Duration.ofSeconds(1));
    }
    // outside the timed loop, because a soft assertion generates a class on first use
    softly.assertThat(statuses).as("readiness in overload").containsOnly(200);
    return slowest / 1e6;
  }

  /** Keeps the required load going until reminders have finished and heads have been signed. */
  private void checkJobs(LoadedNode node, Instant remindersBegan) throws Exception {
    JobWatcher jobs = node.jobs();
    long deadline = System.nanoTime() + LONGEST_SWEEP.toNanos();
    try (LoadGenerator load = new LoadGenerator(node.users(users), EVERY, Duration.ZERO)) {
      while (jobs.partnershipsVisited() < partnerships && System.nanoTime() < deadline) {
        sleep(Duration.ofSeconds(2));
      }
      Instant signedBy = remindersBegan.plus(jobs.signingInterval()).plusSeconds(60);
      while (jobs.headsSignedSince(remindersBegan) == 0
          && node.service().now().isBefore(signedBy)) {
        sleep(Duration.ofSeconds(2));
      }
      load.stop();
    }
    int heads = jobs.headsSignedSince(remindersBegan);
    System.out.printf(
        "%nreminders visited %d partnerships in %s s, and were queued in %d; %d tree heads signed%n",
        jobs.partnershipsVisited(), jobs.sweepSeconds(), jobs.partnershipsReminded(), heads);
    softly.assertThat(jobs.partnershipsVisited()).as("visited").isEqualTo(partnerships);
    softly.assertThat(jobs.partnershipsReminded()).as("reminded").isEqualTo(partnerships);
    softly.assertThat(heads).as("tree heads signed during the load").isPositive();
  }

  private void checkWaits(LoadedNode node, FutureTask<Duration> email) throws Exception {
    Map<String, Double> waits = node.jobs().longestWaits();
    System.out.println("longest wait of each job, in seconds: " + waits);
    softly.assertThat(waits).containsKeys("mail", "reminders", "pack-build", "tree-head-signing");
    waits.forEach(
        (job, wait) -> softly.assertThat(wait).as(job).isLessThan(LONGEST_JOB_WAIT_SECONDS));

    BusyPartnership busy = node.busy();
    System.out.println(busy.describe());
    softly.assertThat(busy.errors()).as("errors of packs and imports").isEmpty();
    softly
        .assertThat(busy.longestPackWait())
        .as("wait of a pack")
        .isPositive()
        .isLessThan(LONGEST_JOB_WAIT_SECONDS);

    double seconds = email.get().toMillis() / 1e3;
    System.out.printf("an email queued as reminders began was sent after %.0f s%n", seconds);
    softly.assertThat(seconds).as("email").isLessThan(LONGEST_JOB_WAIT_SECONDS);
  }

  private static void sleep(Duration length) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(length.toNanos());
  }

  private void progress(String what) {
    System.out.printf("%4d s: %s%n", Duration.ofNanos(System.nanoTime() - began).toSeconds(), what);
  }
}
