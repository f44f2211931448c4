package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.review.OrganisationMerge;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** Merges one organisation into another, in the draft and its examples. */
@Path("p/{partnership}/policy/draft/merge")
@Controller
@RequestScoped
public class OrganisationMergeController extends AbstractController {
  private static final String FORMER = "organisation";
  private static final String SUCCESSOR = "into";

  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;

  /**
   * View model of the form.
   *
   * @param add the URL for adding an organisation
   * @param seen the draft revision that it is based on
   */
  public record MergePage(
      String draft, String add, String seen, List<PolicyFieldView> fields, ErrorSummary errors) {}

  @GET
  public Response form(@Context UriInfo here) {
    return show(200, drafts.open(caller()), new FormData(here.getQueryParameters()), List.of());
  }

  @POST
  public Response merge(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    int seen = DraftSaver.baseRevision(draft, formData);
    EditablePolicy policy = saver.text(draft, seen);
    OrganisationMerge merge =
        new OrganisationMerge(formData.text(FORMER), formData.text(SUCCESSOR));
    List<FieldError> errors =
        merge.validate(policy).entrySet().stream()
            .map(error -> FieldError.input(PolicyFieldView.id(error.getKey()), error.getValue()))
            .toList();
    return errors.isEmpty()
        ? saver.save(
            draft,
            formData,
            merge.applyTo(policy, saver.policy(draft, seen).examples()),
            revision -> draft.url() + "/checks",
            (status, conflicts) -> show(status, drafts.open(caller()), formData, conflicts))
        : show(422, draft, formData, errors);
  }

  private Response show(int status, OpenDraft draft, FormData formData, List<FieldError> errors) {
    Optional<EditablePolicy> text = draft.read().text();
    if (text.isEmpty()) {
      return PageResponses.redirectTo(draft.chaptersUrl());
    }
    List<PolicyFormOption> agencies =
        text.get().lexicon().options(List.of("agencies"), "", Map.of());
    PolicyFieldView.Factory fields =
        new PolicyFieldView.Factory(
            draft,
            "",
            Map.of(),
            formData,
            errors.stream()
                .map(error -> new PolicyFieldError(error.control(), error.reason().message()))
                .toList());
    return PageResponses.show(
        status,
        "policy/parts/merge.vm",
        draft.page("Merge into another organisation").failing(!errors.isEmpty()),
        new MergePage(
            draft.url(),
            draft.addUrl("agencies"),
            draft.revisionToken(draft.draft().draft().revision()),
            List.of(
                fields.customField(FORMER, "select", "Which organisation is closing?", agencies),
                fields.customField(
                    SUCCESSOR, "select", "Which organisation takes over?", agencies)),
            ErrorSummary.of(errors)));
  }
}
