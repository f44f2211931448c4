/**
 * One-page forms for the things that a policy author builds most: steps, panels, questions,
 * criteria and escalation routes. Each covers the common settings, writes only those that the user
 * changed, and leaves the rest to the schema-driven forms in {@code config.form}.
 */
@NullMarked
package org.candour.config.builder;

import org.jspecify.annotations.NullMarked;
