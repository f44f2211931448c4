package org.candour.web.policy.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.builder.BuilderForm;
import org.candour.config.builder.InputGroup;
import org.candour.config.builder.NamesForm;
import org.candour.config.builder.OutcomesForm;
import org.candour.config.builder.PathwayStepForm;
import org.candour.config.builder.StepPlace;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.RuleForm;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPage;
import org.candour.web.policy.builder.BuilderPage.GroupView;
import org.candour.web.policy.builder.BuilderPage.RowView;
import org.candour.web.policy.diagram.Diagram;
import org.candour.web.policy.parts.OpenDraft;
import org.candour.web.policy.parts.PolicyFieldViews;

/** Builds the page of a one-page form, with the input so far. */
final class BuilderPageFactory {
  private final OpenDraft draft;
  private final String path;
  private final BuilderForm form;
  private final FormData formData;

  private final Optional<Framework> framework;
  private final Optional<ReviewType> review;

  BuilderPageFactory(OpenDraft draft, String path, BuilderForm form, FormData formData) {
    this.draft = draft;
    this.path = path;
    this.form = form;
    this.formData = formData;

    this.framework = draft.read().lenientFramework();
    this.review = framework.flatMap(read -> EditorHeader.reviewAt(read, path));
  }

  /**
   * Returns the page to show after saving: the one that opened the form, or else its diagram or
   * list.
   */
  static String returnUrl(OpenDraft draft, FormData formData, String path) {
    String usual;
    if (path.startsWith("bodies")) {
      usual = OverviewTable.PANELS.url(draft, "");
    } else if (path.startsWith("ladders")) {
      usual = OverviewTable.ESCALATION.url(draft, "");
    } else {
      usual =
          path.endsWith(".tests") || NamesForm.edits(path)
              ? draft.builderUrl(path)
              : draft.pathwayUrl(path);
    }
    return draft.returnUrl(formData).orElse(usual);
  }

  static FormPage typePage(OpenDraft draft, String path, StepPlace place, FormData query) {
    return new FormPage(
        "policy/builder/types.vm",
        frame(draft, path, "What type of step is it?"),
        StepTypePage.of(place, draft.builderUrl(path), draft.pathwayUrl(path), query));
  }

  private static Page frame(OpenDraft draft, String path, String title) {
    Optional<ReviewType> review =
        draft.read().lenientFramework().flatMap(read -> EditorHeader.reviewAt(read, path));
    Link[] trail =
        Stream.concat(
                Stream.of(Link.to("Change your policy", draft.chaptersUrl())),
                review.map(type -> Link.to(type.name(), draft.pathwayUrl(path))).stream())
            .toArray(Link[]::new);
    return draft.page(title, trail);
  }

  FormPage page(int seen) {
    return new FormPage("policy/builder/form.vm", frame(draft, path, form.title()), view(seen));
  }

  private BuilderPage view(int seen) {
    boolean criteria = path.endsWith(".tests");
    PolicyFieldViews views = new PolicyFieldViews(PolicyFieldViews.Style.BUILDER, draft, formData);
    Optional<SettingsSummary> summary =
        review.map(type -> new SettingsSummary(draft, framework.orElseThrow(), type, path));
    return new BuilderPage(
        EditorHeader.of(
                draft,
                criteria ? review.map(ReviewType::name).orElse(form.title()) : form.title(),
                criteria ? EditorHeader.tabs(draft, review) : List.of(),
                url(),
                formData.text("saved"))
            .under(form.caption()),
        url(),
        draft.revisionToken(seen),
        draft.returnUrl(formData).map(draft::returnValue).orElse(""),
        criteria ? draft.pathwayUrl(path) : cancelUrl(),
        summary.map(SettingsSummary::rows).orElse(List.of()),
        form.inputs(formData::all).stream().map(group -> group(group, views)).toList(),
        StepTypePage.carried(formData, StepPlace.TYPE, StepPlace.FOLLOWS, StepPlace.PRECEDES),
        form.effects(),
        saveLabel(),
        diagram(),
        buttons(),
        links(),
        summary.map(SettingsSummary::preview).orElse(List.of()));
  }

  private String saveLabel() {
    if (addsStep()) {
      return "Add this step";
    }
    return form instanceof OutcomesForm ? "Save the outcomes" : "Save";
  }

  private List<Diagram> diagram() {
    return form instanceof OutcomesForm outcomes
        ? review.stream()
            .map(type -> new PathwayPageFactory(draft, framework.orElseThrow(), type).diagrams())
            .flatMap(diagrams -> diagrams.decision(outcomes.decision()).stream())
            .toList()
        : List.of();
  }

  private String cancelUrl() {
    return NamesForm.edits(path) ? draft.chaptersUrl() : returnUrl(draft, formData, path);
  }

  private String url() {
    return draft.builderUrl(path);
  }

  private boolean addsStep() {
    return PolicyPath.of(path).isStepList();
  }

  private GroupView group(InputGroup group, PolicyFieldViews views) {
    List<String> movable =
        group.rows().stream().map(InputGroup.Row::moveKey).filter(key -> !key.isEmpty()).toList();
    List<RowView> rows = new ArrayList<>();
    for (InputGroup.Row row : group.rows()) {
      int position = movable.indexOf(row.moveKey());
      rows.add(
          new RowView(
              row.title(),
              views.of(row.inputs()),
              position > 0 ? row.moveKey() : "",
              position >= 0 && position < movable.size() - 1 ? row.moveKey() : "",
              row.settingsPath().isEmpty()
                  ? ""
                  : draft.returningTo(url(), draft.sectionUrl(row.settingsPath(), "")),
              row.note()));
    }
    boolean answered = group.id().equals("source") && draft.hasSource();
    return new GroupView(
        group.id(),
        answered ? "Source: " + sourceName() : group.title(),
        group.hint(),
        rows,
        group.addAnother(),
        views.of(group.inputs()),
        group.id().equals("quorum") ? recommendedQuorum() : "",
        group.folded() || answered);
  }

  private String sourceName() {
    String document = formData.text(RuleForm.DOCUMENT);
    return document.equals(NewSourceDocument.OWN)
        ? formData.text(NewSourceDocument.NAME)
        : document;
  }

  private String recommendedQuorum() {
    return framework
        .map(read -> read.bodies().get(PolicyPath.of(path).key()))
        .map(Constitution::quorum)
        .flatMap(
            quorum ->
                quorum instanceof QuorumNotSet unset && !unset.adopted()
                    ? unset.recommended()
                    : Optional.empty())
        .map(Quorum::displayText)
        .orElse("");
  }

  private List<Link> buttons() {
    return path.endsWith(".asks")
        ? List.of(Link.to("Save and preview this form", "stay"))
        : List.of();
  }

  private List<Link> links() {
    boolean existing =
        (form instanceof PathwayStepForm && !addsStep()) || path.matches("(bodies|ladders)\\..+");
    if (!existing) {
      return List.of();
    }
    List<Link> links = new ArrayList<>(draft.settingLinks(path));
    links.add(
        Link.to(
            "Remove", draft.returningTo(returnUrl(draft, formData, path), draft.removalUrl(path))));
    return links;
  }
}
