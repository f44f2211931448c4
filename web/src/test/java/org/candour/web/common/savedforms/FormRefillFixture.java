package org.candour.web.common.savedforms;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.people.auth.SavedForm;
import org.candour.domain.tenancy.PartnershipId;

/** Refills a page with submitted values, for form tests in other packages. */
public final class FormRefillFixture {
  private static final Instant NOW = Instant.parse("2026-03-16T10:00:00Z");

  private FormRefillFixture() {}

  /** Returns the page with the values that were submitted to that URL filled in. */
  public static String page(String page, String url, Map<String, List<String>> sent) {
    return RefilledForm.of(page, url, form(url, sent)).page();
  }

  static SavedForm form(String url, Map<String, List<String>> sent) {
    return new SavedForm(
        new PartnershipId("north"), "an-id", NOW, NOW.plusSeconds(60), url, "A page", sent);
  }
}
