package org.candour.web.policy.drafts;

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
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.policy.DraftView;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.PolicyText;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.policy.UndoPages;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** The draft's overview page: what has changed, what to do next, or how to start a draft. */
@Path("p/{partnership}/policy/draft")
@Controller
@RequestScoped
public class DraftController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject UndoPages undo;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done,
      @Context UriInfo here,
      @Context SecurityContext security) {
    return show(
        200,
        callers.enter(partnership, security),
        Done.words(done),
        List.of(),
        List.of(),
        new Submitted(here.getQueryParameters()));
  }

  @POST
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    boolean meansPart = said.is("do", "begin") && !said.text("at").isEmpty();
    String part = PolicyAddress.part(caller, said.text("at"), said.text("rule"));
    if (meansPart && caller.runs() && casework.drafts().open(caller.who()).isPresent()) {
      return Pages.goTo(part);
    }
    if (said.is("do", "undo")) {
      return undo.undo(
          caller,
          said.text("draft"),
          number(said.text("revision")).orElse(0),
          0,
          said,
          done -> Pages.goTo(PolicyAddress.draft(caller), Done.DRAFTED));
    }
    Command.OnPolicy command = command(said);
    Outcome<DraftView> outcome =
        casework.drafts().on(caller.who(), command, TermsFields.terms(said));
    List<ClashView> clashes =
        outcome instanceof Outcome.Changed<DraftView> it
            ? ClashView.all(it.now(), latest(caller))
            : List.of();
    if (command instanceof Command.ThrowAwayDrafts && outcome instanceof Outcome.NotFound) {
      return Pages.goTo(
          PolicyAddress.aside(
              caller)); // Already discarded, by another user or by a double submission.
    }
    return OutcomePage.of(
        outcome,
        done ->
            command instanceof Command.ThrowAwayDrafts
                ? Pages.goTo(PolicyAddress.aside(caller), Done.THROWN_AWAY)
                : meansPart
                    ? Pages.goTo(part)
                    : Pages.goTo(PolicyAddress.draft(caller), Done.DRAFTED),
        (status, reasons) ->
            show(
                status,
                caller,
                "",
                clashes.isEmpty()
                    ? reasons.stream().map(reason -> FieldError.of(reason, "")).toList()
                    : List.of(),
                clashes,
                said));
  }

  /** Returns the text of the version that the draft would be updated to. */
  private String latest(Caller caller) {
    return casework
        .drafts()
        .open(caller.who())
        .flatMap(DraftView::following)
        .flatMap(version -> casework.versions().one(caller.who(), version))
        .flatMap(VersionView::policy)
        .map(PolicyText::text)
        .orElse("");
  }

  private static Command.OnPolicy command(Submitted said) {
    String draft = said.text("draft");
    return switch (said.text("do")) {
      case "begin" -> begin(said.text("version"));
      case "begin-update" ->
          new Command.BeginWithBundledVersion(number(said.text("bundled")).orElse(0));
      case "aside" -> new Command.SetDraftAside(draft);
      case "throw-away" ->
          new Command.ThrowAwayDrafts(
              said.all("draft").stream()
                  .distinct()
                  .collect(
                      Collectors.toMap(id -> id, id -> number(said.text("seen-" + id)).orElse(0))));
      case "take-up" -> new Command.TakeUpDraft(draft);
      case "update" -> update(draft, said);
      default -> throw new NotFoundException();
    };
  }

  private static Command.OnPolicy update(String draft, Submitted said) {
    Optional<Boolean> keeps =
        Optional.of(said.text("keeps"))
            .filter(text -> !text.isEmpty())
            .map(text -> text.equals("ours"));
    return number(said.text("to"))
        .<Command.OnPolicy>map(version -> new Command.UpdateDraftTo(draft, keeps, version))
        .orElseGet(() -> new Command.UpdateDraft(draft, keeps));
  }

  /**
   * Builds the command that starts a draft from a version number, a template id or, if empty, the
   * version in force.
   */
  private static Command.OnPolicy begin(String with) {
    Optional<Integer> version = number(with);
    return version.isPresent() || with.isEmpty()
        ? new Command.BeginDraft(version, Optional.empty())
        : new Command.BeginWithTemplate(with);
  }

  private static Optional<Integer> number(String text) {
    return Optional.of(text).filter(it -> it.matches("[0-9]{1,6}")).map(Integer::valueOf);
  }

  private Response show(
      int status,
      Caller caller,
      String done,
      List<FieldError> wrong,
      List<ClashView> clashes,
      Submitted said) {
    if (!casework.drafts().sees(caller.who())) {
      throw new NotFoundException();
    }
    return pages.show(
        status,
        "policy/drafts/draft.vm",
        PolicyAddress.page(caller, "Draft of your policy").failing(!wrong.isEmpty()).saying(done),
        DraftPage.of(
            caller,
            casework.drafts().open(caller.who()),
            casework.drafts().all(caller.who()),
            casework.versions().all(caller.who()),
            casework.templates().all(caller.who()),
            wrong,
            clashes,
            said));
  }
}
