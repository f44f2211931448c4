package org.candour.application.records.privacy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.RetentionRules;

/** Restates a policy's retention periods for a reader outside the partnership. */
final class RetentionSummary {
  private static final String CASE_ENDS = " after the case ends";

  private RetentionSummary() {}

  /** Lists the types of review and matter that have a period, then the other kinds of record. */
  static List<PrivacyNotice.Retention> of(Framework policy) {
    Map<String, String> types = new LinkedHashMap<>();
    policy.reviews().values().forEach(type -> types.put(type.id(), type.name()));
    return of(policy.retention(), types);
  }

  static List<PrivacyNotice.Retention> of(RetentionRules rules, Map<String, String> typeNames) {
    List<PrivacyNotice.Retention> rows = new ArrayList<>();
    typeNames.forEach(
        (type, name) ->
            rules
                .ofMatter(type)
                .ifPresent(period -> rows.add(row(name, Optional.of(period), CASE_ENDS))));
    Optional<RetentionRules.RetentionPeriod> general =
        rules.cases().stream()
            .filter(period -> period.reviews().isEmpty())
            .max(Comparator.comparingInt(RetentionRules.RetentionPeriod::months));
    rows.add(
        row(
            rows.isEmpty() ? "Cases with a review" : "Cases with any other review",
            general,
            CASE_ENDS));
    rows.add(row("Referrals that lead to no review", rules.withoutReview(), CASE_ENDS));
    rows.add(row("Meeting papers", rules.meetings(), " after the meeting"));
    rows.add(row("Users’ details", rules.people(), " after their last role ends"));
    return rows;
  }

  private static PrivacyNotice.Retention row(
      String records, Optional<RetentionRules.RetentionPeriod> period, String from) {
    return new PrivacyNotice.Retention(records, period.map(set -> set.displayText() + from));
  }
}
