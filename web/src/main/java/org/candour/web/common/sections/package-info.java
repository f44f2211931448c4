/** The editor, layout and download of every report made of sections. */
@NullMarked
package org.candour.web.common.sections;

import org.jspecify.annotations.NullMarked;
