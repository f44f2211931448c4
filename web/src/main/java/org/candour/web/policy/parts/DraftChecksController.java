package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.command.TenantUser;
import org.candour.application.policy.VersionView;
import org.candour.application.store.policy.PolicyText;
import org.candour.config.form.ParsedDraft;
import org.candour.config.published.DraftPolicies;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;

/** Shows the draft's validation errors, warnings and failing examples, each with its fix. */
@Path("p/{partnership}/policy/draft/checks")
@Controller
@RequestScoped
public class DraftChecksController {
  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;
  @Inject DraftExamplePlayer player;
  @Inject Casework casework;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response look(@Context SecurityContext security) {
    return show(200, drafts.open(partnership, security), List.of());
  }

  /** Applies one fix to a whole group of examples. */
  @POST
  @RateLimited(RateLimit.POLICY)
  public Response fix(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    OpenDraft draft = drafts.openForWrite(partnership, security);
    FormData formData = new FormData(sent);
    PolicyText policy = saver.policy(draft, DraftSaver.baseRevision(draft, formData));
    ExampleGroup.Results asked =
        exampleResults(draft, policy, DraftExamplePlayer.FIX_TIMEOUT)
            .orElseThrow(NotFoundException::new);
    String examples =
        asked.applyFix(formData.text("group"), formData.text("mend"), formData.text("instead"));
    if (examples.equals(policy.examples())) {
      return show(
          422,
          draft,
          List.of(
              FieldError.input(
                  "",
                  formData.is("mend", "instead")
                      ? "Select a replacement"
                      : "These examples cannot be fixed that way. Choose another option, or change"
                          + " the policy again.")));
    }
    return saver.save(
        draft,
        formData,
        new PolicyText(policy.text(), examples),
        revision -> draft.url() + "/checks",
        (status, errors) -> show(status, drafts.open(partnership, security), errors));
  }

  /**
   * Returns the results of the examples, or empty while they are running or if they cannot be run.
   */
  private Optional<ExampleGroup.Results> exampleResults(
      OpenDraft draft, PolicyText policy, Duration timeout) {
    ParsedDraft read = drafts.read(draft.caller(), policy.text());
    return read.framework()
        .map(
            framework ->
                DraftPolicies.backdated(
                    framework, casework.versions().firstEffectiveDate(draft.caller().who())))
        .flatMap(
            framework ->
                player
                    .faults(framework, read.examples(), policy, timeout)
                    .map(
                        problems ->
                            new ExampleGroup.Results(
                                draft, framework, policy.examples(), problems)));
  }

  /** Returns what blocks the draft from being sent, apart from errors in its text. */
  private List<Link> blockers(OpenDraft draft) {
    TenantUser user = draft.caller().who();
    List<Link> blockers = new ArrayList<>();
    if (casework.versions().changesNothing(user, draft.draft())) {
      blockers.add(
          Link.to(
              "The draft is the same as your policy. Make a change first.", draft.chaptersUrl()));
    }
    List<VersionView> versions = casework.versions().all(user);
    versions.stream()
        .filter(versionView -> versionView.version() == draft.draft().base())
        .filter(versionView -> versionView.stands() == VersionView.Status.REPLACED)
        .forEach(
            versionView ->
                blockers.add(
                    Link.to(
                        "Version "
                            + versionView.version()
                            + ", which this draft is based on, is no longer in force. Update the draft.",
                        draft.url())));
    versions.stream()
        .filter(versionView -> versionView.stands() == VersionView.Status.WAITS)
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

  private Response show(int status, OpenDraft draft, List<FieldError> errors) {
    Optional<ExampleGroup.Results> asked =
        exampleResults(draft, draft.draft().policy(), DraftExamplePlayer.PAGE_TIMEOUT);
    return pages.show(
        status,
        "policy/parts/checks.vm",
        draft.page("Check the draft").failing(!errors.isEmpty()),
        DraftChecksPage.of(
            draft,
            blockers(draft),
            asked.isEmpty() && draft.read().framework().isPresent(),
            asked.map(ExampleGroup.Results::all).orElse(List.of()),
            ErrorSummary.of(errors)));
  }
}
