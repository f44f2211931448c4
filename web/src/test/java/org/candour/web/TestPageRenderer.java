package org.candour.web;

import java.util.Map;
import org.candour.web.common.CsrfField;
import org.candour.web.common.Page;
import org.candour.web.common.TemplateRenderer;

/** Renders a page as the server does. */
public final class TestPageRenderer {
  private static final TemplateRenderer TEMPLATES = new TemplateRenderer();

  private TestPageRenderer() {}

  /** Renders the whole page, including its layout. */
  public static String page(String template, Page page, Object view) {
    return TEMPLATES.render(
        template, Map.of("page", page, "view", view, "csrf", new CsrfField("csrf", "token")));
  }
}
