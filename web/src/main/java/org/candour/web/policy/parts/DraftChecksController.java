package org.candour.web.policy.parts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.common.command.TenantUser;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.config.edit.YamlLayout;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Shows the draft's validation errors, warnings and open questions, each with its fix. */
@Path("p/{partnership}/policy/draft/checks")
public class DraftChecksController extends AbstractPageController {
  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;
  @Inject DraftReviewForm reviewer;
  @Inject VersionService versionService;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show() {
    return flow().show();
  }

  /** Applies the answer to one question. */
  @POST
  @RateLimited(RateLimit.POLICY)
  public Response fix(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    if (DraftSaver.baseRevision(draft, formData) != draft.newestRevision()) {
      return flow()
          .conflict(
              formData,
              List.of(
                  FieldError.input(
                      "",
                      "The draft has changed since you opened this page. Check the questions and answer again")));
    }
    DraftReviewForm.Answered answered = reviewer.answer(draft, formData, false);
    if (!answered.errors().isEmpty()) {
      DraftReviewForm.View review = reviewer.view(draft, formData, answered.errors());
      return FormFlow.of(form -> page(draft, review))
          .reject(formData, QuestionView.errors(review.questions()));
    }
    return saver
        .submit(draft, formData, flow())
        .saveExactly(answered.policy(), revision -> draft.url() + "/checks");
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
        .filter(version -> version.version() == draft.draft().base())
        .filter(version -> version.status() == VersionView.Status.REPLACED)
        .forEach(
            version ->
                blockers.add(
                    Link.to(
                        "Version "
                            + version.version()
                            + ", which this draft is based on, is no longer in force. Update the draft.",
                        draft.url())));
    versions.stream()
        .filter(version -> version.status() == VersionView.Status.WAITS)
        .forEach(
            version ->
                blockers.add(
                    Link.to(
                        "Version "
                            + version.version()
                            + " is awaiting approval. It must be approved or returned first.",
                        draft.proposalUrl(version.version()))));
    return blockers;
  }

  private FormFlow flow() {
    return FormFlow.of(
        form -> {
          OpenDraft draft = drafts.open(caller());
          return page(draft, reviewer.view(draft, form.data(), Map.of()));
        });
  }

  private FormPage page(OpenDraft draft, DraftReviewForm.View review) {
    List<Link> blockers = blockers(draft);
    String examples = draft.draft().policy().examples();
    if (!examples.isBlank() && YamlLayout.of(examples).isEmpty()) {
      blockers.add(
          Link.to(
              "The examples cannot be read. Fix them in the text editor.",
              draft.url() + "/text?what=examples"));
    }
    return new FormPage(
        "policy/parts/checks.vm",
        draft.page("Check the draft"),
        DraftChecksPage.of(draft, blockers, review));
  }
}
