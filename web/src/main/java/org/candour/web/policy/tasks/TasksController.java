package org.candour.web.policy.tasks;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.opening.LeftToThem;
import org.candour.casework.request.Caller;
import org.candour.config.plain.PlainPolicy;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.policy.tasks.OpenQuestions.Question;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** Shows the business unit the decisions that the policy leaves to the partnership. */
@Path("p/{partnership}/policy/tasks")
@Controller
@RequestScoped
public class TasksController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response list(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return show(200, callers.enter(partnership, security), Done.words(done), List.of());
  }

  private Response show(int status, Caller caller, String done, List<FieldError> wrong) {
    String base = Addresses.of("p", partnership);
    return pages.show(
        status,
        "policy/tasks.vm",
        Page.of(caller, MenuSection.POLICY, "What your policy leaves to you")
            .failing(!wrong.isEmpty())
            .saying(done),
        new TasksPage(
            base + "/policy/tasks",
            base + "/policy",
            List.of(
                Link.to("Add the people of your partnership", base + "/people"),
                Link.to("Refer your first case", base + "/refer"),
                Link.to("Try your policy in a sandbox", base + "/sandbox")),
            open(caller),
            ErrorSummary.of(wrong)));
  }

  /** Leaves a choice as it is, or confirms an interpretation, which is recorded in the journal. */
  @POST
  public Response leave(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    Optional<Question> question =
        open(caller).all().filter(one -> said.is("question", one.id())).findFirst();
    if (question.filter(one -> !one.rule().isEmpty()).isPresent()) {
      return OutcomePage.of(
          casework
              .versions()
              .on(
                  caller.who(),
                  new Command.ConfirmReading(question.get().rule()),
                  TermsFields.terms(said)),
          done -> Pages.goTo(here(), Done.READING_CONFIRMED),
          (status, reasons) ->
              show(status, caller, "", reasons.stream().map(r -> FieldError.of(r, "")).toList()));
    }
    if (caller.closed()) {
      return show(422, caller, "", List.of(FieldError.of(Caller.CLOSED, "")));
    }
    question.ifPresent(one -> casework.left().leave(caller.who(), one.sentence()));
    return Pages.goTo(here(), Done.LEFT_AS_IS);
  }

  private String here() {
    return Addresses.of("p", partnership, "policy", "tasks");
  }

  private OpenQuestions open(Caller caller) {
    LeftToThem left = casework.left().of(caller.who()).orElseThrow(NotFoundException::new);
    return OpenQuestions.of(PlainPolicy.of(caller.framework()), left.asItIs());
  }
}
