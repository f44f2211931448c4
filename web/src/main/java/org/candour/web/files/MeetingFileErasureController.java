package org.candour.web.files;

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
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FileView;
import org.candour.casework.files.FilesView;
import org.candour.casework.files.Where;
import org.candour.edge.AtMost;
import org.candour.journal.AttachedFile;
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
 * Erases a file of a meeting. A case's file is erased from the case history, like any other answer.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/files/erase/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class MeetingFileErasureController {
  @Inject Attachments attachments;
  @Inject Casework casework;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    FilesView view = open(security);
    return show(NextPage.first(), view, form(view, Submitted.nothing()));
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    FilesView view = open(security);
    Submitted said = new Submitted(sent);
    ErasureForm form = form(view, said);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), view, form);
    }
    return OutcomePage.of(
        attachments.erase(
            view.caller().who(),
            new Where.AtMeeting(body, meeting),
            place,
            form.command().reason(),
            TermsFields.terms(said)),
        done -> Pages.goTo(FilesFrame.of(done).address(), Done.ERASED),
        (status, reasons) -> show(NextPage.against(status, reasons), view, form(view, said)));
  }

  private FilesView open(SecurityContext security) {
    return attachments
        .list(PageCallers.who(partnership, security), new Where.AtMeeting(body, meeting))
        .filter(view -> view.caller().runs())
        .orElseThrow(NotFoundException::new);
  }

  private Response show(NextPage next, FilesView view, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        FilesFrame.of(view).page().failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework
                    .erasure()
                    .preview(
                        view.caller().who(), new ErasureScope.Meeting(body, meeting), command)));
  }

  private ErasureForm form(FilesView view, Submitted said) {
    FileView file =
        view.at(place)
            .filter(its -> its.state() != FileView.State.ERASED)
            .orElseThrow(NotFoundException::new);
    FilesFrame frame = FilesFrame.of(view);
    return new ErasureForm(
        new Ground(
            frame.of(),
            place,
            file.name(),
            "Attached on " + Civil.words(file.attached()),
            "That there was a file, when it came and from whom stays.",
            "If it is only wrong, attach a new version instead.",
            frame.erase(place),
            frame.address(),
            ""),
        List.of(new Answer(place, AttachedFile.NAME, "File", file.name())),
        said);
  }
}
