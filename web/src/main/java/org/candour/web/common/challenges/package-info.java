/** Shows a scrutineer's challenges beside their subjects, and takes the answers. */
@NullMarked
package org.candour.web.common.challenges;

import org.jspecify.annotations.NullMarked;
