package org.candour.web.policy.parts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.DependentEdits;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyEditForm;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.config.form.PolicySectionForm;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Shows and saves the generated form of a setting, or the list of its sections. */
@Path("p/{partnership}/policy/draft/part")
public class PolicySectionController extends AbstractPageController {
  /** The query parameter that names the revision just saved. */
  static final String SAVED = "saved";

  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;

  @GET
  public Response form() {
    FormData query = new FormData(query());
    SectionEditRequest request = SectionEditRequest.of(query);
    return form(drafts.open(caller(), request), request, query);
  }

  /** Shows the form when its action URL is requested. */
  @GET
  @Path("{spot}")
  public Response form(@PathParam("spot") String spot) {
    return form(drafts.open(caller()), SectionEditRequest.of(spot), FormData.empty());
  }

  private Response form(OpenDraft draft, SectionEditRequest request, FormData query) {
    Optional<EditablePolicy> text = draft.read().text();
    if (text.isEmpty()) {
      return PageResponses.redirectTo(draft.chaptersUrl());
    }
    EditTarget target = request.target(text.get());
    if (target.editor() == EditTarget.EditorKind.ELSEWHERE) {
      return PageResponses.redirectTo(request.elsewhereUrl(draft, text.get()));
    }
    if (target.editor() == EditTarget.EditorKind.LIST) {
      SectionListPage list = SectionListPage.of(draft, target, query.text(SAVED));
      return PageResponses.show("policy/parts/list.vm", draft.page(list.title()), list);
    }
    PolicyEditForm form = request.editForm(text.get());
    if (form instanceof PolicySectionForm section && section.firstItemPath().isPresent()) {
      return PageResponses.redirectTo(draft.addUrl(section.firstItemPath().get()));
    }
    FormData values =
        PolicyFormAdapter.initialFormData(
            draft.withDefaultSource(form.currentValues(), LondonTime.dayOf(now())));
    return flow(draft, request, draft.newestRevision())
        .show(
            values.with(OpenDraft.BACK, query.text(OpenDraft.BACK)).with(SAVED, query.text(SAVED)));
  }

  @POST
  @Path("{spot}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    SectionEditRequest request = SectionEditRequest.of(formData);
    int seen = DraftSaver.baseRevision(draft, formData);
    EditablePolicy policy = saver.text(draft, seen);
    EditTarget.EditorKind editor = request.target(policy).editor();
    require(editor != EditTarget.EditorKind.ELSEWHERE && editor != EditTarget.EditorKind.LIST);
    String next = request.returnUrl(draft, policy, formData);
    Optional<YamlEdit> unset = PolicySectionForm.unset(policy, request.at());
    if (formData.is("unset", "yes") && unset.isPresent()) {
      return save(
          draft,
          request,
          formData,
          next,
          YamlEdits.apply(
              unset.get().applyTo(policy.yaml()),
              PolicySectionRemoval.keepRuleOf(policy, PolicyPath.of(request.at()))));
    }
    PolicyEditForm editForm = request.editForm(policy);
    PolicyFormAdapter typed = new PolicyFormAdapter(formData);
    PolicyFormSubmission fields = editForm.normalise(typed);
    List<PolicyFieldError> errors = new ArrayList<>(typed.dateErrors());
    errors.addAll(editForm.validate(fields));
    if (!errors.isEmpty()) {
      return flow(draft, request, seen).reject(formData, PolicyFieldView.errors(errors));
    }
    List<YamlEdit> edits = editForm.edits(fields);
    return edits.isEmpty()
        ? PageResponses.redirectTo(next)
        : save(
            draft,
            request,
            formData,
            next,
            DependentEdits.apply(policy, YamlEdits.apply(policy.yaml(), edits)));
  }

  /** A failed save is shown against the newest revision, so that resubmitting succeeds. */
  private Response save(
      OpenDraft draft, SectionEditRequest request, FormData formData, String next, String text) {
    FormFlow newest =
        FormFlow.of(
            form -> {
              OpenDraft now = drafts.open(caller());
              return new PolicySectionPageFactory(now, request, form).page(now.newestRevision());
            });
    return saver
        .submit(draft, formData, newest)
        .save(text, revision -> OpenDraft.withSaved(next, revision));
  }

  static FormFlow flow(OpenDraft draft, SectionEditRequest request, int seen) {
    return FormFlow.of(form -> new PolicySectionPageFactory(draft, request, form).page(seen));
  }
}
