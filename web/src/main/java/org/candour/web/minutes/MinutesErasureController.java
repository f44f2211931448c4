package org.candour.web.minutes;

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
import org.candour.casework.Casework;
import org.candour.casework.erasure.ErasureScope;
import org.candour.casework.minutes.MinutesPaper;
import org.candour.casework.minutes.MinutesPart;
import org.candour.casework.minutes.MinutesView;
import org.candour.edge.AtMost;
import org.candour.time.Civil;
import org.candour.web.erasure.ErasureForm;
import org.candour.web.erasure.ErasureForm.Answer;
import org.candour.web.erasure.ErasureForm.Ground;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/**
 * Erases notes from minutes that have been sent. Text generated from the journal is erased at its
 * source.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/minutes/versions/{version: [0-9]{1,6}}/erase")
@Controller
@RequestScoped
public class MinutesErasureController {
  @Inject Casework casework;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @PathParam("version")
  int version;

  @GET
  public Response form(@Context SecurityContext security) {
    MinutesView view = open(security);
    return show(NextPage.first(), view, form(view, Submitted.nothing()));
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    MinutesView view = open(security);
    Submitted said = new Submitted(sent);
    ErasureForm form = form(view, said);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), view, form);
    }
    return OutcomePage.of(
        casework
            .meetings()
            .on(view.caller().who(), body, meeting, form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(MinutesPage.address(view), Done.ERASED),
        (status, reasons) -> show(NextPage.against(status, reasons), view, form(view, said)));
  }

  private MinutesView open(SecurityContext security) {
    return casework
        .minutes()
        .view(PageCallers.who(partnership, security), body, meeting, Optional.of(version))
        .filter(MinutesView::erases)
        .orElseThrow(NotFoundException::new);
  }

  private Response show(NextPage next, MinutesView view, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        MinutesPage.frame(view, "Erase notes").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework
                    .erasure()
                    .preview(
                        view.caller().who(), new ErasureScope.Meeting(body, meeting), command)));
  }

  private static ErasureForm form(MinutesView view, Submitted said) {
    MinutesView.Sending sent = view.sent().orElseThrow(NotFoundException::new);
    String address = MinutesPage.version(MinutesPage.address(view), view.version());
    return new ErasureForm(
        new Ground(
            view.bodyName(),
            sent.place(),
            MinutesPaper.title(view),
            "Sent on " + Civil.words(sent.at()),
            "What the record says stays.",
            "If they are only wrong, correct the minutes.",
            address + "/erase",
            address,
            ""),
        answers(view, sent.place()),
        said);
  }

  private static List<Answer> answers(MinutesView view, long place) {
    return view.parts().stream()
        .filter(MinutesPart::kept)
        .map(part -> new Answer(place, part.id(), part.title(), part.text()))
        .toList();
  }
}
