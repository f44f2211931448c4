package org.candour.deploy.benchmark;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.candour.deploy.launch.RunningService;

/** One reading of a service's Prometheus metrics. */
record ScrapedMetrics(String text) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  static ScrapedMetrics of(RunningService service) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(service.metrics()).build();
    return new ScrapedMetrics(
        PageClient.expect(HTTP.send(request, BodyHandlers.ofString()), 200).body());
  }

  /** Returns a metric's values by its first label, summed over any other labels. */
  Map<String, Double> byLabel(String metric) {
    Map<String, Double> values = new TreeMap<>();
    Pattern.compile("(?m)^" + metric + "\\{\\w+=\"([^\"]*)\".*} (\\S+)$")
        .matcher(text)
        .results()
        .forEach(line -> values.merge(line.group(1), Double.valueOf(line.group(2)), Double::sum));
    return values;
  }

  /** Returns 0 if the series does not exist yet. */
  double value(String metric, String label) {
    return byLabel(metric).getOrDefault(label, 0.0);
  }
}
