package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.form.ConditionForm;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Kind;
import org.candour.config.form.PolicyEditForm;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicySectionForm;
import org.candour.config.form.PolicySetting;
import org.candour.config.form.RuleDefaults;
import org.candour.config.form.RuleForm;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyPath;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.policy.parts.PolicySectionPage.RuleFields;
import org.candour.web.policy.parts.PolicySectionPage.Section;

/** Builds the view model of a section's form, with the input so far. */
record PolicySectionPageFactory(OpenDraft draft, SectionEditRequest request, FormView state) {

  FormPage page(int seen) {
    EditablePolicy policy = draft.read().text().orElseThrow();
    EditTarget target = request.target(policy);
    PolicyEditForm form = request.editForm(policy);
    List<FormField> primary = new ArrayList<>(form.controls());
    Section details = Section.NONE;
    if (form instanceof PolicySectionForm section) {
      String focus = target.focus();
      List<FormField> more = primary.stream().filter(field -> !isPrimary(field, focus)).toList();
      primary.removeAll(more);
      if (section.isQuestion()) {
        primary.add(
            FormField.of(
                FormField.Widget.RADIOS,
                PolicySectionForm.REQUIRED,
                "Must this be answered?",
                PolicyFormOption.YES_OR_NO));
      }
      details = details(section, views(more), !request.adding() && !target.isOneKey());
    }

    Optional<String> back = draft.returnUrl(state.data());
    List<FormData.HiddenField> hidden = new ArrayList<>(request.hiddenFields());
    back.ifPresent(
        url -> hidden.add(new FormData.HiddenField(OpenDraft.BACK, draft.returnValue(url))));
    PolicySectionPage view =
        new PolicySectionPage(
            request.actionUrl(draft, policy),
            request.returnUrl(draft, policy, state.data()),
            title(form, target),
            policy.breadcrumb(request.at()),
            hidden,
            draft.revisionToken(seen),
            SavedChange.of(
                draft,
                state.data().text(PolicySectionController.SAVED),
                draft.sectionUrl(request.at(), "")),
            views(primary),
            details);
    return new FormPage("policy/parts/part.vm", draft.page(view.title()), view);
  }

  private String title(PolicyEditForm form, EditTarget target) {
    if (target.isOneKey() && !form.controls().isEmpty()) {
      return PolicySetting.containing(PolicyPath.of(request.at())).orElseThrow().name();
    }
    if (form instanceof PolicySectionForm section) {
      String name = SectionNames.nameWithArticle(section.part());
      return request.adding() ? "Add " + name : "Change " + name.replaceFirst("^an? ", "the ");
    }
    return form instanceof ConditionForm ? "In which cases?" : "Change the wording";
  }

  private List<PolicyFieldView> views(List<FormField> fields) {
    return new PolicyFieldViews(PolicyFieldViews.Style.SECTION, draft, state.data()).of(fields);
  }

  /**
   * Whether a field is visible at once: the one that the sentence concerns, or else the primary
   * ones.
   */
  private static boolean isPrimary(FormField field, String focus) {
    if (focus.isEmpty()) {
      return field.primary();
    }
    return field.key().equals(focus)
        || field.branches().stream()
            .flatMap(branch -> branch.fields().stream())
            .anyMatch(inner -> isPrimary(inner, focus));
  }

  private Section details(
      PolicySectionForm form, List<PolicyFieldView> more, boolean wholeSection) {
    String at = form.at().text();
    return new Section(
        more,
        more.stream().anyMatch(field -> !state.error(field.id()).isEmpty()),
        form.rule().map(rule -> ruleFields(form, rule)),
        wholeSection ? subsectionLinks(form) : List.of(),
        wholeSection && form.policy().isCollectionMember(at) ? draft.removalUrl(at) : "",
        wholeSection ? notSetValue(form.policy(), form.at()) : "");
  }

  /**
   * Returns the "not set" value that can replace the section; empty if it already has that value.
   */
  private static String notSetValue(EditablePolicy policy, PolicyPath at) {
    return PolicySectionForm.unsetKeyword(at)
        .filter(keyword -> !policy.at(at).is(keyword))
        .orElse("");
  }

  /** Returns links to the subsections that have their own page. */
  private List<Link> subsectionLinks(PolicySectionForm form) {
    List<Link> links = new ArrayList<>();
    collectSubsectionLinks(form.fields(), form, links);
    return links;
  }

  private void collectSubsectionLinks(
      List<FormField> fields, PolicySectionForm form, List<Link> links) {
    for (FormField field : fields) {
      if (field.kind() == Kind.WHICH) {
        PolicySectionForm.currentBranch(field, form.value())
            .ifPresent(branch -> collectSubsectionLinks(branch.fields(), form, links));
      } else if (field.kind().isOnSeparatePage()) {
        links.add(Link.to(field.label(), draft.sectionUrl(form.at() + "." + field.key(), "")));
      }
    }
  }

  private static RuleFields ruleFields(PolicySectionForm form, RuleForm rule) {
    EditablePolicy policy = form.policy();
    return new RuleFields(
        rule,
        form.isQuestion(),
        PolicyFieldViews.labels(policy.documents()),
        PolicyFieldViews.labels(RuleDefaults.LEVELS),
        PolicyFieldViews.labels(policy.lexicon().options("posts")));
  }
}
