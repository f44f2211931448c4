package org.candour.web.policy.builder;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.builder.BuilderForm;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.policy.diagram.Diagram;
import org.candour.web.policy.parts.PolicyFieldView;

/**
 * View model of a one-page form.
 *
 * @param returnTo the page to show after saving; empty for the usual one
 * @param summary the current settings, each with a link that changes it
 * @param place the type and place of a new step
 * @param save the text of the main button
 * @param diagram the branches of the decision, if this is its outcomes page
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
    List<FormData.HiddenField> place,
    List<BuilderForm.Effect> effects,
    String save,
    List<Diagram> diagram,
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
      String recommended,
      boolean folded) {

    /** Returns the ids of its controls, so that a folded group opens if one has an error. */
    public List<String> ids() {
      return fields.stream().flatMap(GroupView::idsOf).toList();
    }

    private static Stream<String> idsOf(PolicyFieldView field) {
      return Stream.concat(
          Stream.of(field.id()),
          field.branches().stream()
              .flatMap(branch -> branch.fields().stream())
              .flatMap(GroupView::idsOf));
    }
  }

  /**
   * An entry of a list.
   *
   * @param up the value of the button that moves it up; empty if there is none
   * @param settings the URL of its other settings; may be empty
   */
  public record RowView(
      String title,
      List<PolicyFieldView> fields,
      String up,
      String down,
      String settings,
      String note) {}
}
