package org.candour.web.cases.returns;

import java.util.List;
import org.candour.web.cases.CaseHeader;

/**
 * View model of a case's Returns tab.
 *
 * @param confirmation what the request or chase just submitted did; at most one
 * @param accessUrl the page that lists who can see the case; empty if the user may not open it
 */
public record ReturnsPage(
    CaseHeader head,
    List<RequestConfirmation> confirmation,
    List<Section> sections,
    boolean mailMissing,
    String accessUrl) {

  /**
   * A step that agencies answer.
   *
   * @param caption the review and the step, if the case has more than one section
   * @param action the URL that chases are posted to
   * @param requestUrl the URL of the request form; empty if the user cannot ask more agencies
   * @param chaseAll the label of the button that chases all; empty unless several can be chased
   */
  public record Section(
      String step,
      String caption,
      String heading,
      List<ReturnRow> rows,
      String action,
      String requestUrl,
      String chaseAll) {}
}
