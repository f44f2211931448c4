package org.candour.deploy.benchmark;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run of the HTTP load generator {@code wrk}, which takes little processor time from the
 * service that shares its machine.
 */
record WrkRun(long requests) {

  private static final Pattern REQUESTS = Pattern.compile("(\\d+) requests in ");

  /**
   * Requests the URL repeatedly.
   *
   * @throws IllegalStateException if a request failed or none completed
   */
  static WrkRun of(URI url, String header, int connections, Duration length)
      throws IOException, InterruptedException {
    Process wrk =
        new ProcessBuilder(
                "wrk",
                "--threads=1",
                "--connections=" + connections,
                "--duration=" + length.toSeconds(),
                "--timeout=60",
                "--header=" + header,
                url.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(wrk.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Matcher requests = REQUESTS.matcher(output);
    if (wrk.waitFor() != 0
        || output.contains("Non-2xx")
        || output.contains("Socket errors")
        || !requests.find()
        || requests.group(1).equals("0")) {
      throw new IllegalStateException(output);
    }
    return new WrkRun(Long.parseLong(requests.group(1)));
  }
}
