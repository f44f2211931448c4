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
import org.candour.application.Casework;
import org.candour.application.erasure.ErasureScope;
import org.candour.application.minutes.MinutesPaper;
import org.candour.application.minutes.MinutesPart;
import org.candour.application.minutes.MinutesView;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.erasure.ErasureForm;
import org.candour.web.erasure.ErasureForm.Answer;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.erasure.ErasureForm.Subject;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.FormData;
import org.candour.web.form.OutcomePage;

/**
 * Erases notes from minutes that have been sent. Text generated from the journal is erased at its
 * source.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/minutes/versions/{version: [0-9]{1,6}}/erase")
@Controller
@RequestScoped
public class MinutesErasureController {
  @Inject Casework casework;
  @Inject PageResponses pages;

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
    return show(NextPage.first(), view, form(view, FormData.empty()));
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    MinutesView view = open(security);
    FormData formData = new FormData(sent);
    ErasureForm form = form(view, formData);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), view, form);
    }
    return OutcomePage.of(
        casework
            .meetings()
            .execute(
                view.caller().who(),
                body,
                meeting,
                form.command(),
                CommandOptionFields.options(formData)),
        done -> PageResponses.redirectTo(MinutesPage.address(view), FlashMessage.ERASED),
        (status, reasons) -> show(NextPage.refused(status, reasons), view, form(view, formData)));
  }

  private MinutesView open(SecurityContext security) {
    return casework
        .minutes()
        .view(
            PageCallerResolver.tenantUser(partnership, security),
            body,
            meeting,
            Optional.of(version))
        .filter(MinutesView::erases)
        .orElseThrow(NotFoundException::new);
  }

  private Response show(NextPage next, MinutesView view, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        MinutesPage.layout(view, "Erase notes").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework
                    .erasure()
                    .preview(
                        view.caller().who(), new ErasureScope.Meeting(body, meeting), command)));
  }

  private static ErasureForm form(MinutesView view, FormData formData) {
    MinutesView.Sending sent = view.sent().orElseThrow(NotFoundException::new);
    String address = MinutesPage.version(MinutesPage.address(view), view.version());
    return new ErasureForm(
        new Subject(
            view.bodyName(),
            sent.place(),
            MinutesPaper.title(view),
            "Sent on " + LondonTime.format(sent.at()),
            "What the record says stays.",
            "If they are only wrong, correct the minutes.",
            address + "/erase",
            address,
            ""),
        answers(view, sent.place()),
        formData);
  }

  private static List<Answer> answers(MinutesView view, long place) {
    return view.parts().stream()
        .filter(MinutesPart::kept)
        .map(part -> new Answer(place, part.id(), part.title(), part.text()))
        .toList();
  }
}
