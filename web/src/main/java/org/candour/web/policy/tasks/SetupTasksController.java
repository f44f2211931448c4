package org.candour.web.policy.tasks;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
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
import org.candour.proof.ByteString;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.policy.tasks.OpenQuestions.Question;

/** Shows the business unit the set-up task list, and what the policy leaves to the partnership. */
@Path("p/{partnership}/policy/tasks")
public class SetupTasksController extends AbstractPageController {
  @Inject VersionService versionService;
  @Inject SetupTaskService setupTaskService;
  @Inject SetupProgressLoader setup;

  @GET
  public Response list() {
    return flow(caller()).show();
  }

  private FormFlow flow(Caller caller) {
    return FormFlow.of(form -> page(caller));
  }

  private FormPage page(Caller caller) {
    String base = Urls.of("p", partnership);
    SetupProgress progress = setup.load(caller, state(caller));
    return new FormPage(
        "policy/tasks.vm",
        Page.of(caller, MenuSection.POLICY, "Finish setting up your policy"),
        new SetupTasksPage(
            base + "/policy/tasks",
            base + "/policy",
            progress.policySteps(),
            progress.launchSteps(),
            progress.existingWork(),
            base + "/refer",
            open(caller)));
  }

  /** Leaves a choice as it is, or confirms an interpretation, which is recorded in the journal. */
  @POST
  public Response resolve(FormData formData) {
    Caller caller = caller();
    Optional<Question> question =
        open(caller).all().filter(candidate -> formData.is("question", candidate.id())).findFirst();
    String rule = question.map(Question::rule).orElse("");
    FormFlow flow = flow(caller);
    if (!rule.isEmpty()) {
      return flow.submit(
          formData,
          options ->
              versionService.execute(
                  user(), new PolicyVersionCommand.ConfirmInterpretation(rule), options),
          url(),
          FlashMessage.READING_CONFIRMED);
    }
    if (caller.closed()) {
      return flow.reject(formData, List.of(FieldError.of(Caller.CLOSED, "")));
    }
    question
        .map(Question::sentence)
        .or(() -> partHash(formData.text("question")))
        .ifPresent(hash -> setupTaskService.dismiss(user(), hash));
    return PageResponses.redirectTo(url(), FlashMessage.LEFT_AS_IS);
  }

  private static Optional<ByteString> partHash(String hex) {
    return Stream.of(SetupProgress.Part.values())
        .map(SetupProgress.Part::hash)
        .filter(hash -> hash.hex().equals(hex))
        .findFirst();
  }

  private String url() {
    return Urls.of("p", partnership, "policy", "tasks");
  }

  private OpenQuestions open(Caller caller) {
    return OpenQuestions.of(PlainPolicy.of(caller.framework()), state(caller).acceptedUnchanged());
  }

  private SetupTaskState state(Caller caller) {
    return found(setupTaskService.of(caller.user()));
  }

  /**
   * View model of the business unit's setup checklist.
   *
   * @param here the URL of this page
   * @param policy the URL of the policy page
   * @param policySteps the parts of the policy to check
   * @param launchSteps what it takes to put the policy into use
   * @param refer the URL of the referral form
   */
  public record SetupTasksPage(
      String here,
      String policy,
      List<SetupStep> policySteps,
      List<SetupStep> launchSteps,
      List<SetupStep> existingWork,
      String refer,
      OpenQuestions open) {

    public SetupTasksPage {
      policySteps = List.copyOf(policySteps);
      launchSteps = List.copyOf(launchSteps);
      existingWork = List.copyOf(existingWork);
    }

    /** Returns the number of tasks that remain, other than optional ones. */
    public long outstanding() {
      return Stream.concat(policySteps.stream(), launchSteps.stream())
          .filter(SetupStep::isOutstanding)
          .filter(step -> !step.href().isEmpty())
          .count();
    }
  }
}
