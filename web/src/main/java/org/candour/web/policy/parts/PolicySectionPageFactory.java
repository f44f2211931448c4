package org.candour.web.policy.parts;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.form.ConditionForm;
import org.candour.config.form.DeadlinePreview;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Kind;
import org.candour.config.form.NamedTextForm;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.PolicyEditForm;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicySectionActions;
import org.candour.config.form.PolicySectionForm;
import org.candour.config.form.RuleDefaults;
import org.candour.config.form.RuleForm;
import org.candour.config.prose.PolicyChapter;
import org.candour.web.common.Link;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.parts.PolicySectionPage.RuleFields;

/** Builds the view model of a section's form, with the input so far. */
record PolicySectionPageFactory(
    OpenDraft draft, SectionEditRequest request, FormData formData, List<FieldError> errors) {
  private static final List<PolicyFormOption> COMBINATORS =
      List.of(
          new PolicyFormOption("all of", "All of these", ""),
          new PolicyFormOption("any of", "Any of these", ""),
          new PolicyFormOption("none of", "None of these", ""));

  PolicySectionPage page(int seen) {
    EditablePolicy policy = draft.read().text().orElseThrow();
    PolicyEditForm sheet = request.sheet(policy);
    if (sheet instanceof PolicySectionForm form) {
      return part(policy, form, seen);
    }
    return sheet instanceof ConditionForm cases
        ? page(policy, "In which cases?", seen, cases(cases), List.of())
        : page(policy, "Change the wording", seen, word((NamedTextForm) sheet), List.of());
  }

  private PolicySectionPage part(EditablePolicy policy, PolicySectionForm form, int seen) {
    String focus = request.adding() || request.only() ? "" : request.target(policy).focus();
    PolicyFieldView.Factory maker = maker(form.at(), form.value());
    List<FormField> asked =
        form.blanks().stream().filter(formField -> !formField.kind().isOnSeparatePage()).toList();
    List<PolicyFieldView> shown =
        new ArrayList<>(
            maker.all(
                asked.stream()
                    .filter(formField -> PolicySectionPage.isPrimary(formField, focus))
                    .toList()));
    if (form.isQuestion()) {
      shown.add(
          maker.customField(
              PolicySectionForm.REQUIRED,
              "radios",
              "Must this be answered?",
              List.of(
                  new PolicyFormOption("yes", "Yes", ""), new PolicyFormOption("no", "No", ""))));
    }
    List<PolicyFieldView> more =
        maker.all(
            asked.stream()
                .filter(formField -> !PolicySectionPage.isPrimary(formField, focus))
                .toList());
    String a = PolicySectionActions.nameWithArticle(form.part());
    PolicySectionPage page =
        page(policy, request.adding() ? "Add " + a : "Change " + the(a), seen, shown, more);
    return new PolicySectionPage(
        page.action(),
        page.back(),
        form.removable().map(draft::removalUrl).orElse(""),
        page.title(),
        page.about(),
        page.asked(),
        page.seen(),
        form.rule().isPresent(),
        form.rule()
            .map(rule -> rule(policy, rule, form.part()))
            .orElseGet(PolicySectionPageFactory::none),
        shown,
        more,
        more.stream().anyMatch(view -> !view.error().isEmpty()),
        request.adding() ? List.of() : subsectionLinks(form),
        page.errors(),
        request.adding() ? "" : notSetValue(policy, form.at()),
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
  private static String notSetValue(EditablePolicy policy, String at) {
    return PolicySectionForm.unsetKeyword(at)
        .filter(nothing -> !policy.layout().value(at).equals(Optional.of(nothing)))
        .orElse("");
  }

  private static String the(String a) {
    return a.replaceFirst("^an? ", "the ");
  }

  private PolicySectionPage page(
      EditablePolicy policy,
      String title,
      int seen,
      List<PolicyFieldView> shown,
      List<PolicyFieldView> more) {
    String at = request.at();
    return new PolicySectionPage(
        request.actionUrl(draft, policy),
        draft.returnUrl(formData).orElse(chapterUrl(draft, at)),
        "",
        title,
        policy.breadcrumb(at),
        Stream.concat(
                request.hiddenFields().stream(),
                draft
                    .returnUrl(formData)
                    .map(url -> new FormData.HiddenField(OpenDraft.BACK, draft.returnValue(url)))
                    .stream())
            .toList(),
        draft.revisionToken(seen),
        false,
        none(),
        shown,
        more,
        false,
        List.of(),
        ErrorSummary.of(errors),
        "",
        "");
  }

  private PolicyFieldView.Factory maker(String at, Map<?, ?> value) {
    return new PolicyFieldView.Factory(
        draft,
        at,
        value,
        formData,
        errors.stream()
            .map(
                fieldError ->
                    new PolicyFieldError(fieldError.control(), fieldError.reason().message()))
            .toList());
  }

  /** Returns links to the subsections that have their own page. */
  private List<Link> subsectionLinks(PolicySectionForm form) {
    List<Link> links = new ArrayList<>();
    collectSubsectionLinks(form.blanks(), form, links);
    return links;
  }

  private void collectSubsectionLinks(
      List<FormField> blanks, PolicySectionForm form, List<Link> links) {
    for (FormField field : blanks) {
      if (field.kind() == Kind.WHICH) {
        PolicySectionForm.currentBranch(field, form.value())
            .ifPresent(branch -> collectSubsectionLinks(branch.blanks(), form, links));
      } else if (field.kind().isOnSeparatePage()) {
        links.add(Link.to(field.label(), draft.sectionUrl(form.at() + "." + field.key(), "")));
      }
    }
  }

  private List<PolicyFieldView> cases(ConditionForm cases) {
    List<PolicyFieldView> fields = new ArrayList<>();
    PolicyFieldView.Factory maker = maker(cases.at(), Map.of());
    fields.add(
        maker.customField(
            ConditionForm.HOW, "radios", "Which conditions must be met?", COMBINATORS));
    for (int i = 0; i < cases.lines().size() + ConditionForm.MORE; i++) {
      List<PolicyFormOption> picks = new ArrayList<>();
      picks.add(
          new PolicyFormOption("", i < cases.lines().size() ? "Remove this line" : "Nothing", ""));
      if (i < cases.lines().size()) {
        ConditionForm.Line line = cases.lines().get(i);
        picks.add(
            new PolicyFormOption(line.at().isEmpty() ? line.value() : line.at(), line.label(), ""));
      }
      cases.options().stream()
          .filter(
              policyFormOption ->
                  picks.stream()
                      .noneMatch(option -> option.value().equals(policyFormOption.value())))
          .forEach(picks::add);
      String label = i < cases.lines().size() ? "Line " + (i + 1) : "Add another line";
      fields.add(maker.customField(ConditionForm.LINE + i, "select", label, picks));
    }
    return fields;
  }

  private List<PolicyFieldView> word(NamedTextForm word) {
    PolicyFieldView.Factory maker = maker(word.at(), Map.of());
    List<PolicyFieldView> fields = new ArrayList<>();
    if (word.asksForKey()) {
      fields.add(maker.customField(NamedTextForm.KEY, "text", "What does it mean?", List.of()));
    }
    fields.add(maker.customField(NamedTextForm.WORD, "text", word.label(), List.of()));
    return fields;
  }

  private RuleFields rule(EditablePolicy policy, RuleForm rule, String part) {
    List<PolicyFormOption> posts = policy.lexicon().options(List.of("posts"), "", Map.of());
    List<PolicyFormOption> rules =
        new ArrayList<>(List.of(new PolicyFormOption("", "A separate rule", "")));
    if (PolicySectionPage.isNew(rule)) {
      rules.addAll(policy.lexicon().options(List.of("rules"), "", Map.of()));
    }
    return new RuleFields(
        rule.id(),
        formData.text(RuleForm.SAYS),
        formData.text(RuleForm.SECTION),
        formData.text(RuleForm.ASSUMED),
        rule.needed(),
        part.equals("question")
            ? "Only a question that must be answered has a rule. Entering one makes it required."
            : "",
        rule.others(),
        rule.twin(),
        PolicySectionPage.picks(
            "f-rule-document", policy.documents(), List.of(formData.text(RuleForm.DOCUMENT))),
        PolicySectionPage.picks(
            "f-rule-level", RuleDefaults.LEVELS, List.of(formData.text(RuleForm.LEVEL))),
        PolicySectionPage.picks("f-rule-aside", posts, formData.all(RuleForm.ASIDE)),
        rules.size() > 1
            ? PolicySectionPage.picks("f-rule-same", rules, List.of(formData.text(RuleForm.SAME)))
            : List.of(),
        FieldError.messageFor(PolicyFieldView.id(RuleForm.SAYS), errors),
        FieldError.messageFor(PolicyFieldView.id(RuleForm.DOCUMENT), errors),
        FieldError.messageFor(PolicyFieldView.id(RuleForm.LEVEL), errors),
        own(formData.is(RuleForm.DOCUMENT, NewSourceDocument.OWN)),
        formData.text(NewSourceDocument.NAME),
        FieldError.messageFor(PolicyFieldView.id(NewSourceDocument.NAME), errors),
        formData.text(NewSourceDocument.LINK),
        FieldError.messageFor(PolicyFieldView.id(NewSourceDocument.LINK), errors));
  }

  private static PolicyFieldView.PickView own(boolean picked) {
    return new PolicyFieldView.PickView(
        "f-rule-document-own", NewSourceDocument.OWN, "Another document, not listed here", picked);
  }

  private static RuleFields none() {
    return new RuleFields(
        "",
        "",
        "",
        "",
        false,
        "",
        0,
        "",
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        "",
        "",
        "",
        own(false),
        "",
        "",
        "",
        "");
  }

  /** Returns the URL of the chapter and heading that cover a path. */
  static String chapterUrl(OpenDraft draft, String at) {
    return draft.chaptersUrl()
        + draft.read().policy().stream()
            .flatMap(policy -> policy.chapters().stream())
            .filter(policyChapter -> SentenceView.within(at, policyChapter.at()))
            .findFirst()
            .map(policyChapter -> "/" + policyChapter.id() + "#" + section(policyChapter, at).id())
            .orElse("");
  }

  private static PolicyChapter section(PolicyChapter chapter, String at) {
    return chapter.chapters().stream()
        .filter(policyChapter -> SentenceView.within(at, policyChapter.at()))
        .findFirst()
        .map(policyChapter -> section(policyChapter, at))
        .orElse(chapter);
  }
}
