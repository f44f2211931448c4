package org.candour.web.common.error;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.WriteConflictException;
import org.candour.application.common.store.files.FileStoreUnavailableException;
import org.candour.http.IncompleteRequestException;
import org.candour.http.OverloadedException;
import org.candour.http.SanitisedException;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/**
 * Maps every exception to a plain-language error page. Internal details go to the log under the
 * request id, which the page shows.
 */
@Provider
public class ErrorPageMapper implements ExceptionMapper<Throwable> {
  private static final Logger LOG = Logger.getLogger(ErrorPageMapper.class.getName());
  private static final int SERVER_ERROR = 500;

  /**
   * This status closes the connection, because unread body bytes would be parsed as the next
   * request.
   */
  private static final int TOO_LARGE = 413;

  private static final int NOT_FOUND = 404;

  @Inject TemplateRenderer templates;
  @Context @Nullable HttpServletRequest request;

  @Override
  public Response toResponse(Throwable failure) {
    if (IncompleteRequestException.caused(failure)) {
      return page(ProblemPage.incomplete());
    }
    if (failure instanceof ClosedCaseException) {
      return page(ProblemPage.caseClosed(typedTexts()));
    }
    if (failure instanceof WebApplicationException known
        && known.getResponse().getStatus() < SERVER_ERROR) {
      return mapClientError(known.getResponse());
    }
    if (failure instanceof OverloadedException) {
      return Response.fromResponse(page(ProblemPage.busy()))
          .header(HttpHeaders.RETRY_AFTER, OverloadedException.RETRY_SECONDS)
          .build();
    }
    if (unavailable(failure) || FileStoreUnavailableException.caused(failure)) {
      LOG.warning("Database or file store unavailable or timed out");
      return Response.fromResponse(page(unavailable()))
          .header(HttpHeaders.RETRY_AFTER, DatabaseUnavailableException.SECONDS)
          .build();
    }
    LOG.log(Level.SEVERE, "page failed", SanitisedException.of(failure));
    return page(ProblemPage.internalError());
  }

  private ProblemPage unavailable() {
    return request != null && request.getMethod().equals(HttpMethod.POST)
        ? ProblemPage.databaseUnavailable(ProblemPage.Resend.of(request))
        : ProblemPage.databaseUnavailable();
  }

  private static boolean unavailable(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof DatabaseUnavailableException
          || cause instanceof WriteConflictException) {
        return true;
      }
    }
    return false;
  }

  /**
   * Maps a client error to its page. Redirects pass through, and the sign-in filter handles 401.
   */
  private Response mapClientError(Response response) {
    int status = response.getStatus();
    if (status < 400 || status == 401) {
      return response;
    }
    Response.ResponseBuilder page = Response.fromResponse(page(problem(status)));
    if (status == TOO_LARGE) {
      page.header("Connection", "close");
    }
    Optional.ofNullable(response.getHeaderString(HttpHeaders.RETRY_AFTER))
        .ifPresent(wait -> page.header(HttpHeaders.RETRY_AFTER, wait));
    return page.build();
  }

  /**
   * Chooses the page. A form submitted to something that no longer exists is answered with the
   * user's text, so that it is not lost.
   */
  private ProblemPage problem(int status) {
    List<String> texts = status == NOT_FOUND ? typedTexts() : List.of();
    return texts.isEmpty() ? ProblemPage.of(status) : ProblemPage.gone(texts);
  }

  private List<String> typedTexts() {
    return request == null ? List.of() : FormBodyFilter.freeTexts(request);
  }

  private Response page(ProblemPage problem) {
    return problem.toResponse(templates);
  }
}
