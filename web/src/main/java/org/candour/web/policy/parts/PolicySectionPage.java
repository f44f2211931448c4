package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.List;
import org.candour.config.form.FormField;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.RuleForm;
import org.candour.web.common.Link;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData;

/**
 * View model of the form for one policy section.
 *
 * @param about what it is, such as "Quorum of the panel"
 * @param asked the hidden fields that identify the section
 * @param seen the draft revision that it is based on
 * @param rule the fields for the rule in the source document
 * @param hasRule whether the form asks for a rule
 * @param shown the primary fields
 * @param more the fields under "More"
 * @param open whether "More" is expanded because it contains an error
 * @param within links to the subsections that have their own page
 * @param silence a value that can replace the whole section, such as "not set"; empty if there is
 *     none
 * @param counted a worked example for a time limit; otherwise empty
 */
public record PolicySectionPage(
    String action,
    String back,
    String removal,
    String title,
    String about,
    List<FormData.HiddenField> asked,
    String seen,
    boolean hasRule,
    RuleFields rule,
    List<PolicyFieldView> shown,
    List<PolicyFieldView> more,
    boolean open,
    List<Link> within,
    ErrorSummary errors,
    String silence,
    String counted) {

  /**
   * The fields for a rule from the partnership's source document.
   *
   * @param means the effect of entering or omitting it; empty if there is none
   * @param others the number of other sections that use the rule
   * @param duplicateRule the text of another rule that has the same id by mistake; empty if there
   *     is none
   * @param own the option for a document that the policy does not name yet
   * @param same the existing rules that can be reused
   */
  public record RuleFields(
      String id,
      String message,
      String section,
      String assumed,
      boolean needed,
      String means,
      int others,
      String duplicateRule,
      List<PolicyFieldView.PickView> documents,
      List<PolicyFieldView.PickView> levels,
      List<PolicyFieldView.PickView> aside,
      List<PolicyFieldView.PickView> same,
      String saysError,
      String documentError,
      String levelError,
      PolicyFieldView.PickView own,
      String ownName,
      String ownNameError,
      String ownLink,
      String ownLinkError) {}

  /**
   * Whether a field is visible at once: the one that the sentence concerns, or else the primary
   * ones.
   */
  static boolean isPrimary(FormField field, String focus) {
    return focus.isEmpty() ? field.first() : containsKey(field, focus);
  }

  private static boolean containsKey(FormField field, String focus) {
    return field.key().equals(focus)
        || field.branches().stream()
            .flatMap(branch -> branch.blanks().stream())
            .anyMatch(formField -> containsKey(formField, focus));
  }

  static List<PolicyFieldView.PickView> picks(
      String name, List<PolicyFormOption> all, List<String> chosen) {
    List<PolicyFieldView.PickView> picks = new ArrayList<>();
    for (PolicyFormOption option : all) {
      picks.add(
          new PolicyFieldView.PickView(
              name + (picks.isEmpty() ? "" : "-" + (picks.size() + 1)),
              option.value(),
              option.label(),
              chosen.contains(option.value())));
    }
    return picks;
  }

  /** Whether the rule does not exist yet. */
  static boolean isNew(RuleForm rule) {
    return rule.id().isEmpty();
  }
}
