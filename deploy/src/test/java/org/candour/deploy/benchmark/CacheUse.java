package org.candour.deploy.benchmark;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Locale;
import org.candour.deploy.launch.RunningService;

/** A reading of the assessment cache's metrics. */
record CacheUse(double hits, double misses, double usedBytes, double maxBytes) {
  static CacheUse of(RunningService service) throws IOException, InterruptedException {
    String metrics =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(service.metrics()).build(),
                HttpResponse.BodyHandlers.ofString())
            .body();
    return new CacheUse(
        value(metrics, "requests_total{result=\"hit\"}"),
        value(metrics, "requests_total{result=\"miss\"}"),
        value(metrics, "bytes{state=\"used\"}"),
        value(metrics, "bytes{state=\"max\"}"));
  }

  private static double value(String metrics, String series) {
    String name = "candour_assessment_cache_" + series;
    return metrics
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }

  String describeSince(CacheUse before) {
    double reused = hits - before.hits;
    double needed = reused + misses - before.misses;
    return String.format(
        Locale.UK,
        "assessment cache: %.0f%% of %,.0f assessments reused; %.0f of %.0f MB",
        100 * reused / needed,
        needed,
        usedBytes / 1e6,
        maxBytes / 1e6);
  }
}
