package org.candour.web.common.error;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.mvc.security.CsrfValidationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import org.candour.http.Rejection;
import org.candour.http.RejectionLog;
import org.candour.web.common.rendering.TemplateRenderer;

/** Maps a failed CSRF check to the "expired form" page, and logs the rejection. */
@Provider
@Priority(1)
public class CsrfExceptionMapper implements ExceptionMapper<CsrfValidationException> {
  @Inject TemplateRenderer templates;
  @Inject RejectionLog rejections;

  @Override
  public Response toResponse(CsrfValidationException refused) {
    rejections.recordRejection(Rejection.FORM);
    return ProblemPage.expiredForm().toResponse(templates);
  }
}
