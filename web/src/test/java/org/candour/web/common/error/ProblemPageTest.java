package org.candour.web.common.error;

import static org.junit.jupiter.api.Assertions.assertTrue;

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
}
