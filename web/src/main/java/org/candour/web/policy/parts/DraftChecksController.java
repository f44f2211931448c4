package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** Shows the draft's validation errors, warnings and open questions, each with its fix. */
@Path("p/{partnership}/policy/draft/checks")
@Controller
@RequestScoped
public class DraftChecksController extends AbstractController {
  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;
  @Inject DraftReviewer reviewer;
  @Inject VersionService versionService;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response look() {
    return show(200, drafts.open(caller()), FormData.empty(), Map.of(), List.of());
  }

  /** Applies the answer to one question, with the automatic repairs to the examples. */
  @POST
  @RateLimited(RateLimit.POLICY)
  public Response fix(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    if (DraftSaver.baseRevision(draft, formData) != draft.draft().draft().revision()) {
      return show(
          409,
          draft,
          formData,
          Map.of(),
          List.of(
              FieldError.input(
                  "",
                  "The draft has changed since you opened this page. Check the questions and answer again")));
    }
    DraftReviewer.Answered answered = reviewer.answer(draft, formData, false);
    if (!answered.errors().isEmpty()) {
      return show(422, draft, formData, answered.errors(), List.of());
    }
    return saver.saveAnswers(
        draft,
        formData,
        answered.policy(),
        revision -> draft.url() + "/checks",
        (status, errors) -> show(status, drafts.open(caller()), formData, Map.of(), errors));
  }

  /** Returns what blocks the draft from being sent, apart from errors in its text. */
  private List<Link> blockers(OpenDraft draft) {
    TenantUser user = draft.caller().user();
    List<Link> blockers = new ArrayList<>();
    if (versionService.changesNothing(user, draft.draft())) {
      blockers.add(
          Link.to(
              "The draft is the same as your policy. Make a change first.", draft.chaptersUrl()));
    }
    List<VersionView> versions = versionService.all(user);
    versions.stream()
        .filter(versionView -> versionView.version() == draft.draft().base())
        .filter(versionView -> versionView.status() == VersionView.Status.REPLACED)
        .forEach(
            versionView ->
                blockers.add(
                    Link.to(
                        "Version "
                            + versionView.version()
                            + ", which this draft is based on, is no longer in force. Update the draft.",
                        draft.url())));
    versions.stream()
        .filter(versionView -> versionView.status() == VersionView.Status.WAITS)
        .forEach(
            versionView ->
                blockers.add(
                    Link.to(
                        "Version "
                            + versionView.version()
                            + " is awaiting approval. It must be approved or returned first.",
                        draft.proposalUrl(versionView.version()))));
    return blockers;
  }

  private Response show(
      int status,
      OpenDraft draft,
      FormData formData,
      Map<String, String> problems,
      List<FieldError> others) {
    DraftReviewer.View review = reviewer.view(draft, formData, problems);
    List<FieldError> errors =
        Stream.concat(others.stream(), QuestionView.errors(review.questions()).stream()).toList();
    List<Link> blockers = blockers(draft);
    if (review.needsTextEditor()) {
      blockers.add(
          Link.to(
              "Some examples cannot be read or run. Fix them in the text editor.",
              draft.url() + "/text?what=examples"));
    }
    return PageResponses.show(
        status,
        "policy/parts/checks.vm",
        draft.page("Check the draft").failing(!errors.isEmpty()),
        DraftChecksPage.of(draft, blockers, review, ErrorSummary.of(errors)));
  }
}
