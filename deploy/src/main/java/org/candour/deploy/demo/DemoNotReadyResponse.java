package org.candour.deploy.demo;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.api.common.problem.Problem;
import org.candour.api.common.problem.ProblemType;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.web.common.error.ProblemPage;
import org.candour.web.common.filter.SecurityHeadersFilter;
import org.candour.web.common.rendering.TemplateRenderer;

/** The 503 for a request that needs a partnership while seeding waits for the database. */
record DemoNotReadyResponse(TemplateRenderer templates) {
  /** Sends problem details for a path of the REST API, and otherwise a page. */
  void send(String path, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    response.setIntHeader(HttpHeaders.RETRY_AFTER, DatabaseUnavailableException.SECONDS);
    new SecurityHeadersFilter().setHeaders(request, response);
    response.setHeader("Connection", "close"); // the request's body is left unread
    if (path.startsWith("/api/")) {
      Problem problem =
          Problem.of(
              ProblemType.AWAY,
              "The demo is getting ready. Nothing was recorded. Send the request again in a few seconds.");
      response.setContentType(Problem.MEDIA_TYPE);
      response.getOutputStream().write(JsonSerialisation.MAPPER.writeValueAsBytes(problem));
    } else {
      String page = ProblemPage.demoNotReady().render(templates);
      response.setContentType("text/html;charset=UTF-8");
      response.getOutputStream().write(page.getBytes(StandardCharsets.UTF_8));
    }
  }
}
