package org.candour.application.records.privacy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.tenancy.PartnershipId;

/**
 * What a privacy notice says about one partnership.
 *
 * @param details the ones that have been given, and not erased since
 * @param published whether the business unit chose to let anyone read it
 * @param isPublic whether anyone can read it, by that choice or through the public page or form
 * @param retention the periods in the policy in force
 */
public record PrivacyNotice(
    PartnershipId partnership,
    String name,
    Map<PrivacyDetail, String> details,
    boolean published,
    boolean isPublic,
    List<Retention> retention) {

  /**
   * How long one kind of record is kept.
   *
   * @param period such as "6 years after the meeting"; empty if the policy sets none
   */
  public record Retention(String records, Optional<String> period) {}

  public PrivacyNotice {
    details = Map.copyOf(details);
    retention = List.copyOf(retention);
  }

  /** Returns a detail, or an empty string if it has not been given. */
  public String text(PrivacyDetail detail) {
    return details.getOrDefault(detail, "");
  }

  /** Returns the required details that have not been given. */
  public List<PrivacyDetail> missing() {
    return Stream.of(PrivacyDetail.values())
        .filter(detail -> detail.required() && !details.containsKey(detail))
        .toList();
  }

  public boolean isComplete() {
    return missing().isEmpty();
  }
}
