package org.candour.web.common;

import java.util.HashMap;
import java.util.Map;

/** A template with its variables: the entity of a response that is a page. */
public record PageModel(String template, Map<String, Object> variables) {

  /** Returns a copy that shows this message, unless the page has one of its own. */
  public PageModel withBanner(String text) {
    return variables.get("page") instanceof Page layout && layout.banner().isEmpty()
        ? with(layout.withBanner(text))
        : this;
  }

  /** Returns a copy with another layout. */
  public PageModel with(Page layout) {
    Map<String, Object> all = new HashMap<>(variables);
    all.put("page", layout);
    return new PageModel(template, all);
  }
}
