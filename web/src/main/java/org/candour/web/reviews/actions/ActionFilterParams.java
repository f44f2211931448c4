package org.candour.web.reviews.actions;

import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.web.common.Urls;

/** Converts between query parameters and the filter of the action list. */
final class ActionFilterParams {
  private static final int MAX_TEXT_LENGTH = 200;

  private ActionFilterParams() {}

  static ActionSearchCriteria of(String agency, String type, String which, String text) {
    String wanted = text.strip();
    return new ActionSearchCriteria(
        agency,
        type,
        ProgressFilter.of(which),
        wanted.codePointCount(0, wanted.length()) <= MAX_TEXT_LENGTH
            ? wanted
            : wanted.substring(0, wanted.offsetByCodePoints(0, MAX_TEXT_LENGTH)));
  }

  /** Formats the filter as a query string. */
  static String toQueryString(ActionSearchCriteria criteria) {
    return "?agency="
        + Urls.encode(criteria.agency())
        + "&type="
        + Urls.encode(criteria.type())
        + "&which="
        + criteria.which().code()
        + "&text="
        + Urls.encode(criteria.text());
  }
}
