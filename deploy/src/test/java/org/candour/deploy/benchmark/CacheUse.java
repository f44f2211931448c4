package org.candour.deploy.benchmark;

import java.util.Locale;

/** A reading of the assessment cache's metrics. */
record CacheUse(double hits, double misses, double usedBytes, double maxBytes) {
  static CacheUse of(ScrapedMetrics metrics) {
    String requests = "candour_assessment_cache_requests_total";
    String bytes = "candour_assessment_cache_bytes";
    return new CacheUse(
        metrics.value(requests, "hit"),
        metrics.value(requests, "miss"),
        metrics.value(bytes, "used"),
        metrics.value(bytes, "max"));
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
