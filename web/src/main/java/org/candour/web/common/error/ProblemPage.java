package org.candour.web.common.error;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.http.RequestId;
import org.candour.web.common.Page;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * An error page that says what went wrong and what the user can do.
 *
 * @param texts free text the user entered, shown because it is not stored anywhere
 * @param again the submitted form, for resubmitting unchanged
 */
public record ProblemPage(
    int status, String title, List<String> paragraphs, List<String> texts, Resend again) {
  private static final String UNAVAILABLE_TITLE = "The service is temporarily unavailable";

  public ProblemPage {
    paragraphs = List.copyOf(paragraphs);
    texts = List.copyOf(texts);
  }

  private ProblemPage(int status, String title, List<String> paragraphs) {
    this(status, title, paragraphs, List.of(), Resend.NOTHING);
  }

  /** The 404 page for a form whose target is missing or inaccessible. It does not reveal which. */
  static ProblemPage gone(List<String> texts) {
    return new ProblemPage(
        404,
        "This form can no longer be sent",
        List.of(
            "The task no longer exists, or you do not have access to it. You or a colleague may already have completed it. Nothing was saved this time.",
            "Your answers are below. Copy anything you still need."),
        texts,
        Resend.NOTHING);
  }

  /** The 404 page for a return whose case has closed. */
  static ProblemPage caseClosed(List<String> texts) {
    String closed = "The case has been closed, so your agency’s return is no longer needed here.";
    return new ProblemPage(
        404,
        "This case has been closed",
        texts.isEmpty()
            ? List.of(closed)
            : List.of(
                closed,
                "Nothing was saved this time. Your answers are below. Copy anything you still need."),
        texts,
        Resend.NOTHING);
  }

  /** Renders the page as an HTTP response. */
  public Response toResponse(TemplateRenderer templates) {
    return Response.status(status)
        .type(MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
        .entity(render(templates))
        .build();
  }

  /** Sends the page from a servlet filter. */
  public void writeTo(HttpServletResponse response, TemplateRenderer templates) throws IOException {
    byte[] page = render(templates).getBytes(StandardCharsets.UTF_8);
    response.setStatus(status);
    response.setContentType("text/html;charset=UTF-8");
    response.setContentLength(page.length);
    response.getOutputStream().write(page);
  }

  /** Renders the page as HTML. */
  public String render(TemplateRenderer templates) {
    return templates.render(
        "common/problem.vm", Map.of("page", Page.plain(title), "view", this, "csrf", Page.NO_FORM));
  }

  /**
   * Returns the request ID that an operator can search for in the log, or an empty string outside a
   * request.
   */
  public String reference() {
    return RequestId.current().orElse("");
  }

  static ProblemPage internalError() {
    return new ProblemPage(
        500,
        "Sorry, there is a problem with the service",
        List.of(
            "Try again later. If you submitted a form, check whether it was saved before you send it again.",
            "If the problem continues, contact support."));
  }

  /** The 400 page for a form or upload whose body was cut off. */
  static ProblemPage incomplete() {
    return new ProblemPage(
        400,
        "We did not receive all of your form",
        List.of(
            "The connection may have been lost while it was being sent. Go back and send it again. Nothing was saved."));
  }

  /** The 503 page for a read that the node is too busy to serve. */
  static ProblemPage busy() {
    return new ProblemPage(
        503,
        "The service is busy",
        List.of(
            "Wait a few seconds, then reload this page. Your saved work is safe.",
            "If you have a form open in another window, you can still send it."));
  }

  /** The 503 page shown when the database is unavailable. */
  static ProblemPage databaseUnavailable() {
    return new ProblemPage(
        503,
        UNAVAILABLE_TITLE,
        List.of("Wait a minute, then open the page again. Your saved work is safe."));
  }

  /**
   * The 503 page for a form submission. The page holds the fields for resubmission; a form with
   * files relies on a browser reload instead.
   */
  static ProblemPage databaseUnavailable(Resend again) {
    return new ProblemPage(
        503,
        UNAVAILABLE_TITLE,
        again.fields().isEmpty()
            ? List.of(
                "Your browser still has your answers and files. Wait a minute, then reload this page and confirm that you want to resend the form.",
                "Keep this page open until then.")
            : List.of(
                "Your answers are kept on this page. Wait a minute, then send them again. They will not be saved twice.",
                "Keep this page open until then."),
        List.of(),
        again);
  }

  /** The 503 page of a demo whose data is not complete yet. */
  public static ProblemPage demoNotReady() {
    return new ProblemPage(
        503,
        "The demo is getting ready",
        List.of(
            "Wait a few seconds, then reload this page.",
            "If you were sending a form, your browser still has your answers. Reloading sends them again."));
  }

  public static ProblemPage expiredForm() {
    return new ProblemPage(
        403,
        "This form can no longer be sent",
        List.of(
            "The form was opened before you signed in, or in another browser. Nothing was saved.",
            "Go back, copy anything you wrote, open the page again and send it once more."));
  }

  static ProblemPage of(int status) {
    return switch (status) {
      case 403 ->
          new ProblemPage(
              status,
              "You do not have permission to do this",
              List.of(
                  "Your role in this partnership does not allow it. Contact the business unit if you think it should."));
      case 404 ->
          new ProblemPage(
              status,
              "Page not found",
              List.of(
                  "If you typed the address, check that it is correct.",
                  "If you followed a link, the page may be one that you do not have access to."));
      case 405 ->
          new ProblemPage(
              status,
              "This page cannot accept that request",
              List.of("Nothing was saved.", "Go to the home page and try again from there."));
      case 409 ->
          new ProblemPage(
              status,
              "This has changed since you opened it",
              List.of("Reload the page to see the latest version. Nothing was saved."));
      case 413 ->
          new ProblemPage(
              status,
              "What you sent is too large",
              List.of(
                  "Nothing was saved.",
                  "Go back to the form, shorten your longest answer and send it again."));
      case 429 ->
          new ProblemPage(
              status,
              "Too many requests",
              List.of(
                  "Nothing was saved. Wait a minute, go back and try again.",
                  "This can also happen when others are creating packs or downloading large files. If the problem continues, contact support."));
      case 500, 502, 503, 504 ->
          new ProblemPage(
              status,
              "Sorry, there is a problem with the service",
              List.of("Try again later. Nothing was saved unless a page says so."));
      default ->
          new ProblemPage(
              status,
              "We could not read your request",
              List.of("Go back and try again. Nothing was saved."));
    };
  }

  /**
   * A submitted form that can be resubmitted from the error page.
   *
   * @param address the form's action URL
   */
  public record Resend(String address, List<SubmittedField> fields) {
    static final Resend NOTHING = new Resend("", List.of());

    /** A submitted field name and value. */
    public record SubmittedField(String name, String value) {}

    /** Captures the request's form, or returns {@code NOTHING} if it has none. */
    static Resend of(HttpServletRequest request) {
      String query = Optional.ofNullable(request.getQueryString()).map(q -> "?" + q).orElse("");
      List<SubmittedField> fields =
          FormBodyFilter.postedForm(request)
              .map(
                  form ->
                      form.all().entrySet().stream()
                          .flatMap(
                              e ->
                                  e.getValue().stream().map(v -> new SubmittedField(e.getKey(), v)))
                          .toList())
              .orElse(List.of());
      return fields.isEmpty() ? NOTHING : new Resend(request.getRequestURI() + query, fields);
    }
  }
}
