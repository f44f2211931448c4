package org.candour.web.meetings.bodies;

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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.Casework;
import org.candour.casework.erasure.ErasureScope;
import org.candour.casework.meetings.BodyView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.journal.Entry;
import org.candour.journal.Happening.DutyDone;
import org.candour.pathway.StandingDuty;
import org.candour.web.cases.Erasable;
import org.candour.web.erasure.ErasureForm;
import org.candour.web.erasure.ErasureForm.Answer;
import org.candour.web.erasure.ErasureForm.Ground;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/** Erases the note recorded with the completion of a standing duty. */
@Path("p/{partnership}/duties/{duty}/{place: \\d{1,9}}/erase")
@Controller
@RequestScoped
public class EraseNoteController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("duty")
  String duty = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(NextPage.first(), caller, form(caller, Submitted.nothing()));
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    ErasureForm form = form(caller, said);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), caller, form);
    }
    return OutcomePage.of(
        casework.duties().erased(caller.who(), duty, form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(DutyController.back(caller, done), Done.ERASED),
        (status, reasons) -> show(NextPage.against(status, reasons), caller, form(caller, said)));
  }

  private Response show(NextPage next, Caller caller, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        DutyController.below(caller, "Erase a note").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework.erasure().preview(caller.who(), new ErasureScope.Partnership(), command)));
  }

  private ErasureForm form(Caller caller, Submitted said) {
    BodyView view = DutyController.view(casework, caller, duty);
    StandingDuty its = view.duty(duty).orElseThrow(NotFoundException::new);
    Entry entry =
        Stream.concat(view.done().stream(), view.notCounted().stream())
            .filter(e -> e.place() == place)
            .filter(e -> e.what() instanceof DutyDone done && done.duty().equals(duty))
            .filter(e -> Erasable.by(caller, e))
            .findFirst()
            .orElseThrow(NotFoundException::new);
    return new ErasureForm(ground(view, its, entry, caller), answers(entry), said);
  }

  private static Ground ground(BodyView view, StandingDuty duty, Entry entry, Caller caller) {
    return new Ground(
        BodyPage.name(view),
        entry.place(),
        duty.name(),
        "Done on " + entry.stamp().happened().words(),
        "That it was done, when and by whom stays.",
        "If it is only wrong, take the entry back and record it anew.",
        DutyPanel.address(caller, duty.id()) + Addresses.of(Long.toString(entry.place()), "erase"),
        DutyController.back(caller, view),
        "");
  }

  private static List<Answer> answers(Entry entry) {
    return entry.what().answers().entrySet().stream()
        .filter(a -> Erasable.is(a.getValue()))
        .map(
            a ->
                new Answer(
                    entry.place(),
                    a.getKey(),
                    a.getKey().equals(DutyDone.NOTE) ? "What came of it" : "Reason",
                    a.getValue().open().words()))
        .toList();
  }
}
