package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.builder.NamesForm;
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
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Edits one section of the policy. Shows its form or a choice among several sections, and the
 * result of a change.
 */
@Path("p/{partnership}/policy/draft/part")
@Controller
@RequestScoped
public class PolicySectionController extends AbstractController {
  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;
  @Inject ChangeSavedPageFactory saved;

  @GET
  public Response form(
      @QueryParam("saved") @DefaultValue("") String revision, @Context UriInfo here) {
    SectionEditRequest request = SectionEditRequest.of(new FormData(here.getQueryParameters()));
    OpenDraft draft = drafts.open(caller(), request);
    String list = request.at().replaceFirst("\\..*", "");
    if (NamesForm.edits(list)
        && revision.matches("[0-9]{1,6}")
        && draft.frameworkErrors().isEmpty()) {
      return PageResponses.redirectTo(
          OpenDraft.withSaved(draft.builderUrl(list), Integer.parseInt(revision)));
    }
    if (!revision.isEmpty()) {
      return PageResponses.show(
          "policy/parts/saved.vm",
          draft.page("Your change has been saved"),
          saved.page(draft, request, revision));
    }
    return request
        .builderUrl(draft)
        .map(PageResponses::redirectTo)
        .orElseGet(
            () ->
                form(draft, request, new FormData(here.getQueryParameters()).text(OpenDraft.BACK)));
  }

  /** A new type of review opens on its pathway, and a form opened from a builder returns to it. */
  private String savedUrl(
      OpenDraft draft, SectionEditRequest request, FormData formData, int revision) {
    Optional<String> newReview =
        request.adding() && request.at().equals("reviews")
            ? saver.text(draft, revision).lastAddedPath("reviews", saver.text(draft, revision - 1))
            : Optional.empty();
    return OpenDraft.withSaved(
        newReview
            .map(draft::pathwayUrl)
            .or(() -> draft.returnUrl(formData))
            .orElse(request.url(draft)),
        revision);
  }

  /** Shows the form when its action URL is requested. */
  @GET
  @Path("{spot}")
  public Response form(@PathParam("spot") String spot) {
    return form(drafts.open(caller()), SectionEditRequest.of(spot), "");
  }

  private Response form(OpenDraft draft, SectionEditRequest request, String back) {
    Optional<EditablePolicy> text = draft.read().text();
    if (text.isEmpty()) {
      return PageResponses.redirectTo(draft.chaptersUrl());
    }
    EditTarget target = request.target(text.get());
    return switch (target.editor()) {
      case LIST ->
          PageResponses.show(
              "policy/parts/list.vm",
              draft.page("What do you want to change?"),
              SectionListPage.of(draft, target));
      case TEXT_ONLY -> PageResponses.redirectTo(draft.url() + "/text");
      default -> {
        PolicyEditForm editForm = request.editForm(text.get());
        Optional<String> list =
            editForm instanceof PolicySectionForm section
                ? section.firstItemPath()
                : Optional.empty();
        yield list.isPresent()
            ? PageResponses.redirectTo(draft.addUrl(list.get()))
            : flow(draft, request, draft.newestRevision())
                .show(
                    PolicyFormAdapter.initialFormData(
                            draft.withDefaultSource(
                                editForm.currentValues(), LondonTime.dayOf(now())))
                        .with(OpenDraft.BACK, back));
      }
    };
  }

  @POST
  @Path("{spot}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    SectionEditRequest request = SectionEditRequest.of(formData);
    int seen = DraftSaver.baseRevision(draft, formData);
    EditablePolicy policy = saver.text(draft, seen);
    Optional<YamlEdit> unset = PolicySectionForm.unset(policy, request.at());
    if (formData.is("unset", "yes") && unset.isPresent()) {
      return save(
          draft,
          request,
          formData,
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
        ? PageResponses.redirectTo(
            draft
                .returnUrl(formData)
                .orElse(PolicySectionPageFactory.chapterUrl(draft, request.at())))
        : save(
            draft,
            request,
            formData,
            DependentEdits.apply(policy, YamlEdits.apply(policy.yaml(), edits)));
  }

  /** A failed save is shown against the newest revision, so that resubmitting succeeds. */
  private Response save(
      OpenDraft draft, SectionEditRequest request, FormData formData, String text) {
    FormFlow newest =
        FormFlow.of(
            form -> {
              OpenDraft now = drafts.open(caller());
              return new PolicySectionPageFactory(now, request, form).page(now.newestRevision());
            });
    return saver
        .submit(draft, formData, newest)
        .save(text, revision -> savedUrl(draft, request, formData, revision));
  }

  static FormFlow flow(OpenDraft draft, SectionEditRequest request, int seen) {
    return FormFlow.of(form -> new PolicySectionPageFactory(draft, request, form).page(seen));
  }
}
