package org.candour.deploy.journey;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/** How people tell their case from others: its reference, and whom it is about. */
record CaseName(String reference, String subject) {
  private static final Pattern REFERENCE = Pattern.compile("\\b[A-Z0-9-]+-\\d{4}-\\d{4}\\b");

  /** Reads it from the banner that a case's own pages have. */
  static Optional<CaseName> on(Page page) {
    Element banner = page.main().selectFirst(".cd-identity");
    return banner == null
        ? Optional.empty()
        : REFERENCE
            .matcher(banner.text())
            .results()
            .findFirst()
            .map(found -> new CaseName(found.group(), banner.select("h1").text()));
  }

  boolean isIn(String text) {
    return text.contains(reference) || text.contains(subject);
  }
}
