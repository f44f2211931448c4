/**
 * Forms for editing the sections of a framework. The published schema defines the fields, and the
 * document supplies the options. May depend on the rest of the module, which must not depend on it.
 */
@NullMarked
package org.candour.config.form;

import org.jspecify.annotations.NullMarked;
