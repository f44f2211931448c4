/**
 * Pages that list, upload and download the files of a case, a step or a meeting. Depends on the
 * shared web and form helpers, the case and meeting pages, and the application layer.
 */
@NullMarked
package org.candour.web.cases.files;

import org.jspecify.annotations.NullMarked;
