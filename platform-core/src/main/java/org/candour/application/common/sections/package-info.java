/** What every report made of sections shares: its text format, layout and revision check. */
@NullMarked
package org.candour.application.common.sections;

import org.jspecify.annotations.NullMarked;
