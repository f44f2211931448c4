package org.candour.web.policy.builder;

import java.util.List;
import org.candour.web.common.Link;
import org.candour.web.common.form.Question;
import org.candour.web.policy.parts.PolicyFieldView;

/**
 * View model of a one-page form.
 *
 * @param returnTo the page to show after saving; empty for the usual one
 * @param summary the current settings, each with a link that changes it
 * @param buttons the other ways to save, with the value of each as its URL
 * @param preview the questions as users will see them, if this is the question builder
 */
public record BuilderPage(
    EditorHeader header,
    String action,
    String seen,
    String returnTo,
    String cancel,
    List<SummaryRow> summary,
    List<GroupView> groups,
    List<Link> buttons,
    List<Link> links,
    List<Question> preview) {

  /** A row of the summary list. */
  public record SummaryRow(String key, String value, String href) {}

  /**
   * A headed part of the form.
   *
   * @param recommended the recommended quorum, if one can be adopted here; otherwise empty
   */
  public record GroupView(
      String id,
      String title,
      String hint,
      List<RowView> rows,
      String addAnother,
      List<PolicyFieldView> fields,
      String recommended) {}

  /**
   * An entry of a list.
   *
   * @param up the value of the button that moves it up; empty if there is none
   * @param settings the URL of its other settings; may be empty
   */
  public record RowView(
      String title, List<PolicyFieldView> fields, String up, String down, String settings) {}
}
