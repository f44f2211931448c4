package org.candour.web.cases.files;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.NotSupportedException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.meetings.files.FilesView;
import org.candour.application.people.auth.SessionLimits;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.http.IncompleteRequestException;
import org.candour.http.MultipartReader;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.CsrfField;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageModel;
import org.candour.web.common.PageResponses;
import org.candour.web.common.SessionExpiryView;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FailureReasons;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.people.sandbox.note.SandboxBanner;
import org.jspecify.annotations.Nullable;

/**
 * Handles a multipart file upload as a stream. The CSRF token precedes the first file, so nothing
 * from a forged form is stored.
 */
@RequestScoped
public class FileUploadHandler {
  private static final int MAX_FIELD_LENGTH = 400;
  private static final int MAX_FIELDS = 50;

  private static final String TOKEN = CsrfCookie.FIELD;
  private static final String FILES = "files";

  private static final FieldError TOO_LARGE =
      FieldError.input(
          FILES,
          "The selected files must total less than 4 GB. Attach fewer at a time, or split a large file");

  private static final FieldError CUT_OFF =
      FieldError.input(
          FILES, "The upload was cut off before it finished. Attach the remaining files again");

  @Inject AttachmentService attachments;
  @Inject TemplateRenderer templates;
  @Inject SessionLimits limits;
  @Inject PageClock clock;
  @Inject HttpServletRequest request;

  /** The form's other fields, the accepted files and the errors. */
  private record UploadResult(
      Map<String, String> fields, List<String> accepted, List<FieldError> errors) {
    String field(String name) {
      return fields.getOrDefault(name, "");
    }
  }

  /**
   * Attaches the uploaded files and builds the response.
   *
   * @param targetOf maps the form's {@code to} field to the attachment target
   */
  public Response handle(
      TenantUser user,
      @Nullable MediaType type,
      InputStream body,
      Function<String, AttachmentTarget> targetOf)
      throws IOException {
    if (type == null || !type.isCompatible(MediaType.MULTIPART_FORM_DATA_TYPE)) {
      throw new NotSupportedException();
    }
    UploadResult result = new UploadResult(new HashMap<>(), new ArrayList<>(), new ArrayList<>());
    MultipartReader parts = open(type, body);
    if (request.getContentLengthLong() > MultipartReader.MOST) {
      result.errors().add(TOO_LARGE);
      readFieldsOnly(parts, result);
      return respond(user, targetOf.apply(result.field("to")), result);
    }
    try {
      if (!attachAllIfTokenValid(user, parts, targetOf, result)) {
        return Response.status(Response.Status.FORBIDDEN).build();
      }
    } catch (MultipartReader.FormTooLargeException e) { // The request had no Content-Length.
      result.errors().add(TOO_LARGE);
    } catch (IncompleteRequestException e) {
      if (result.accepted().isEmpty()) {
        throw e;
      }
      // The general error page says that nothing was saved, but this page lists the files that
      // were.
      result.errors().add(CUT_OFF);
    }
    return respond(user, targetOf.apply(result.field("to")), result);
  }

  private static MultipartReader open(MediaType type, InputStream body) {
    try {
      return new MultipartReader(body, type.getParameters().getOrDefault("boundary", ""));
    } catch (IOException noBoundary) {
      throw new BadRequestException(noBoundary);
    }
  }

  /**
   * Reads the leading fields only. The error page needs them, because its forms reuse the submitted
   * CSRF token.
   */
  private static void readFieldsOnly(MultipartReader parts, UploadResult result) {
    try {
      nextFile(parts, result);
    } catch (IOException broken) {
      return; // The request is rejected as too large either way.
    }
  }

  /**
   * Reads the fields up to the next file and returns that file, or empty at the end of the form.
   */
  private static Optional<MultipartReader.Part> nextFile(MultipartReader parts, UploadResult result)
      throws IOException {
    Optional<MultipartReader.Part> part = parts.next();
    while (part.isPresent() && part.get().fileName().isEmpty()) {
      result.fields().put(part.get().name(), part.get().text(MAX_FIELD_LENGTH));
      if (result.fields().size() > MAX_FIELDS) {
        throw new BadRequestException();
      }
      part = parts.next();
    }
    return part;
  }

  /**
   * Attaches every file in the form. Returns false as soon as a file arrives without a valid CSRF
   * token.
   */
  private boolean attachAllIfTokenValid(
      TenantUser user,
      MultipartReader parts,
      Function<String, AttachmentTarget> targetOf,
      UploadResult result)
      throws IOException {
    Optional<MultipartReader.Part> file = nextFile(parts, result);
    while (file.isPresent()) {
      if (!CsrfCookie.ofThisService().isValid(request, result.field(TOKEN))) {
        return false;
      }
      if (!file.get()
          .fileName()
          .equals(Optional.of(""))) { // An empty file input has an empty file name.
        attachFile(user, targetOf.apply(result.field("to")), file.get(), result);
      }
      file = nextFile(parts, result);
    }
    return true;
  }

  private void attachFile(
      TenantUser user, AttachmentTarget target, MultipartReader.Part part, UploadResult result)
      throws IOException {
    String name = part.fileName().orElse("");
    Optional<Long> replaces =
        Optional.of(result.field("replaces"))
            .filter(sequenceNumber -> sequenceNumber.matches("\\d{1,9}"))
            .map(Long::valueOf);
    int number = result.accepted().size() + result.errors().size();
    Optional<String> key =
        Optional.of(result.field("key"))
            .filter(formKey -> formKey.matches("[a-z0-9-]{8,60}"))
            .map(formKey -> formKey + "-" + number);
    CommandOptions options =
        CommandOptions.now().withKey(key).confirmingMatches(result.field(FormData.MATCH_REASON));
    Outcome<FileView> outcome =
        attachments.attach(user, target, new IncomingFile(name, part.content(), replaces), options);
    if (outcome instanceof Outcome.Done<FileView> done) {
      result.accepted().add(done.result().name());
    } else {
      FailureReasons.of(outcome)
          .forEach(reason -> result.errors().add(FieldError.of(reason, FILES)));
    }
  }

  /**
   * Returns the redirect URL. A user who attached to their agency's return goes back to that
   * return.
   */
  private static String redirectUrl(
      FilesView view, FilesPageLayout layout, AttachmentTarget target) {
    if (!(target instanceof AttachmentTarget.InCase inCase) || view.caller().canActForOthers()) {
      return layout.address();
    }
    Optional<String> ownAgency = inCase.agency().filter(view.caller().agencies()::contains);
    if (ownAgency.isEmpty() || inCase.of().isEmpty()) {
      return layout.address();
    }
    ReviewStepKey step = inCase.of().get();
    return layout.parentUrl()
        + Urls.of("reviews", step.review(), "steps", step.step(), "return", ownAgency.get());
  }

  private Response respond(TenantUser user, AttachmentTarget target, UploadResult result) {
    if (result.accepted().isEmpty() && result.errors().isEmpty()) {
      result.errors().add(FieldError.input(FILES, "Select at least one file"));
    }
    FilesView view = attachments.list(user, target).orElseThrow(NotFoundException::new);
    FilesPageLayout layout = FilesPageLayout.of(view, target);
    if (result.errors().isEmpty() && result.field("then").matches("/reviews(/[a-z0-9-]+)+")) {
      return PageResponses.redirectTo(
          layout.parentUrl() + result.field("then"), FlashMessage.VERSION_ATTACHED);
    }
    if (result.errors().isEmpty()) {
      String next =
          AttachmentTargetOptions.publicationForm(view, result.field("to"))
              .orElseGet(() -> redirectUrl(view, layout, target));
      return PageResponses.redirectTo(next, FlashMessage.ATTACHED);
    }
    FilesPage page =
        FilesPage.of(view, layout, result.field("to"), result.field("replaces"), result.accepted());
    FormFlow flow = FormFlow.of(layout.template(), layout.page(), form -> page);
    return render(flow.reject(FormData.empty(), result.errors()), result);
  }

  /** Renders the page here, with the token that the streamed form held. */
  private Response render(Response rejection, UploadResult result) {
    PageModel page = (PageModel) rejection.getEntity();
    Map<String, Object> variables = new HashMap<>(page.variables());
    variables.put("csrf", new CsrfField(TOKEN, result.field(TOKEN)));
    variables.put("session", SessionExpiryView.of(request, limits, clock.sessionInstant()));
    variables.put("sandbox", SandboxBanner.of(request));
    // Close the connection, because unread body bytes would be parsed as the next request.
    return Response.status(rejection.getStatus())
        .header("Connection", result.errors().contains(TOO_LARGE) ? "close" : null)
        .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
        .entity(templates.render(page.template(), variables))
        .build();
  }
}
