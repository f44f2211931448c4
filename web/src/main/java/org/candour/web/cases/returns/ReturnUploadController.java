package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.cases.returns.ReturnUpload;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.Outcome;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The two pages on which an agency or the business unit uploads a return and checks it. */
@Path(AbstractReturnController.PATH + "/upload")
public class ReturnUploadController extends AbstractUploadController {
  /** About the most that an email can carry. */
  private static final int MAX_BYTES = 25 * 1024 * 1024;

  private static final String FILE = "file";

  @Inject ReturnRequestService requests;

  @GET
  public Response choose() {
    return fileFlow(open()).show();
  }

  @POST
  @AcceptsFileUpload
  @MaxBodySize(MAX_BYTES)
  @Heavy
  public Response upload(FormData data) throws IOException {
    ReturnView view = open();
    Optional<UploadedFormFile> file = UploadedFormFile.of(request);
    if (file.isEmpty() || file.get().tooLarge()) {
      return fileFlow(view)
          .reject(
              data,
              List.of(
                  FieldError.input(
                      FILE,
                      file.isEmpty()
                          ? "Select a file"
                          : "The file must be smaller than 25 MB. Upload the return alone, and attach other papers separately")));
    }
    Outcome<ReturnUpload> read =
        uploads.upload(
            view,
            new IncomingFile(
                file.get().name(), new ByteArrayInputStream(file.get().content().array())));
    return fileFlow(view)
        .submit(
            data,
            options -> read,
            upload ->
                PageResponses.redirectTo(UploadPage.of(view).checkUrl(upload.file().token())));
  }

  @GET
  @Path("check")
  public Response check(@QueryParam("upload") @DefaultValue("") String token) {
    ReturnView view = open();
    return token.isEmpty() || view.sent().isPresent()
        ? PageResponses.redirectTo(UploadPage.of(view).action())
        : withUpload(view, token, FormData.empty(), form -> form.flow().show(form.initial()));
  }

  @POST
  @Path("check")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(@QueryParam("upload") @DefaultValue("") String token, FormData data) {
    ReturnView view = open();
    return nextTask.after(
        user(),
        reference,
        () ->
            withUpload(
                view,
                token,
                data,
                form ->
                    form.flow()
                        .submit(
                            data,
                            options -> uploads.save(view, form.command(data), options),
                            UploadPage.of(view).back(),
                            confirmation(view))));
  }

  private static FlashMessage confirmation(ReturnView view) {
    if (view.uploadNeedsApproval()) {
      return view.colleagues().isEmpty() ? FlashMessage.RETURN_SAVED : FlashMessage.ASKED_TO_AGREE;
    }
    return view.isOnBehalf() ? FlashMessage.RETURN_UPLOADED : FlashMessage.RETURN_SENT;
  }

  /** Goes back to the first page, with the reason and the input, if the file is no longer held. */
  private Response withUpload(
      ReturnView view, String token, FormData data, Function<UploadCheckForm, Response> next) {
    return fileFlow(view)
        .submit(
            data,
            options -> uploads.reopen(view, token),
            upload ->
                next.apply(
                    new UploadCheckForm(
                        upload,
                        requests
                            .respondents(user(), reference)
                            .getOrDefault(agency, Respondents.NONE),
                        tab.sendsEmail(view.inCase().caller()))));
  }

  static FormFlow fileFlow(ReturnView view) {
    return FormFlow.of(
            "returns/upload.vm",
            CaseHeader.subpage(view.inCase(), "Upload a return"),
            form -> UploadPage.of(view, UnsavedAnswer.in(view, form.data())))
        .refusalsAt(view.sent().isEmpty() ? FILE : "");
  }
}
