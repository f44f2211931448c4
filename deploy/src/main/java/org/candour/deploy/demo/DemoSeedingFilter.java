package org.candour.deploy.demo;

import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.api.common.problem.Problem;
import org.candour.api.common.problem.ProblemType;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.http.Admission;
import org.candour.web.common.error.ProblemPage;
import org.candour.web.common.filter.SecurityHeadersFilter;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Makes a request wait until the demo partnerships that it needs have been seeded. It is refused
 * instead while seeding waits for the database, which may take any time.
 */
@WebFilter(urlPatterns = "/*", asyncSupported = true)
public class DemoSeedingFilter implements Filter {
  private static final Pattern NEEDS_NONE =
      Pattern.compile("/(health|session|sign-in|sign-out|static)(/.*)?");
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

  @Inject DemoSeedingQueue queue;
  @Inject TemplateRenderer templates;
  @Inject Admission admission;

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (!queue.pending().isEmpty() && request instanceof HttpServletRequest http) {
      String path = http.getServletPath() + Objects.requireNonNullElse(http.getPathInfo(), "");
      Optional<String> person =
          Optional.ofNullable(http.getUserPrincipal()).map(Principal::getName);
      admission.giveWay(); // pages that need no more seeding must not wait behind this one
      try {
        if (!queue.awaitUnlessStalled(needed(http.getMethod(), path, person))) {
          sendNotReady(path, http, (HttpServletResponse) response);
          return;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        // the server is stopping
        ((HttpServletResponse) response).setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        return;
      }
    }
    chain.doFilter(request, response);
  }

  /**
   * Selects the partnership in the path and all the user's own, which a page may list or compare.
   * The operator needs them all. So does a write, which could time out on a lock that seeding
   * holds.
   */
  static Predicate<PartnershipId> needed(String method, String path, Optional<String> person) {
    if (NEEDS_NONE.matcher(path).matches()) {
      return partnership -> false;
    }
    if (!READS.contains(method) || person.filter(DemoServiceUsers::contains).isPresent()) {
      return partnership -> true;
    }
    List<PartnershipId> own =
        DemoUser.partnerships(
            DemoUser.everyone().filter(user -> person.equals(Optional.of(user.person().value()))));
    List<String> segments = List.of(path.split("/"));
    return partnership -> own.contains(partnership) || segments.contains(partnership.value());
  }

  /** Sends a 503: problem details for a path of the REST API, and otherwise a page. */
  private void sendNotReady(String path, HttpServletRequest request, HttpServletResponse response)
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
      ProblemPage.demoNotReady().writeTo(response, templates);
    }
  }
}
