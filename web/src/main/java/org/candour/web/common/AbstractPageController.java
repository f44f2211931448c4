package org.candour.web.common;

import jakarta.mvc.Controller;

/**
 * A controller whose responses are pages. Jakarta MVC checks the CSRF token of each POST. A
 * download extends {@link AbstractController} instead.
 */
@Controller
public abstract class AbstractPageController extends AbstractController {}
