package org.candour.web.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.SetupTaskState;
import org.candour.application.request.Caller;
import org.candour.application.request.ListRows;
import org.candour.application.webhooks.WebhookService;
import org.candour.config.prose.PlainPolicy;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.policy.ApprovalResponseFormatter;
import org.candour.web.policy.tasks.OpenQuestions;

/** Serves the work list: what is due, soonest first. Shows the user's own tasks by default. */
@Path("p/{partnership}/work")
@Controller
@RequestScoped
public class WorkController {
  @Inject Casework casework;
  @Inject WebhookService callbacks;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;
  @Inject PageClock now;

  @GET
  public Response list(
      @PathParam("partnership") String partnership,
      @QueryParam("whose") @DefaultValue("mine") String whose,
      @QueryParam("due") @DefaultValue("all") String due,
      @QueryParam("page") @DefaultValue("1") int page,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    ListRows.WorkFilter wanted =
        new ListRows.WorkFilter(!whose.equals("all"), ListRows.WorkFilter.Due.of(due));
    Instant at = now.instant();
    return pages.show(
        "worklist/work.vm",
        Page.of(caller, MenuSection.WORK, "Work"),
        WorkPage.of(
                casework.lists().work(caller.who(), wanted, Math.max(1, page)), caller, wanted, at)
            .withAttentionLinks(attentionLinks(caller)));
  }

  /** Returns links to items that need the user's attention besides deadlines. */
  private List<Link> attentionLinks(Caller caller) {
    return Stream.of(
            accounts(caller),
            minutes(caller),
            returnedDrafts(caller),
            versionsWithWithdrawnChanges(caller),
            returnApprovals(caller),
            setupTasks(caller),
            failedMail(caller),
            failedWebhooks(caller))
        .flatMap(List::stream)
        .toList();
  }

  /** Accounts that used an invitation link and have no access until they are confirmed. */
  private List<Link> accounts(Caller caller) {
    int waiting = caller.runs() ? casework.people().accountsToConfirm(caller.who()) : 0;
    return waiting == 0
        ? List.of()
        : List.of(
            Link.to(
                "Confirm or decline "
                    + waiting
                    + (waiting == 1 ? " account" : " accounts")
                    + " waiting to join the partnership",
                Urls.of("p", caller.who().partnership().value(), "people") + "#accounts"));
  }

  /** Links to minutes awaiting confirmation or returned for changes. */
  private List<Link> minutes(Caller caller) {
    return casework.minutes().waiting(caller.who()).stream()
        .map(
            waiting ->
                Link.to(
                    (waiting.back()
                            ? "These minutes came back to be changed: "
                            : "These minutes wait for you to confirm them: ")
                        + waiting.bodyName()
                        + ", "
                        + waiting.startsAt().words(),
                    Urls.of("p", caller.who().partnership().value(), "meetings")
                        + Urls.of(waiting.body(), waiting.meeting(), "minutes")))
        .toList();
  }

  /** Links to agency returns in manager approval, shown to both the author and the manager. */
  private List<Link> returnApprovals(Caller caller) {
    return casework.returns().pendingApprovals(caller.who()).stream()
        .map(
            pendingReturnApproval ->
                Link.to(
                    pendingReturnApproval.says(),
                    Urls.of("p", caller.who().partnership().value(), "cases")
                        + Urls.of(
                            pendingReturnApproval.at().reference(),
                            "reviews",
                            pendingReturnApproval.at().review())
                        + Urls.of(
                            "steps",
                            pendingReturnApproval.at().step(),
                            "return",
                            pendingReturnApproval.at().agency())))
        .toList();
  }

  /** Links to a returned policy draft, shown to its authors until it is resubmitted. */
  private List<Link> returnedDrafts(Caller caller) {
    return (caller.runs() ? casework.drafts().open(caller.who()) : Optional.<DraftView>empty())
        .filter(draft -> draft.isBy(caller.who().person())).stream()
            .flatMap(
                draft ->
                    ApprovalResponseFormatter.all(draft.returned(), draft.names()).stream()
                        .limit(1))
            .map(
                says ->
                    Link.to(
                        "Your change of the policy came back. " + says,
                        Urls.of("p", caller.who().partnership().value(), "policy", "draft")))
            .toList();
  }

  /**
   * Links to policy versions, not yet in force, that still contain the changes of a withdrawn
   * version.
   */
  private List<Link> versionsWithWithdrawnChanges(Caller caller) {
    return casework.versions().toLookAt(caller.who()).stream()
        .map(
            inheritedChanges ->
                Link.to(
                    "Version "
                        + inheritedChanges.of()
                        + " of the policy was withdrawn. Version "
                        + inheritedChanges.version()
                        + " has its changes too, from "
                        + LondonTime.format(inheritedChanges.from()),
                    Urls.of("p", caller.who().partnership().value(), "policy", "proposals")
                        + "/"
                        + inheritedChanges.version()))
        .toList();
  }

  private List<Link> failedMail(Caller caller) {
    int failed = caller.runs() ? casework.mail().failed(caller.who()) : 0;
    return failed == 0
        ? List.of()
        : List.of(
            Link.to(
                failed + (failed == 1 ? " mail" : " mails") + " did not go out",
                Urls.of("p", caller.who().partnership().value(), "mail") + "#not-sent"));
  }

  private List<Link> failedWebhooks(Caller caller) {
    int failed = caller.runs() ? callbacks.failed(caller.who()) : 0;
    return failed == 0
        ? List.of()
        : List.of(
            Link.to(
                failed
                    + (failed == 1 ? " change" : " changes")
                    + " did not get through to another program",
                Urls.of("p", caller.who().partnership().value(), "callbacks") + "#not-told"));
  }

  /** Links to the remaining setup tasks of a partnership that started from a template. */
  private List<Link> setupTasks(Caller caller) {
    int open =
        (caller.runs() ? casework.setupTasks().of(caller.who()) : Optional.<SetupTaskState>empty())
            .filter(SetupTaskState::begun)
            .map(
                setupTaskState ->
                    OpenQuestions.of(PlainPolicy.of(caller.framework()), setupTaskState.asItIs())
                        .count())
            .orElse(0);
    return open == 0
        ? List.of()
        : List.of(
            Link.to(
                "Your policy leaves " + open + (open == 1 ? " thing" : " things") + " to you",
                Urls.of("p", caller.who().partnership().value(), "policy", "tasks")));
  }
}
