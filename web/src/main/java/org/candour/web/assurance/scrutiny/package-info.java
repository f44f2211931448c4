/**
 * Pages on which a scrutineer compares reviews, draws samples and records findings. Depends on the
 * shared web and form helpers, the case pages, and the casework and scrutiny services.
 */
@NullMarked
package org.candour.web.assurance.scrutiny;

import org.jspecify.annotations.NullMarked;
