package org.candour.web.records.erasure;

import java.util.List;
import org.candour.web.common.form.ErrorSummary;

/**
 * The list of stored data and its confirmation page.
 *
 * @param items the items to choose from, or the chosen ones on the confirmation page
 * @param key the idempotency key
 */
public record StoredDataPage(
    String title,
    String action,
    String back,
    List<Choice> items,
    ImpactSummary impact,
    String reason,
    String key,
    ErrorSummary errors) {

  /** One checkbox. */
  public record Choice(String id, String label, String detail, boolean checked) {}
}
