package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAccumulator;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.junit.jupiter.api.function.Executable;

/** A demo partnership that builds one 300-page pack after another, and imports history. */
final class BusyPartnership implements AutoCloseable {
  private static final int ROWS = 1_000;
  private static final Duration BETWEEN_IMPORTS = Duration.ofSeconds(10);

  private final DemoSignInClient door;
  private final JobWatcher jobs;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final DoubleAccumulator packWait = new DoubleAccumulator(Math::max, 0);
  private final List<Double> packSeconds = new CopyOnWriteArrayList<>();
  private final List<Double> importSeconds = new CopyOnWriteArrayList<>();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private Optional<SimulatedAgencyUser> nextPack = Optional.empty();

  BusyPartnership(DemoSignInClient door, JobWatcher jobs) {
    this.jobs = jobs;
    this.door = door;
  }

  /** Uploads the first pack's files beforehand, so that it is requested as reminders begin. */
  void prepareFirstPack() throws IOException, InterruptedException {
    nextPack = Optional.of(caseWithFiles(PageClient.of(door, SmallHeapService.MANAGER)));
  }

  /** Works until it is closed. */
  void start() throws IOException, InterruptedException {
    PageClient manager = PageClient.of(door, SmallHeapService.MANAGER);
    // not the user who builds packs, because a user runs one heavy request at a time
    TestApiClient api =
        HostedService.api(
            door, new DemoSignInClient.Person(SmallHeapService.PARTNERSHIP, "martin-ellery"));
    repeat(() -> buildPack(manager));
    repeat(() -> importHistory(api));
  }

  private void repeat(Executable work) {
    threads.execute(
        () -> {
          try {
            while (!threads.isShutdown()) {
              work.execute();
            }
          } catch (Throwable failure) {
            errors.add(failure);
          }
        });
  }

  /** Each pack needs a new case, because a later pack of the same case is only a supplement. */
  private SimulatedAgencyUser caseWithFiles(PageClient manager)
      throws IOException, InterruptedException {
    SimulatedAgencyUser agency = SimulatedAgencyUser.asked(door);
    PackPapers.answers(agency);
    PackPapers.attaches(manager, agency.aCase() + "/files");
    return agency;
  }

  private void buildPack(PageClient manager) throws IOException, InterruptedException {
    SimulatedAgencyUser agency = nextPack.isPresent() ? nextPack.get() : caseWithFiles(manager);
    nextPack = Optional.empty();
    long begin = System.nanoTime();
    String pack = manager.send(agency.answer().replaceFirst("/steps/.*", "/packs"), Map.of());
    boolean waiting = true;
    while (waiting) {
      waiting = manager.page(pack).contains("waiting to start") && !jobs.isBuildingPack();
      packWait.accumulate((System.nanoTime() - begin) / 1e9);
      Thread.sleep(500);
    }
    String page = PackPapers.awaitPack(manager, pack);
    packSeconds.add((System.nanoTime() - begin) / 1e9);
    try (InputStream file = manager.file(PageClient.link(page, "[^\"]+/pdf"));
        PDDocument pdf = Loader.loadPDF(file.readAllBytes())) {
      assertThat(pdf.getNumberOfPages()).as("pages").isBetween(260, 350);
    }
  }

  /** Imports a file of new reviews, and waits until the next is due. */
  private void importHistory(TestApiClient api) throws InterruptedException {
    long begin = System.nanoTime();
    StringBuilder csv = new StringBuilder("Reference,Title,Type,Referred\r\n");
    for (int row = 0; row < ROWS; row++) {
      csv.append(
          "OLD-%d-%d,Child %d,%s,%s\r\n"
              .formatted(
                  begin, row, row, "child-rapid-review", LocalDate.of(2015, 1, 1).plusDays(row)));
    }
    String file =
        Base64.getEncoder().encodeToString(csv.toString().getBytes(StandardCharsets.UTF_8));
    JsonNode result =
        api.post(
                "/partnerships/" + SmallHeapService.PARTNERSHIP + "/history/import/reviews",
                "{'save': true, 'file': '" + file + "'}")
            .expectStatus(200)
            .body();
    assertThat(result.path("taken").size()).isEqualTo(ROWS);
    importSeconds.add((System.nanoTime() - begin) / 1e9);
    TimeUnit.NANOSECONDS.sleep(begin + BETWEEN_IMPORTS.toNanos() - System.nanoTime());
  }

  /** Returns the most seconds that a pack has waited for a worker, or is still waiting. */
  double longestPackWait() {
    return packWait.get();
  }

  List<Throwable> errors() {
    return List.copyOf(errors);
  }

  String describe() {
    return String.format(
        Locale.UK,
        "%d packs, median %.1f s, longest wait to begin %.1f s; %d imports of %d reviews, median %.1f s",
        packSeconds.size(),
        median(packSeconds),
        longestPackWait(),
        importSeconds.size(),
        ROWS,
        median(importSeconds));
  }

  private static double median(List<Double> seconds) {
    return seconds.isEmpty()
        ? Double.NaN
        : Throughput.median(seconds.stream().mapToDouble(Double::doubleValue).toArray());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
