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
import org.candour.application.Casework;
import org.candour.application.erasure.ErasureScope;
import org.candour.application.meetings.BodyView;
import org.candour.application.request.Caller;
import org.candour.domain.journal.DutyEvent.DutyDone;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.EntryErasurePolicy;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.erasure.ErasureForm;
import org.candour.web.erasure.ErasureForm.Answer;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.erasure.ErasureForm.Subject;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.FormData;
import org.candour.web.form.OutcomePage;

/** Erases the note recorded with the completion of a standing duty. */
@Path("p/{partnership}/duties/{duty}/{place: \\d{1,9}}/erase")
@Controller
@RequestScoped
public class DutyNoteErasureController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("duty")
  String duty = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    return show(NextPage.first(), caller, form(caller, FormData.empty()));
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    FormData formData = new FormData(sent);
    ErasureForm form = form(caller, formData);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), caller, form);
    }
    return OutcomePage.of(
        casework
            .duties()
            .erase(caller.who(), duty, form.command(), CommandOptionFields.options(formData)),
        done ->
            PageResponses.redirectTo(
                StandingDutyController.returnUrl(caller, done), FlashMessage.ERASED),
        (status, reasons) ->
            show(NextPage.refused(status, reasons), caller, form(caller, formData)));
  }

  private Response show(NextPage next, Caller caller, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        StandingDutyController.subpage(caller, "Erase a note").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework.erasure().preview(caller.who(), new ErasureScope.Partnership(), command)));
  }

  private ErasureForm form(Caller caller, FormData formData) {
    BodyView view = StandingDutyController.view(casework, caller, duty);
    RecurringDuty recurringDuty = view.duty(duty).orElseThrow(NotFoundException::new);
    JournalEntry entry =
        Stream.concat(view.done().stream(), view.notCounted().stream())
            .filter(e -> e.place() == place)
            .filter(e -> e.what() instanceof DutyDone done && done.duty().equals(duty))
            .filter(e -> EntryErasurePolicy.canErase(caller, e))
            .findFirst()
            .orElseThrow(NotFoundException::new);
    return new ErasureForm(
        erasureContext(view, recurringDuty, entry, caller), answers(entry), formData);
  }

  private static Subject erasureContext(
      BodyView view, RecurringDuty duty, JournalEntry entry, Caller caller) {
    return new Subject(
        BodyPage.name(view),
        entry.place(),
        duty.name(),
        "Done on " + entry.stamp().happened().words(),
        "That it was done, when and by whom stays.",
        "If it is only wrong, take the entry back and record it anew.",
        DutyPanel.url(caller, duty.id()) + Urls.of(Long.toString(entry.place()), "erase"),
        StandingDutyController.returnUrl(caller, view),
        "");
  }

  private static List<Answer> answers(JournalEntry entry) {
    return entry.what().answers().entrySet().stream()
        .filter(a -> EntryErasurePolicy.isErasable(a.getValue()))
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
