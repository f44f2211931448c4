/**
 * Permanent erasure of personal data: the form shared by all journals, and its use for cases.
 * Depends on the shared web and form helpers, the case pages and the application layer.
 */
@NullMarked
package org.candour.web.records.erasure;

import org.jspecify.annotations.NullMarked;
