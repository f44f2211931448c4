package org.candour.web.policy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.rule.Reason;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.Pages;

/** Undoes a change to the draft, asking first if the same sections have been changed since. */
@ApplicationScoped
public class UndoPages {
  @Inject Casework casework;
  @Inject Pages pages;

  /**
   * Handles a form that undoes one revision.
   *
   * @param upTo the newest revision, if later changes are to be undone too; otherwise 0
   * @param done builds the response after a successful undo
   */
  public Response undo(
      Caller caller,
      String draft,
      int revision,
      int upTo,
      Submitted said,
      Function<DraftView, Response> done) {
    int before = casework.drafts().draft(caller.who(), draft).map(UndoPages::newest).orElse(0);
    Command.OnPolicy command =
        upTo > 0
            ? new Command.UndoUpTo(draft, revision, upTo)
            : new Command.UndoRevision(draft, revision);
    Outcome<DraftView> outcome =
        casework.drafts().on(caller.who(), command, TermsFields.terms(said));
    String home = Addresses.of("p", caller.who().partnership().value(), "policy", "draft");
    if (outcome instanceof Outcome.Changed<DraftView> since) {
      return show(409, caller, since(caller, since.now(), revision, home));
    }
    return OutcomePage.of(
        outcome,
        now -> newest(now) == before ? show(422, caller, nothing(home)) : done.apply(now),
        (status, reasons) -> show(status, caller, refused(reasons, home)));
  }

  private static int newest(DraftView draft) {
    return draft.draft().revision();
  }

  private UndoPage since(Caller caller, DraftView now, int revision, String home) {
    return UndoPage.since(
        now,
        revision,
        caller.who().person(),
        home,
        number ->
            casework
                .drafts()
                .text(caller.who(), now.draft().id(), number)
                .orElseThrow(NotFoundException::new));
  }

  private static UndoPage nothing(String home) {
    return UndoPage.against(
        "There is nothing to undo", List.of("The draft no longer has this change."), home);
  }

  private static UndoPage refused(List<Reason> reasons, String home) {
    return UndoPage.against(
        "This could not be undone",
        reasons.stream()
            .map(why -> why.says() + why.remedy().map(r -> " " + r).orElse(""))
            .toList(),
        home);
  }

  private Response show(int status, Caller caller, UndoPage page) {
    return pages.show(
        status,
        "policy/undo.vm",
        Page.of(caller, MenuSection.POLICY, page.title()).under(Link.to("Draft", page.draft())),
        page);
  }
}
