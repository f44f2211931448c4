package org.candour.application.common.store.progress;

import org.candour.application.common.store.ReviewProgressRow;

/**
 * Criteria that one review of a case must all meet. An empty string is not applied.
 *
 * @param type the id of the review type
 * @param stage the name of the current stage
 * @param outcome the id of the option decided
 */
public record ReviewFilter(String type, String stage, String outcome) {
  public static final ReviewFilter NONE = new ReviewFilter("", "", "");

  public boolean matches(ReviewProgressRow row) {
    return (type.isEmpty() || type.equals(row.type()))
        && (stage.isEmpty() || stage.equals(row.stage()))
        && (outcome.isEmpty() || outcome.equals(row.outcome()));
  }
}
