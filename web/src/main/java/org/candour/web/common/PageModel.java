package org.candour.web.common;

import java.util.Map;

/** A template with its variables: the entity of a response that is a page. */
public record PageModel(String template, Map<String, Object> variables) {}
