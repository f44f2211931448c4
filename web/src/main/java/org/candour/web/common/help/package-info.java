/** The user guide, served from the same Markdown files that the repository shows. */
@NullMarked
package org.candour.web.common.help;

import org.jspecify.annotations.NullMarked;
