package org.candour.deploy.vulnerabilities;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Reads a feed of advisories: a directory of JSON files, a ZIP of them, or the URL of such a ZIP.
 * It is streamed entry by entry, and nothing is written to disk.
 *
 * @param maxAdvisoryBytes the maximum size of an advisory in bytes; a larger one is passed on as
 *     empty
 * @param maxTotalBytes the maximum total uncompressed size in bytes; a larger feed is refused
 */
record AdvisoryFeedReader(long maxAdvisoryBytes, long maxTotalBytes) {
  /**
   * Limits that suit OSV's feeds: about 100,000 entries for Maven and npm together, mostly of a few
   * kB.
   */
  static final AdvisoryFeedReader LIMITS = new AdvisoryFeedReader(8L << 20, 6L << 30);

  private static final Set<String> THIS_COMPUTER = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String WHAT_TO_DO =
      " Give a directory of OSV files, a zip of them, or the HTTPS URL of such a zip.";

  /** The overhead charged per entry, so that a feed of empty entries also reaches the limit. */
  private static final int ENTRY = 512;

  void each(String where, Consumer<Optional<byte[]>> reader) throws VulnerabilityScanException {
    try {
      if (where.matches("(?i)https?:.*")) {
        try (InputStream zip = download(URI.create(where))) {
          zip(where, zip, reader);
        }
      } else if (Files.isDirectory(Path.of(where))) {
        folder(Path.of(where), reader);
      } else if (Files.isRegularFile(Path.of(where))) {
        try (InputStream zip = Files.newInputStream(Path.of(where))) {
          zip(where, zip, reader);
        }
      } else {
        throw new VulnerabilityScanException("There is no feed " + where + "." + WHAT_TO_DO);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new VulnerabilityScanException("Reading the feed " + where + " was interrupted.");
    } catch (IOException | UncheckedIOException | IllegalArgumentException broken) {
      throw new VulnerabilityScanException(
          "The feed " + where + " could not be read completely." + WHAT_TO_DO);
    }
  }

  private static InputStream download(URI zip)
      throws VulnerabilityScanException, IOException, InterruptedException {
    if (!"https".equalsIgnoreCase(zip.getScheme())
        && !THIS_COMPUTER.contains(String.valueOf(zip.getHost()))) {
      throw new VulnerabilityScanException(
          "The feed " + zip + " could be altered in transit: use https.");
    }
    HttpResponse<InputStream> answer =
        HttpClient.newBuilder()
            .connectTimeout(PATIENCE)
            .build()
            .send(
                HttpRequest.newBuilder(zip).timeout(PATIENCE).build(),
                HttpResponse.BodyHandlers.ofInputStream());
    if (answer.statusCode() != 200) {
      answer.body().close();
      throw new VulnerabilityScanException(
          "The feed " + zip + " returned HTTP " + answer.statusCode() + "." + WHAT_TO_DO);
    }
    return answer.body();
  }

  private void folder(Path folder, Consumer<Optional<byte[]>> reader)
      throws IOException, VulnerabilityScanException {
    List<Path> files;
    try (Stream<Path> found = Files.walk(folder)) {
      files = found.filter(file -> isJson(file.toString()) && Files.isRegularFile(file)).toList();
    }
    for (Path file : files) {
      reader.accept(
          Files.size(file) > maxAdvisoryBytes
              ? Optional.empty()
              : Optional.of(Files.readAllBytes(file)));
    }
  }

  private void zip(String where, InputStream zip, Consumer<Optional<byte[]>> reader)
      throws IOException, VulnerabilityScanException {
    long left = maxTotalBytes;
    ZipInputStream entries = new ZipInputStream(zip);
    for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
      byte[] read = entries.readNBytes(Math.toIntExact(maxAdvisoryBytes + 1));
      left -= read.length + ENTRY;
      // The rest of an oversized entry has to be decompressed to skip it, so it counts too.
      byte[] rest = read;
      while (rest.length > 0 && read.length > maxAdvisoryBytes && left >= 0) {
        rest = entries.readNBytes(1 << 16);
        left -= rest.length;
      }
      if (left < 0) {
        throw new VulnerabilityScanException(
            "The feed " + where + " is too large, and may be a zip bomb.");
      }
      if (isJson(entry.getName())) {
        reader.accept(read.length > maxAdvisoryBytes ? Optional.empty() : Optional.of(read));
      }
    }
  }

  private static boolean isJson(String name) {
    return name.endsWith(".json");
  }
}
