package org.candour.web.work;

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
import org.candour.casework.Casework;
import org.candour.casework.callbacks.CallbackDesk;
import org.candour.casework.opening.LeftToThem;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.config.plain.PlainPolicy;
import org.candour.time.Civil;
import org.candour.web.policy.Answered;
import org.candour.web.policy.tasks.OpenQuestions;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Now;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Serves the work list: what is due, soonest first. Shows the user's own tasks by default. */
@Path("p/{partnership}/work")
@Controller
@RequestScoped
public class WorkController {
  @Inject Casework casework;
  @Inject CallbackDesk callbacks;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @GET
  public Response list(
      @PathParam("partnership") String partnership,
      @QueryParam("whose") @DefaultValue("mine") String whose,
      @QueryParam("due") @DefaultValue("all") String due,
      @QueryParam("page") @DefaultValue("1") int page,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Lists.Wanted wanted = new Lists.Wanted(!whose.equals("all"), Lists.Wanted.Due.of(due));
    Instant at = now.instant();
    return pages.show(
        "work/work.vm",
        Page.of(caller, MenuSection.WORK, "Work"),
        WorkPage.of(
                casework.lists().work(caller.who(), wanted, Math.max(1, page)), caller, wanted, at)
            .leaving(left(caller)));
  }

  /** Returns links to items that need the user's attention besides deadlines. */
  private List<Link> left(Caller caller) {
    return Stream.of(
            accounts(caller),
            minutes(caller),
            returned(caller),
            kept(caller),
            words(caller),
            policy(caller),
            mail(caller),
            callbacks(caller))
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
                Addresses.of("p", caller.who().partnership().value(), "people") + "#accounts"));
  }

  /** Links to minutes awaiting confirmation or returned for changes. */
  private List<Link> minutes(Caller caller) {
    return casework.minutes().waiting(caller.who()).stream()
        .map(
            its ->
                Link.to(
                    (its.back()
                            ? "These minutes came back to be changed: "
                            : "These minutes wait for you to confirm them: ")
                        + its.bodyName()
                        + ", "
                        + its.startsAt().words(),
                    Addresses.of("p", caller.who().partnership().value(), "meetings")
                        + Addresses.of(its.body(), its.meeting(), "minutes")))
        .toList();
  }

  /** Links to agency returns in manager approval, shown to both the author and the manager. */
  private List<Link> words(Caller caller) {
    return casework.returns().words(caller.who()).stream()
        .map(
            one ->
                Link.to(
                    one.says(),
                    Addresses.of("p", caller.who().partnership().value(), "cases")
                        + Addresses.of(one.at().reference(), "reviews", one.at().review())
                        + Addresses.of("steps", one.at().step(), "return", one.at().agency())))
        .toList();
  }

  /** Links to a returned policy draft, shown to its authors until it is resubmitted. */
  private List<Link> returned(Caller caller) {
    return (caller.runs() ? casework.drafts().open(caller.who()) : Optional.<DraftView>empty())
        .filter(draft -> draft.isBy(caller.who().person())).stream()
            .flatMap(draft -> Answered.all(draft.returned(), draft.names()).stream().limit(1))
            .map(
                says ->
                    Link.to(
                        "Your change of the policy came back. " + says,
                        Addresses.of("p", caller.who().partnership().value(), "policy", "draft")))
            .toList();
  }

  /**
   * Links to policy versions, not yet in force, that still contain the changes of a withdrawn
   * version.
   */
  private List<Link> kept(Caller caller) {
    return casework.versions().toLookAt(caller.who()).stream()
        .map(
            one ->
                Link.to(
                    "Version "
                        + one.of()
                        + " of the policy was withdrawn. Version "
                        + one.version()
                        + " has its changes too, from "
                        + Civil.words(one.from()),
                    Addresses.of("p", caller.who().partnership().value(), "policy", "proposals")
                        + "/"
                        + one.version()))
        .toList();
  }

  private List<Link> mail(Caller caller) {
    int failed = caller.runs() ? casework.mail().failed(caller.who()) : 0;
    return failed == 0
        ? List.of()
        : List.of(
            Link.to(
                failed + (failed == 1 ? " mail" : " mails") + " did not go out",
                Addresses.of("p", caller.who().partnership().value(), "mail") + "#not-sent"));
  }

  private List<Link> callbacks(Caller caller) {
    int failed = caller.runs() ? callbacks.failed(caller.who()) : 0;
    return failed == 0
        ? List.of()
        : List.of(
            Link.to(
                failed
                    + (failed == 1 ? " change" : " changes")
                    + " did not get through to another program",
                Addresses.of("p", caller.who().partnership().value(), "callbacks") + "#not-told"));
  }

  /** Links to the remaining setup tasks of a partnership that started from a template. */
  private List<Link> policy(Caller caller) {
    int open =
        (caller.runs() ? casework.left().of(caller.who()) : Optional.<LeftToThem>empty())
            .filter(LeftToThem::begun)
            .map(its -> OpenQuestions.of(PlainPolicy.of(caller.framework()), its.asItIs()).count())
            .orElse(0);
    return open == 0
        ? List.of()
        : List.of(
            Link.to(
                "Your policy leaves " + open + (open == 1 ? " thing" : " things") + " to you",
                Addresses.of("p", caller.who().partnership().value(), "policy", "tasks")));
  }
}
