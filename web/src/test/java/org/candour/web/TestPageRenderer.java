package org.candour.web;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.Outcome;
import org.candour.domain.rule.Reason;
import org.candour.web.common.CsrfField;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageModel;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.rendering.TemplateRenderer;

/** Renders a page as the server does. */
public final class TestPageRenderer {
  /** Shared, because each new engine parses every macro. */
  public static final TemplateRenderer TEMPLATES = new TemplateRenderer();

  private TestPageRenderer() {}

  /** Renders the whole page, including its layout. */
  public static String page(String template, Page page, Object view) {
    return TEMPLATES.render(
        template, Map.of("page", page, "view", view, "csrf", new CsrfField("csrf", "token")));
  }

  /** Renders the page that a controller or a form's flow responded with. */
  public static String html(Response response) {
    PageModel page = (PageModel) response.getEntity();
    Map<String, Object> model = new HashMap<>(page.variables());
    model.put("csrf", new CsrfField("csrf", "token"));
    return TEMPLATES.render(page.template(), model);
  }

  /** Renders what a submission leads to short of its command: the errors or the preview. */
  public static String submitted(FormFlow flow, FormData data) {
    return html(
        flow.ifValid(
            data,
            () -> {
              throw new AssertionError("The form was accepted");
            }));
  }

  /** Renders the form after its command is refused. */
  public static String refused(FormFlow flow, FormData data, Reason... reasons) {
    return html(
        flow.submit(
            data, options -> new Outcome.Refused<>(List.of(reasons)), "/", FlashMessage.RECORDED));
  }

  /**
   * Matches a page that has these parts in this order. AssertJ's {@code containsSubsequence} copies
   * the rest of the page for each character, which takes seconds on a long one.
   */
  public static Pattern inOrder(String... parts) {
    return Pattern.compile(
        Stream.of(parts).map(Pattern::quote).collect(Collectors.joining(".*?")), Pattern.DOTALL);
  }

  /** Removes the line breaks and indentation beside tags, for a test that matches across them. */
  public static String unindented(String html) {
    return html.replaceAll("(?<=>)\\s*\n\\s*|\\s*\n\\s*(?=<)", "");
  }

  /** Returns a submission of these names and values. */
  public static FormData formData(String... pairs) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      fields.add(pairs[i], pairs[i + 1]);
    }
    return new FormData(fields);
  }

  /** Renders a page as the business unit sees it, for a test that is not about its layout. */
  public static String rendered(String template, Object view) {
    return html(flowOf(template, view).show());
  }

  /** Starts the flow of a form on such a page. */
  public static FormFlow flowOf(String template, Object view) {
    Page layout = Page.of(CasePageFixture.any().caller(), MenuSection.CASES, "Title");
    return FormFlow.of(template, layout, form -> view);
  }
}
