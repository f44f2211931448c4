package org.candour.web.policy.parts;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.ConditionForm;
import org.candour.config.form.DeadlinePreview;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Kind;
import org.candour.config.form.PolicyEditForm;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicySectionActions;
import org.candour.config.form.PolicySectionForm;
import org.candour.config.form.RuleDefaults;
import org.candour.config.form.RuleForm;
import org.candour.config.prose.PolicyChapter;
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
    PolicyEditForm form = request.editForm(policy);
    List<FormField> primary = new ArrayList<>(form.controls());
    Section details = Section.NONE;
    if (form instanceof PolicySectionForm section) {
      String focus = request.adding() || request.only() ? "" : request.target(policy).focus();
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
      details = details(section, views(more));
    }

    Optional<String> back = draft.returnUrl(state.data());
    List<FormData.HiddenField> hidden = new ArrayList<>(request.hiddenFields());
    back.ifPresent(
        url -> hidden.add(new FormData.HiddenField(OpenDraft.BACK, draft.returnValue(url))));
    PolicySectionPage view =
        new PolicySectionPage(
            request.actionUrl(draft, policy),
            back.orElse(chapterUrl(draft, request.at())),
            title(form),
            policy.breadcrumb(request.at()),
            hidden,
            draft.revisionToken(seen),
            views(primary),
            details);
    return new FormPage("policy/parts/part.vm", draft.page(view.title()), view);
  }

  private String title(PolicyEditForm form) {
    if (form instanceof PolicySectionForm section) {
      String name = PolicySectionActions.nameWithArticle(section.part());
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

  private Section details(PolicySectionForm form, List<PolicyFieldView> more) {
    return new Section(
        more,
        more.stream().anyMatch(field -> !state.error(field.id()).isEmpty()),
        form.rule().map(rule -> ruleFields(form, rule)),
        request.adding() ? List.of() : subsectionLinks(form),
        form.removable().map(draft::removalUrl).orElse(""),
        request.adding() ? "" : notSetValue(form.policy(), form.at()),
        exampleDeadline(form));
  }

  /** Returns a worked example of the date that the current time limit produces. */
  private String exampleDeadline(PolicySectionForm form) {
    return draft
        .read()
        .framework()
        .flatMap(
            framework ->
                DeadlinePreview.of(
                    framework,
                    form.at(),
                    form.rule().map(RuleForm::id).orElse(""),
                    LocalDate.of(2026, Month.JUNE, 1)))
        .filter(day -> form.part().equals("limit") || form.part().equals("limit keys"))
        .orElse("");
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
        PolicyFieldViews.labels(policy.lexicon().options("posts")),
        rule.id().isEmpty()
            ? PolicyFieldViews.labels(policy.lexicon().options("rules"))
            : Map.of());
  }

  /** Returns the URL of the chapter and heading that cover a path. */
  static String chapterUrl(OpenDraft draft, String at) {
    return draft.chaptersUrl()
        + draft.read().policy().stream()
            .flatMap(policy -> policy.chapters().stream())
            .filter(policyChapter -> PolicyPath.of(at).isWithin(policyChapter.at()))
            .findFirst()
            .map(policyChapter -> "/" + policyChapter.id() + "#" + section(policyChapter, at).id())
            .orElse("");
  }

  private static PolicyChapter section(PolicyChapter chapter, String at) {
    return chapter.chapters().stream()
        .filter(policyChapter -> PolicyPath.of(at).isWithin(policyChapter.at()))
        .findFirst()
        .map(policyChapter -> section(policyChapter, at))
        .orElse(chapter);
  }
}
