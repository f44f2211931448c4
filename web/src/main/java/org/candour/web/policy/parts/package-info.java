/** The editor's first page, the generated forms of its settings, and what all its pages share. */
@NullMarked
package org.candour.web.policy.parts;

import org.jspecify.annotations.NullMarked;
