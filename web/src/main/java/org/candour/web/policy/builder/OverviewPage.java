package org.candour.web.policy.builder;

import java.util.List;
import org.candour.web.common.Link;

/**
 * View model of an overview: one table, or one for each review type.
 *
 * @param actions the buttons above the tables
 */
public record OverviewPage(
    EditorHeader header, List<String> headings, List<Table> tables, List<Link> actions) {

  /** A table with its caption. */
  public record Table(String caption, List<Line> lines) {}

  /** A row, headed by a link to the form that changes it. */
  public record Line(Link link, List<String> cells) {}
}
