package org.candour.web.policy.builder;

import java.util.List;
import org.candour.web.common.Link;
import org.candour.web.policy.diagram.Diagram;

/**
 * View model of the pathway editor.
 *
 * @param changes the draft's latest changes, newest first
 * @param changeCount the number of all its changes
 * @param points the errors and warnings in this review type
 * @param passed the checks that found nothing
 * @param assumption what the sample dates assume
 */
public record PathwayPage(
    EditorHeader header,
    Diagram diagram,
    List<EditorHeader.Revision> changes,
    int changeCount,
    List<Point> points,
    List<String> passed,
    List<DueDate> dates,
    String assumption,
    List<Link> links,
    String draft,
    String sandbox) {

  /** An error or warning, with the page that fixes it. */
  public record Point(String text, String href, boolean error) {}

  /**
   * A step's due date in the sample case.
   *
   * @param was the date before the draft; empty if it is unchanged
   */
  public record DueDate(String step, String date, String was) {}
}
