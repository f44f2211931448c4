package org.candour.web.policy.builder;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.builder.BuilderForm;
import org.candour.config.builder.FormValues;
import org.candour.config.builder.PathwayStepForm;
import org.candour.config.form.EditablePolicy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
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
@Controller
@RequestScoped
public class BuilderController extends AbstractController {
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
  public Response form(@Context UriInfo here) {
    OpenDraft draft = drafts.open(caller());
    Optional<BuilderForm> form = newestForm(draft);
    if (form.isEmpty()) { // It was removed, or its addition was undone.
      return PageResponses.redirectTo(draft.pathwayUrl(path()));
    }
    FormData query = new FormData(here.getQueryParameters());
    MultivaluedMap<String, String> values = new MultivaluedHashMap<>();
    form.get().values().asMap().forEach(values::addAll);
    if (!query.all(PathwayPageFactory.FOLLOWS).isEmpty()) {
      values.put(PathwayStepForm.AFTER, query.all(PathwayPageFactory.FOLLOWS));
    }
    values.put(PathwayStepForm.BEFORE, query.all(PathwayPageFactory.PRECEDES));
    values.putSingle(OpenDraft.BACK, query.text(OpenDraft.BACK));
    values.putSingle("saved", query.text("saved"));
    return show(
        200, draft, form.get(), new FormData(values), draft.draft().draft().revision(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    int seen = DraftSaver.baseRevision(draft, formData);
    EditablePolicy policy = saver.text(draft, seen);
    BuilderForm form = BuilderForm.at(policy, path()).orElseThrow(NotFoundException::new);
    if (!formData.text(BuilderForm.MORE).isEmpty()) {
      return show(200, draft, form, formData, seen, List.of());
    }
    BuilderForm.Result result = form.submit(formData::all);
    if (!result.errors().isEmpty()) {
      return show(
          422,
          draft,
          form,
          formData,
          seen,
          result.errors().stream()
              .map(
                  error ->
                      FieldError.input(
                          error.name().isEmpty() ? "" : PolicyFieldView.id(error.name()),
                          error.message()))
              .toList());
    }
    String next = nextUrl(draft, formData, result.path());
    if (result.text().equals(policy.yaml())) {
      return PageResponses.redirectTo(next);
    }
    return saver.save(
        draft,
        formData,
        result.text(),
        revision -> OpenDraft.withSaved(next, revision),
        (status, errors) ->
            showOnNewestRevision(status, drafts.open(caller()), form, formData, errors));
  }

  private Optional<BuilderForm> newestForm(OpenDraft draft) {
    return draft.read().text().flatMap(policy -> BuilderForm.at(policy, path()));
  }

  private String nextUrl(OpenDraft draft, FormData formData, String changed) {
    boolean moved =
        !(formData.text(BuilderForm.MOVE_UP) + formData.text(BuilderForm.MOVE_DOWN)).isEmpty();
    return switch (moved ? "stay" : formData.text(THEN)) {
      case "stay" -> draft.builderUrl(path());
      case "questions" -> draft.builderUrl(changed + ".asks");
      case "step" -> nextStepUrl(draft, formData, EditablePolicy.lastSegment(changed));
      default -> BuilderPageFactory.returnUrl(draft, formData, path());
    };
  }

  private String nextStepUrl(OpenDraft draft, FormData formData, String added) {
    return draft.builderUrl(path())
        + "?"
        + PathwayPageFactory.FOLLOWS
        + "="
        + Urls.encode(added)
        + formData.all(PathwayStepForm.BEFORE).stream()
            .map(step -> "&" + PathwayPageFactory.PRECEDES + "=" + Urls.encode(step))
            .collect(Collectors.joining());
  }

  /**
   * Shows the user's own changes over the newest revision, so that saving again keeps what a
   * colleague changed in the other fields.
   */
  private Response showOnNewestRevision(
      int status, OpenDraft now, BuilderForm opened, FormData formData, List<FieldError> errors) {
    Optional<BuilderForm> newest = newestForm(now);
    if (newest.isEmpty()) {
      return show(status, now, opened, formData, DraftSaver.baseRevision(now, formData), errors);
    }
    FormValues before = opened.values();
    MultivaluedMap<String, String> merged = new MultivaluedHashMap<>();
    formData.fields().forEach(merged::addAll);
    newest
        .get()
        .values()
        .asMap()
        .forEach(
            (name, values) -> {
              if (FormValues.same(formData.all(name), before.all(name))) {
                merged.put(name, values);
              }
            });
    boolean inserting = status == 409 && !formData.all(PathwayStepForm.BEFORE).isEmpty();
    return show(
        status,
        now,
        newest.get(),
        new FormData(merged),
        now.draft().draft().revision(),
        inserting
            ? List.of(FieldError.input(PolicyFieldView.id(PathwayStepForm.AFTER), PLACE_TAKEN))
            : errors);
  }

  private Response show(
      int status,
      OpenDraft draft,
      BuilderForm form,
      FormData formData,
      int seen,
      List<FieldError> errors) {
    BuilderPageFactory factory = new BuilderPageFactory(draft, path(), form, formData, errors);
    return PageResponses.show(
        status,
        "policy/builder/form.vm",
        factory.frame().failing(!errors.isEmpty()),
        factory.page(seen));
  }
}
