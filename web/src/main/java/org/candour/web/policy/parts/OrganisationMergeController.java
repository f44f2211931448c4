package org.candour.web.policy.parts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.candour.config.form.EditablePolicy;
import org.candour.config.review.OrganisationMerge;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Merges one organisation into another, in the draft and its examples. */
@Path("p/{partnership}/policy/draft/merge")
public class OrganisationMergeController extends AbstractPageController {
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
      String draft, String add, String seen, Map<String, String> organisations) {}

  @GET
  public Response form() {
    return flow().show(new FormData(query()));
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
            .map(error -> PolicyFieldView.error(error.getKey(), error.getValue()))
            .toList();
    if (!errors.isEmpty()) {
      return flow().reject(formData, errors);
    }
    return saver
        .submit(draft, formData, flow())
        .save(
            merge.applyTo(policy, saver.policy(draft, seen).examples()),
            revision -> draft.url() + "/checks");
  }

  private FormFlow flow() {
    return FormFlow.of(form -> page(drafts.open(caller())));
  }

  private static FormPage page(OpenDraft draft) {
    EditablePolicy policy =
        draft.read().text().orElseThrow(() -> PageResponses.redirection(draft.chaptersUrl()));
    return new FormPage(
        "policy/parts/merge.vm",
        draft.page("Merge into another organisation"),
        new MergePage(
            draft.url(),
            draft.builderUrl("agencies"),
            draft.revisionToken(draft.newestRevision()),
            PolicyFieldViews.labels(policy.lexicon().options("agencies"))));
  }
}
