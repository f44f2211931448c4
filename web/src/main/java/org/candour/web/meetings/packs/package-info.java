/**
 * Pages for reading and downloading the packs of meetings and reviews. Depends on the shared web
 * and form helpers, the case and meeting pages, and the application layer.
 */
@NullMarked
package org.candour.web.meetings.packs;

import org.jspecify.annotations.NullMarked;
