package org.candour.web.policy.parts;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.builder.BuilderForm;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyEditForm;
import org.candour.config.tree.PolicyPath;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;

/**
 * Identifies the policy section that the user wants to edit, from the URL or a submitted form.
 *
 * @param at the document path that the sentence is derived from
 * @param rule the rule that the sentence is based on
 * @param adding whether something is to be added there
 * @param only whether the section itself is meant, and not a choice among several
 */
record SectionEditRequest(String at, String rule, boolean adding, boolean only) {
  private static final String ADD = "~add";
  private static final String ONLY = "~only";

  static SectionEditRequest of(FormData formData) {
    return new SectionEditRequest(
        formData.text("at"),
        formData.text("rule"),
        formData.is("add", "yes"),
        formData.is("only", "yes"));
  }

  EditTarget target(EditablePolicy policy) {
    return adding || only ? EditTarget.section(PolicyPath.of(at)) : EditTarget.of(policy, at, rule);
  }

  PolicyEditForm editForm(EditablePolicy policy) {
    return PolicyEditForm.of(policy, target(policy), adding);
  }

  /** Returns the request as hidden fields. */
  List<FormData.HiddenField> hiddenFields() {
    return Stream.of(
            new FormData.HiddenField("at", at),
            new FormData.HiddenField("rule", rule),
            new FormData.HiddenField("add", adding ? "yes" : ""),
            new FormData.HiddenField("only", only ? "yes" : ""))
        .filter(hiddenField -> !hiddenField.value().isEmpty())
        .toList();
  }

  /**
   * Returns the form's action URL. A form submitted after the session expired is saved under that
   * URL alone, so the URL must identify the section.
   */
  String actionUrl(OpenDraft draft, EditablePolicy policy) {
    EditTarget editTarget = target(policy);
    String part = editTarget.focus().isEmpty() ? editTarget.at() : at;
    boolean alone = !EditTarget.of(policy, part, "").equals(editTarget);
    String spot = part.replace(' ', '_').replaceAll("\\[(\\d+)]", "~$1");
    String url = draft.url() + "/part/" + (spot.matches("[A-Za-z0-9_.~-]+") ? spot : "-");
    if (adding) {
      return url + ADD;
    }
    return alone ? url + ONLY : url;
  }

  /** Parses the last path segment of a form's action URL. */
  static SectionEditRequest of(String spot) {
    boolean add = spot.endsWith(ADD);
    boolean exact = spot.endsWith(ONLY);
    String at = add || exact ? spot.substring(0, spot.lastIndexOf('~')) : spot;
    return new SectionEditRequest(
        at.equals("-") ? "" : at.replace('_', ' ').replaceAll("~(\\d+)", "[$1]"), "", add, exact);
  }

  /** Returns the URL that starts a draft and then continues to this section. */
  String startDraftUrl(String home) {
    return at.isEmpty() ? home : home + "?at=" + Urls.encode(at) + "&rule=" + Urls.encode(rule);
  }

  /** Returns the URL of the page that changes a part which has no generated form. */
  String elsewhereUrl(OpenDraft draft, EditablePolicy policy) {
    if (adding && at.equals("reviews")) {
      return draft.url() + "/another-review";
    }
    if (adding && BuilderForm.at(policy, at).isPresent()) {
      return draft.builderUrl(at);
    }
    return draft
        .builderAround(PolicyPath.of(target(policy).at()))
        .orElse(at.isEmpty() ? draft.chaptersUrl() : draft.url() + "/text");
  }

  /** Returns the URL of the page to show after saving or cancelling. */
  String returnUrl(OpenDraft draft, EditablePolicy policy, FormData data) {
    EditTarget target = target(policy);
    String edited = target.isOneKey() ? at : target.at();
    return draft
        .returnUrl(data)
        .orElseGet(() -> adding ? draft.sectionUrl(at, "") : draft.urlAbove(edited));
  }
}
