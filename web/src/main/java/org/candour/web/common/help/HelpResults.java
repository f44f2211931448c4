package org.candour.web.common.help;

import java.util.List;
import org.candour.web.common.Link;

/**
 * View model for a search of the user guide.
 *
 * @param error why the query was not searched for, or empty if it was
 * @param results best first
 */
public record HelpResults(String query, String error, List<Result> results) {
  /** A section that matches, with the title of its page. */
  public record Result(Link section, String title, Excerpt excerpt) {}

  static HelpResults refused(String query, String error) {
    return new HelpResults(query, error, List.of());
  }
}
