package org.candour.web.policy.parts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.RuleForm;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormData;

/**
 * View model of the form for one policy section.
 *
 * @param about what it is, such as "Quorum of the panel"
 * @param hiddenFields those that identify the section
 * @param seen the draft revision that it is based on
 * @param fields the primary fields
 */
public record PolicySectionPage(
    String action,
    String back,
    String title,
    String about,
    List<FormData.HiddenField> hiddenFields,
    String seen,
    List<SavedChange> saved,
    List<PolicyFieldView> fields,
    Section section) {

  /**
   * What the form of a section has, unlike that of a condition or a single text.
   *
   * @param more the fields under "More settings"
   * @param moreOpen whether they are expanded because one has an error
   * @param subsections links to those that have their own page
   * @param removal the URL for removing it; empty if it cannot be removed
   * @param unsetKeyword a value that can replace it, such as "not set"; empty if there is none
   */
  public record Section(
      List<PolicyFieldView> more,
      boolean moreOpen,
      Optional<RuleFields> rule,
      List<Link> subsections,
      String removal,
      String unsetKeyword) {

    static final Section NONE = new Section(List.of(), false, Optional.empty(), List.of(), "", "");
  }

  /** The section's rule, and the options for its fields as labels by value. */
  public record RuleFields(
      RuleForm current,
      boolean ofQuestion,
      Map<String, String> documents,
      Map<String, String> levels,
      Map<String, String> posts) {

    /** Returns the option for a document that the policy does not name yet. */
    public String newDocument() {
      return NewSourceDocument.OWN;
    }
  }
}
