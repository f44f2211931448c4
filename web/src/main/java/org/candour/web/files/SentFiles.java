package org.candour.web.files;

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
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FileView;
import org.candour.casework.files.FilesView;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Where;
import org.candour.edge.FormParts;
import org.candour.journal.Basis;
import org.candour.signin.SessionLimits;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.sandbox.note.SandboxNote;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Csrf;
import org.candour.web.shared.CsrfCookie;
import org.candour.web.shared.Done;
import org.candour.web.shared.Now;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SessionNote;
import org.candour.web.shared.Templates;
import org.jspecify.annotations.Nullable;

/**
 * Handles a multipart file upload as a stream. The CSRF token precedes the first file, so nothing
 * from a forged form is stored.
 */
@RequestScoped
public class SentFiles {
  private static final int NOT_SO = 422;
  private static final int LONGEST_FIELD = 400;
  private static final int MOST_FIELDS = 50;

  private static final String TOKEN = "csrf";
  private static final String FILES = "files";

  private static final FieldError TOO_MUCH =
      FieldError.input(
          FILES,
          "Together these files are larger than 4 GB. Attach fewer at once. If it is one file,"
              + " split it into parts no larger than this page allows for a file");

  @Inject Attachments attachments;
  @Inject Templates templates;
  @Inject SessionLimits limits;
  @Inject Now now;
  @Inject HttpServletRequest request;

  /** The form's other fields, the accepted files and the errors. */
  private record Came(Map<String, String> said, List<String> taken, List<FieldError> wrong) {
    String field(String name) {
      return said.getOrDefault(name, "");
    }
  }

  /**
   * Attaches the uploaded files and builds the response.
   *
   * @param where maps the form's {@code to} field to the attachment target
   */
  public Response take(
      Who who, @Nullable MediaType type, InputStream body, Function<String, Where> where)
      throws IOException {
    if (type == null || !type.isCompatible(MediaType.MULTIPART_FORM_DATA_TYPE)) {
      throw new NotSupportedException();
    }
    Came came = new Came(new HashMap<>(), new ArrayList<>(), new ArrayList<>());
    String boundary = type.getParameters().getOrDefault("boundary", "");
    if (boundary.isEmpty()) {
      throw new BadRequestException();
    }
    FormParts parts = new FormParts(body, boundary);
    if (request.getContentLengthLong() > FormParts.MOST) {
      came.wrong().add(TOO_MUCH);
      readFieldsOnly(parts, came);
      return answer(who, where.apply(came.field("to")), came);
    }
    try {
      if (!isOurs(who, parts, where, came)) {
        return Response.status(Response.Status.FORBIDDEN).build();
      }
    } catch (FormParts.TooLong e) { // The request had no Content-Length.
      came.wrong().add(TOO_MUCH);
    }
    return answer(who, where.apply(came.field("to")), came);
  }

  /**
   * Reads the leading fields only. The error page needs them, because its forms reuse the submitted
   * CSRF token.
   */
  private static void readFieldsOnly(FormParts parts, Came came) {
    try {
      nextFile(parts, came);
    } catch (IOException broken) {
      return; // The request is rejected as too large either way.
    }
  }

  /**
   * Reads the fields up to the next file and returns that file, or empty at the end of the form.
   */
  private static Optional<FormParts.Part> nextFile(FormParts parts, Came came) throws IOException {
    Optional<FormParts.Part> part = parts.next();
    while (part.isPresent() && part.get().fileName().isEmpty()) {
      came.said().put(part.get().name(), part.get().text(LONGEST_FIELD));
      if (came.said().size() > MOST_FIELDS) {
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
  private boolean isOurs(Who who, FormParts parts, Function<String, Where> where, Came came)
      throws IOException {
    Optional<FormParts.Part> file = nextFile(parts, came);
    while (file.isPresent()) {
      if (!CsrfCookie.ofThisService().ours(request, came.field(TOKEN))) {
        return false;
      }
      if (!file.get()
          .fileName()
          .equals(Optional.of(""))) { // An empty file input has an empty file name.
        one(who, where.apply(came.field("to")), file.get(), came);
      }
      file = nextFile(parts, came);
    }
    return true;
  }

  private void one(Who who, Where where, FormParts.Part part, Came came) throws IOException {
    String name = part.fileName().orElse("");
    Optional<Long> replaces =
        Optional.of(came.field("replaces")).filter(p -> p.matches("\\d{1,9}")).map(Long::valueOf);
    int number = came.taken().size() + came.wrong().size();
    Optional<String> key =
        Optional.of(came.field("key"))
            .filter(its -> its.matches("[a-z0-9-]{8,60}"))
            .map(its -> its + "-" + number);
    Terms terms = new Terms(Basis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), key);
    Outcome<FileView> outcome =
        attachments.attach(who, where, new SentFile(name, part.content(), replaces), terms);
    if (outcome instanceof Outcome.Done<FileView> done) {
      came.taken().add(done.now().name());
    } else {
      OutcomePage.against(outcome)
          .forEach(reason -> came.wrong().add(FieldError.of(reason, FILES)));
    }
  }

  /**
   * Returns the redirect URL. A user who attached to their agency's return goes back to that
   * return.
   */
  private static String next(FilesView view, FilesFrame frame, Where where) {
    return Optional.of(where)
        .filter(Where.InCase.class::isInstance)
        .map(Where.InCase.class::cast)
        .filter(its -> its.agency().filter(view.caller().agencies()::contains).isPresent())
        .filter(its -> !view.caller().runs())
        .flatMap(
            its ->
                its.of()
                    .map(
                        of ->
                            frame.above()
                                + Addresses.of("reviews", of.review(), "steps", of.step())
                                + Addresses.of("return", its.agency().orElse(""))))
        .orElse(frame.address());
  }

  private Response answer(Who who, Where where, Came came) {
    if (came.taken().isEmpty() && came.wrong().isEmpty()) {
      came.wrong().add(FieldError.input(FILES, "Choose at least one file"));
    }
    FilesView view = attachments.list(who, where).orElseThrow(NotFoundException::new);
    FilesFrame frame = FilesFrame.of(view);
    if (came.wrong().isEmpty()) {
      return Pages.goTo(next(view, frame, where), Done.ATTACHED);
    }
    FilesPage page =
        FilesPage.of(view, frame, came.field("to"))
            .replacing(came.field("replaces"))
            .after(came.taken(), came.wrong());
    String html =
        templates.render(
            "files/files.vm",
            Map.of(
                "page",
                frame.page().failing(true),
                "view",
                page,
                "csrf",
                new Csrf(TOKEN, came.field(TOKEN)),
                "session",
                SessionNote.of(request, limits, now.ofSessions()),
                "sandbox",
                SandboxNote.of(request)));
    // Close the connection, because unread body bytes would be parsed as the next request.
    return Response.status(NOT_SO)
        .header("Connection", came.wrong().contains(TOO_MUCH) ? "close" : null)
        .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
        .entity(html)
        .build();
  }
}
