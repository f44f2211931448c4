package org.candour.application.common.request;

import org.candour.domain.framework.Framework;

/**
 * A framework that a new partnership can start from.
 *
 * @param message one sentence on whom the template is for
 * @param framework the framework before any partnership's details are filled in
 */
public record PolicyTemplate(String id, String name, String message, Framework framework) {}
