package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.candour.deploy.launch.DemoSignInClient;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks uploading and downloading large files and long lists as a browser does, on the
 * packaged service with a 512 MB heap. Run by {@code deploy/measure files}.
 */
@DisplayName("Benchmark of files")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class FileBenchmark {
  private static final int RUNS = 3;
  private static final int ENTRIES = 2_000;

  @Test
  void with_a_heap_of_512_megabytes() throws Exception {
    try (SmallHeapService running = SmallHeapService.start(Map.of())) {
      SimulatedAgencyUser agency = SimulatedAgencyUser.asked(running.door());
      PageClient manager = running.manager();
      double before = running.peakMemory();
      upload(manager, agency.aCase() + "/files", SampleUpload.noise(100));
      double uploaded = running.peakMemory();
      print("  memory of the service: %.0f MB before, %.0f MB at most", before, uploaded);
      chronology(running.door(), "ours.xlsx", SimulatedAgencyUser.workbook(ENTRIES));
      chronology(running.door(), "ours.csv", SimulatedAgencyUser.csv(ENTRIES));
      print(
          "  memory of the service: %.0f MB before, %.0f MB at most",
          uploaded, running.peakMemory());
    }
  }

  private static void upload(PageClient user, String files, SampleUpload file)
      throws IOException, InterruptedException {
    String hash = file.hash();
    double[] in = new double[RUNS];
    double[] out = new double[RUNS];
    for (int run = 0; run < RUNS; run++) {
      String name = "scans-" + run + ".pdf";
      long begin = System.nanoTime();
      user.send(files, "files", name, file, 303);
      in[run] = since(begin);
      String page = user.page(files);
      String line = page.substring(0, page.indexOf(">" + name + "<") + 1);
      String href = line.substring(line.lastIndexOf("href=\"") + 6).replaceFirst("\".*", "");
      begin = System.nanoTime();
      assertEquals(hash, SampleUpload.hash(user.file(href)));
      out[run] = since(begin);
    }
    print("a file of 100 MB: in %.1f s, out %.1f s", Throughput.median(in), Throughput.median(out));
  }

  /** Imports a spreadsheet as a user does: upload, preview, save. */
  private static void chronology(DemoSignInClient door, String name, SampleUpload sheet)
      throws IOException, InterruptedException {
    double[] read = new double[RUNS];
    double[] saved = new double[RUNS];
    for (int run = 0; run < RUNS; run++) {
      SimulatedAgencyUser agency = SimulatedAgencyUser.asked(door);
      long begin = System.nanoTime();
      String page = agency.upload(name, sheet);
      read[run] = since(begin);
      begin = System.nanoTime();
      agency.confirmImport(page);
      saved[run] = since(begin);
    }
    print(
        "%,d entries from %s: read in %.1f s and saved in %.1f s, the first time %.1f and %.1f s",
        ENTRIES, name, Throughput.median(read), Throughput.median(saved), read[0], saved[0]);
  }

  private static double since(long begin) {
    return (System.nanoTime() - begin) / 1e9;
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.UK, format, values));
  }
}
