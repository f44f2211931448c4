package org.candour.web.policy.builder;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.config.builder.BuilderForm;
import org.candour.config.builder.FormValues;
import org.candour.config.builder.OutcomesForm;
import org.candour.config.builder.PathwayStepForm;
import org.candour.config.builder.StepPlace;
import org.candour.config.form.EditablePolicy;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.policy.parts.DraftLoader;
import org.candour.web.policy.parts.DraftSaver;
import org.candour.web.policy.parts.OpenDraft;
import org.candour.web.policy.parts.PolicyFieldView;

/**
 * Shows and saves the one-page form for a step, panel, set of questions, criterion or escalation
 * route.
 */
@Path("p/{partnership}/policy/draft/build/{spot}")
public class BuilderController extends AbstractPageController {
  /** The button that says where to go after saving. */
  static final String THEN = "then";

  private static final String PLACE_TAKEN =
      "This part of the pathway was changed while you had the form open. Check the order and save again. Your step will run in parallel with any other that was added here";

  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;

  @PathParam("spot")
  String spot = "";

  private String path() {
    return spot.replace('_', ' ');
  }

  @GET
  public Response form() {
    OpenDraft draft = drafts.open(caller());
    FormData query = new FormData(query());
    Optional<BuilderForm> form = newestForm(draft, query);
    if (form.isEmpty()) { // It was removed, or its addition was undone.
      return PageResponses.redirectTo(draft.pathwayUrl(path()));
    }
    if (PolicyPath.of(path()).isStepList()) {
      StepPlace place =
          StepPlace.chosen(draft.read().text().orElseThrow(), PolicyPath.of(path()), query::all);
      if (StepType.named(query.text(StepPlace.TYPE))
          .filter(type -> place.whyNot(type).isEmpty())
          .isEmpty()) {
        return askForType(draft, place, query);
      }
    }
    FormData values = FormData.empty();
    values
        .fields()
        .putAll(draft.withDefaultSource(form.get().values().asMap(), LondonTime.dayOf(now())));
    for (String name :
        List.of(StepPlace.TYPE, StepPlace.FOLLOWS, StepPlace.PRECEDES, OpenDraft.BACK, "saved")) {
      values = values.with(name, query.all(name));
    }
    return flow(draft, form.get(), draft.newestRevision()).show(values);
  }

  private Response askForType(OpenDraft draft, StepPlace place, FormData query) {
    FormFlow flow = FormFlow.of(form -> BuilderPageFactory.typePage(draft, path(), place, query));
    return query.text("chosen").isEmpty()
        ? flow.show(query)
        : flow.reject(
            query, List.of(PolicyFieldView.error(StepPlace.TYPE, "Select the type of step")));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    int seen = DraftSaver.baseRevision(draft, formData);
    EditablePolicy policy = saver.text(draft, seen);
    BuilderForm form = found(BuilderForm.at(policy, path(), formData::all));
    FormFlow flow = flow(draft, form, seen);
    if (!formData.text(BuilderForm.MORE).isEmpty()) {
      return flow.show(formData);
    }
    BuilderForm.Result result = form.submit(formData::all);
    if (!result.errors().isEmpty()) {
      return flow.reject(formData, PolicyFieldView.errors(result.errors()));
    }
    String next = nextUrl(draft, form, formData, result.path());
    if (result.text().equals(policy.yaml())) {
      return PageResponses.redirectTo(next);
    }
    return saver
        .submit(draft, formData, flow)
        .onConflict(errors -> showOnNewestRevision(form, formData, errors))
        .save(result.text(), revision -> OpenDraft.withSaved(next, revision));
  }

  private Optional<BuilderForm> newestForm(OpenDraft draft, FormData data) {
    return draft.read().text().flatMap(policy -> BuilderForm.at(policy, path(), data::all));
  }

  private String nextUrl(OpenDraft draft, BuilderForm form, FormData formData, String changed) {
    boolean moved =
        !(formData.text(BuilderForm.MOVE_UP) + formData.text(BuilderForm.MOVE_DOWN)).isEmpty();
    if (moved || formData.is(THEN, "stay") || form instanceof OutcomesForm) {
      return draft.builderUrl(path());
    }
    return formData.is(StepPlace.TYPE, StepType.DECISION.name())
        ? draft.builderUrl(changed + ".options")
        : BuilderPageFactory.returnUrl(draft, formData, path());
  }

  /**
   * Shows the user's own changes over the newest revision, so that saving again keeps what a
   * colleague changed in the other fields.
   */
  private Response showOnNewestRevision(
      BuilderForm opened, FormData formData, List<FieldError> errors) {
    OpenDraft now = drafts.open(caller());
    Optional<BuilderForm> newest = newestForm(now, formData);
    if (newest.isEmpty()) {
      return flow(now, opened, DraftSaver.baseRevision(now, formData)).conflict(formData, errors);
    }
    FormValues before = opened.values();
    FormValues current = newest.get().values();
    FormData merged = formData;
    for (String name : current.asMap().keySet()) {
      if (FormValues.same(formData.all(name), before.all(name))) {
        merged = merged.with(name, current.all(name));
      }
    }
    boolean inserting = !formData.all(PathwayStepForm.BEFORE).isEmpty();
    return flow(now, newest.get(), now.newestRevision())
        .conflict(
            merged,
            inserting
                ? List.of(PolicyFieldView.error(PathwayStepForm.AFTER, PLACE_TAKEN))
                : errors);
  }

  private FormFlow flow(OpenDraft draft, BuilderForm builder, int seen) {
    return FormFlow.of(
        form -> new BuilderPageFactory(draft, path(), builder, form.data()).page(seen));
  }
}
