package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.EvidenceFixture.MANAGER;
import static org.candour.deploy.fixture.Commands.done;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the cost of a download of 3 reviews, and of 30 with 500 files. */
@Tag("database")
@Tag("long")
@DisplayName("The evidence for a busy year")
class EvidenceVolumeTest {
  /** A quarter of the heap in which the largest pack can be built. */
  private static final long MAX_EXTRA_HEAP = 128L << 20;

  private static final List<String> WORDS =
      List.of("audit", "ward", "care", "plan", "visit", "record", "staff", "review", "the", "was");

  @AutoClose private final EvidenceFixture fixture = new EvidenceFixture();
  private final Random random = new Random(1);

  @Test
  void thirty_reviews_and_500_files_are_streamed_in_little_memory(@TempDir Path folder)
      throws Exception {
    for (int review = 0; review < 30; review++) {
      addReview(review, review < 20 ? 17 : 16);
      if (review == 2 || review == 29) {
        Path file = folder.resolve(review + ".zip");
        long extraHeap = measure(review + 1, file);

        assertThat(extraHeap).isLessThan(MAX_EXTRA_HEAP);
        try (ZipFile zip = new ZipFile(file.toFile())) {
          assertThat(zip.size()).isEqualTo(review == 2 ? 52 : 501);
        }
      }
    }
  }

  private void addReview(int number, int files) {
    String name = "Ann Zeb" + (char) ('a' + number / 6) + "ling" + (char) ('a' + number % 6);
    String reference = fixture.review(name, "discharge");
    String action =
        "{ what: %s, measure: %s, agency: mkuh, by: T+30 }".formatted(text(20), text(12));
    String lines =
        """
        - { do: agree-actions, review: review-1, recommends: %s, actions: [%s, %s, %s] }
        - { do: record-finding, review: review-1, text: %s, themes: [recording] }
        """
            .formatted(text(25), action, action, action, text(40));
    fixture.demo.run(MANAGER, "- case of: " + name + "\n" + lines.repeat(3));
    for (int file = 0; file < files; file++) {
      fixture.attach(
          reference, 1 + file % 10, "Audit.txt", text(2_000).getBytes(StandardCharsets.UTF_8));
    }
  }

  private String text(int words) {
    return random
        .ints(words, 0, WORDS.size())
        .mapToObj(WORDS::get)
        .collect(Collectors.joining(" "));
  }

  /** Returns the most heap that a download keeps alive. Finding that takes a run of its own. */
  private long measure(int reviews, Path file) throws IOException {
    AtomicLong peak = new AtomicLong();
    long before = liveHeap();
    ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          sampler.scheduleWithFixedDelay(
              () -> peak.accumulateAndGet(liveHeap(), Math::max), 0, 500, TimeUnit.MILLISECONDS);
      download(file);
    } finally {
      sampler.shutdown();
    }
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long start = system.getProcessCpuTime();
    fixture.check(MANAGER, "");
    long checked = system.getProcessCpuTime();
    download(file);
    System.out.printf(
        "EVIDENCE %d reviews: check %d ms and download %d ms of processor time, %d kB, heap %d MB before and %d MB at peak%n",
        reviews,
        (checked - start) / 1_000_000,
        (system.getProcessCpuTime() - checked) / 1_000_000,
        Files.size(file) >> 10,
        before >> 20,
        peak.get() >> 20);
    return peak.get() - before;
  }

  private void download(Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      done(fixture.service.download(MANAGER, fixture.on(""), Map.of())).writeTo(out);
    }
  }

  private static long liveHeap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
