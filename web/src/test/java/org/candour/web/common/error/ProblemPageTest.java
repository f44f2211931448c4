package org.candour.web.common.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A failure is a page in plain words")
class ProblemPageTest {
  @ParameterizedTest
  @ValueSource(ints = {400, 403, 404, 405, 409, 413, 415})
  void with_a_title_and_what_to_do(int status) {
    ProblemPage problem = ProblemPage.of(status);
    String html = TestPageRenderer.page("common/problem.vm", Page.plain(problem.title()), problem);
    assertTrue(html.contains("<h1 class=\"govuk-heading-l\">" + problem.title()), html);
  }

  @Test
  void returns_the_text_of_a_form_that_can_no_longer_be_accepted() {
    ProblemPage problem = ProblemPage.gone(List.of("My <own> words"));
    String html = TestPageRenderer.page("common/problem.vm", Page.plain(problem.title()), problem);
    assertTrue(html.contains("My &lt;own&gt; words"), html);
  }

  @Test
  @SuppressWarnings("UnnecessaryAssignment") // no container injects the templates
  void says_that_a_case_has_closed_and_returns_what_the_agency_typed() {
    byte[] posted =
        "answer-note=We+saw+the+family+twice+in+%3CMay%3E".getBytes(StandardCharsets.UTF_8);
    ErrorPageMapper mapper = new ErrorPageMapper();
    mapper.templates = TestPageRenderer.TEMPLATES;
    mapper.request =
        (HttpServletRequest)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (proxy, method, arguments) ->
                    method.getName().equals("getAttribute") ? posted : "/return");

    Response closed = mapper.toResponse(new ClosedCaseException());

    assertThat(closed.getStatus()).isEqualTo(404);
    assertThat(closed.getEntity())
        .asString()
        .contains("This case has been closed", "Nothing was saved", "twice in &lt;May&gt;");
    assertThat(mapper.toResponse(new NotFoundException()).getEntity())
        .asString()
        .doesNotContain("has been closed");
  }
}
