package org.candour.deploy;

import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.Map;
import org.candour.web.common.Page;
import org.candour.web.common.PageModel;
import org.candour.web.common.form.FormView;
import org.candour.web.common.rendering.TemplateRenderer;

/** Renders pages with one engine, because each new engine parses every macro. */
public final class RenderedPages {
  public static final TemplateRenderer TEMPLATES = new TemplateRenderer();

  private RenderedPages() {}

  public static String render(String template, Page page, Object view) {
    return render(template, page, view, FormView.empty());
  }

  public static String render(String template, Page page, Object view, FormView form) {
    return TEMPLATES.render(
        template, Map.of("page", page, "view", view, "form", form, "csrf", Page.NO_FORM));
  }

  /** Renders the page that a controller or a form's flow responded with. */
  public static String html(Response response) {
    PageModel model = (PageModel) response.getEntity();
    Map<String, Object> variables = new HashMap<>(model.variables());
    variables.put("csrf", Page.NO_FORM);
    return TEMPLATES.render(model.template(), variables);
  }
}
