/**
 * What is past its time, holds, and the erasure of a whole record. Imports form, look and shared.
 */
@NullMarked
package org.candour.web.retention;

import org.jspecify.annotations.NullMarked;
