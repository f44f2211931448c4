package org.candour.web.policy.tasks;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.SetupTaskService;
import org.candour.application.policy.SetupTaskState;
import org.candour.application.policy.VersionService;
import org.candour.config.prose.PlainPolicy;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.policy.tasks.OpenQuestions.Question;
import org.jspecify.annotations.Nullable;

/** Shows the business unit the set-up task list, and what the policy leaves to the partnership. */
@Path("p/{partnership}/policy/tasks")
@Controller
@RequestScoped
public class SetupTasksController extends AbstractController {
  @Inject VersionService versionService;
  @Inject SetupTaskService setupTaskService;
  @Inject SetupProgressLoader setup;

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    return show(200, caller(), FlashMessage.textFor(done), List.of());
  }

  private Response show(int status, Caller caller, String done, List<FieldError> errors) {
    String base = Urls.of("p", partnership);
    SetupProgress progress = setup.load(caller, state(caller));
    return PageResponses.show(
        status,
        "policy/tasks.vm",
        Page.of(caller, MenuSection.POLICY, "Finish setting up your policy")
            .failing(!errors.isEmpty())
            .withBanner(done),
        new SetupTasksPage(
            base + "/policy/tasks",
            base + "/policy",
            progress.policySteps(),
            progress.launchSteps(),
            base + "/refer",
            open(caller),
            ErrorSummary.of(errors)));
  }

  /** Leaves a choice as it is, or confirms an interpretation, which is recorded in the journal. */
  @POST
  public Response resolve(FormData formData) {
    Caller caller = caller();
    Optional<Question> question =
        open(caller)
            .all()
            .filter(otherQuestion -> formData.is("question", otherQuestion.id()))
            .findFirst();
    if (question.filter(otherQuestion -> !otherQuestion.rule().isEmpty()).isPresent()) {
      return OutcomePage.of(
          versionService.execute(
              caller.user(),
              new PolicyVersionCommand.ConfirmReading(question.get().rule()),
              CommandOptionFields.options(formData)),
          view -> PageResponses.redirectTo(url(), FlashMessage.READING_CONFIRMED),
          (status, reasons) ->
              show(status, caller, "", reasons.stream().map(r -> FieldError.of(r, "")).toList()));
    }
    if (caller.closed()) {
      return show(422, caller, "", List.of(FieldError.of(Caller.CLOSED, "")));
    }
    question
        .map(Question::sentence)
        .or(
            () ->
                Stream.of(SetupProgress.Part.values())
                    .map(SetupProgress.Part::hash)
                    .filter(hash -> formData.is("question", hash.hex()))
                    .findFirst())
        .ifPresent(hash -> setupTaskService.dismiss(caller.user(), hash));
    return PageResponses.redirectTo(url(), FlashMessage.LEFT_AS_IS);
  }

  private String url() {
    return Urls.of("p", partnership, "policy", "tasks");
  }

  private OpenQuestions open(Caller caller) {
    return OpenQuestions.of(PlainPolicy.of(caller.framework()), state(caller).acceptedUnchanged());
  }

  private SetupTaskState state(Caller caller) {
    return setupTaskService.of(caller.user()).orElseThrow(NotFoundException::new);
  }
}
