package org.candour.web.common.form;

import org.candour.web.common.Page;

/** A page that holds a form, or its preview. The template reads the view model as {@code $view}. */
public record FormPage(String template, Page layout, Object view) {}
