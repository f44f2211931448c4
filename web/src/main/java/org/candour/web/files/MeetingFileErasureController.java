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
import org.candour.application.Casework;
import org.candour.application.erasure.ErasureScope;
import org.candour.application.files.AttachmentService;
import org.candour.application.files.AttachmentTarget;
import org.candour.application.files.FileView;
import org.candour.application.files.FilesView;
import org.candour.domain.journal.AttachedFile;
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
 * Erases a file of a meeting. A case's file is erased from the case history, like any other answer.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/files/erase/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class MeetingFileErasureController {
  @Inject AttachmentService attachments;
  @Inject Casework casework;
  @Inject PageResponses pages;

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
    return show(NextPage.first(), view, form(view, FormData.empty()));
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    FilesView view = open(security);
    FormData formData = new FormData(sent);
    ErasureForm form = form(view, formData);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), view, form);
    }
    return OutcomePage.of(
        attachments.erase(
            view.caller().who(),
            new AttachmentTarget.AtMeeting(body, meeting),
            place,
            form.command().reason(),
            CommandOptionFields.options(formData)),
        done -> PageResponses.redirectTo(FilesPageLayout.of(done).address(), FlashMessage.ERASED),
        (status, reasons) -> show(NextPage.refused(status, reasons), view, form(view, formData)));
  }

  private FilesView open(SecurityContext security) {
    return attachments
        .list(
            PageCallerResolver.tenantUser(partnership, security),
            new AttachmentTarget.AtMeeting(body, meeting))
        .filter(view -> view.caller().runs())
        .orElseThrow(NotFoundException::new);
  }

  private Response show(NextPage next, FilesView view, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        FilesPageLayout.of(view).page().failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework
                    .erasure()
                    .preview(
                        view.caller().who(), new ErasureScope.Meeting(body, meeting), command)));
  }

  private ErasureForm form(FilesView view, FormData formData) {
    FileView file =
        view.at(place)
            .filter(fileView -> fileView.state() != FileView.State.ERASED)
            .orElseThrow(NotFoundException::new);
    FilesPageLayout frame = FilesPageLayout.of(view);
    return new ErasureForm(
        new Subject(
            frame.of(),
            place,
            file.name(),
            "Attached on " + LondonTime.format(file.attached()),
            "That there was a file, when it came and from whom stays.",
            "If it is only wrong, attach a new version instead.",
            frame.eraseUrl(place),
            frame.address(),
            ""),
        List.of(new Answer(place, AttachedFile.NAME, "File", file.name())),
        formData);
  }
}
