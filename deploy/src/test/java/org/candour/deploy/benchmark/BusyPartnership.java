package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.DemoSignInClient;

/** A demo partnership that builds one 300-page pack after another, and imports history. */
record BusyPartnership(DemoSignInClient door, PageClient manager) {
  static final int ROWS = 1_000;
  private static final Duration BETWEEN_IMPORTS = Duration.ofSeconds(10);

  /**
   * Returns the seconds that each pack took. The last one may end after {@code until}. Each is for
   * a new case with its own files, because a later pack of the same case is only a supplement.
   */
  List<Double> buildPacks(long until) throws Exception {
    List<Double> seconds = new ArrayList<>();
    while (System.nanoTime() < until) {
      SimulatedAgencyUser agency = SimulatedAgencyUser.asked(door);
      PackBenchmark.answers(agency);
      PackBenchmark.attaches(manager, agency.aCase() + "/files");
      long begin = System.nanoTime();
      String pack = manager.send(agency.answer().replaceFirst("/steps/.*", "/packs"), Map.of());
      String page = PackBenchmark.awaitPack(manager, pack);
      seconds.add((System.nanoTime() - begin) / 1e9);
      try (InputStream file = manager.file(PageClient.link(page, "[^\"]+/pdf"));
          PDDocument pdf = Loader.loadPDF(file.readAllBytes())) {
        assertThat(pdf.getNumberOfPages()).as("pages").isBetween(260, 350);
      }
    }
    return seconds;
  }

  /** Imports a file of new reviews every ten seconds, and returns the seconds that each took. */
  List<Double> importHistory(long until) throws Exception {
    // not the user who builds packs, because a user runs one heavy request at a time
    TestApiClient api =
        HostedService.api(
            door, new DemoSignInClient.Person(SmallHeapService.PARTNERSHIP, "martin-ellery"));
    List<Double> seconds = new ArrayList<>();
    for (long begin = System.nanoTime(); begin < until; begin = System.nanoTime()) {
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
      seconds.add((System.nanoTime() - begin) / 1e9);
      TimeUnit.NANOSECONDS.sleep(begin + BETWEEN_IMPORTS.toNanos() - System.nanoTime());
    }
    return seconds;
  }
}
