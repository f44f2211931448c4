package org.candour.web.policy.parts;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.builder.BuilderForm;
import org.candour.config.builder.NamesForm;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyEditForm;
import org.candour.config.form.PolicySectionActions;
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
    if (at.isEmpty()) {
      return new EditTarget(EditTarget.EditorKind.LIST, "", "framework", "");
    }
    if (adding || only) {
      Optional<String> part = PolicySectionActions.definitionName(at);
      return new EditTarget(
          part.isPresent() ? EditTarget.EditorKind.FORM : EditTarget.EditorKind.WORD,
          at,
          part.orElse(""),
          "");
    }
    return EditTarget.of(policy, at, rule);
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
    // A limit within a step, or a key of a section, is located by the path of its sentence.
    boolean whole =
        !adding
            && editTarget.editor() == EditTarget.EditorKind.FORM
            && editTarget.focus().isEmpty()
            && !editTarget.at().equals(PolicyPath.of(at).parent().text());
    String part = whole ? editTarget.at() : at;
    if (!whole && !adding && !only && !EditTarget.of(policy, at, "").equals(editTarget)) {
      // The step also has a list of limits, and the URL has no rule to tell them apart.
      part = editTarget.inlineLimitPath(policy).orElse(at);
    }
    boolean alone = only || (whole && !EditTarget.of(policy, part, "").equals(editTarget));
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

  /** Returns the URL of this section's edit page. */
  String url(OpenDraft draft) {
    return draft.sectionUrl(at, rule) + (adding ? "&add=yes" : "") + (only ? "&only=yes" : "");
  }

  /** Returns the URL of the diagram or one-page form that replaces this list or form, if any. */
  Optional<String> builderUrl(OpenDraft draft) {
    boolean steps = PolicyPath.of(at).isStepList();
    if (draft.read().text().flatMap(policy -> BuilderForm.at(policy, at)).isEmpty()) {
      return Optional.empty();
    } else if (steps && !adding) {
      return Optional.of(draft.pathwayUrl(at));
    }
    boolean replaced =
        adding
            ? steps || at.equals("bodies") || at.equals("ladders")
            : NamesForm.edits(at) || (at.endsWith(".asks") && rule.isEmpty());
    return replaced ? Optional.of(draft.builderUrl(at)) : Optional.empty();
  }
}
