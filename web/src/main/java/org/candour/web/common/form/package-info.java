/**
 * Renders a framework's questions as form fields, and parses submitted forms into values. Depends
 * on the shared web helpers and the core.
 */
@NullMarked
package org.candour.web.common.form;

import org.jspecify.annotations.NullMarked;
