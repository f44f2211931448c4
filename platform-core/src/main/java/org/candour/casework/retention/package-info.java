/**
 * What is past its time, holds, and the erasure of a whole record. Imports cases, meetings and
 * request.
 */
@NullMarked
package org.candour.casework.retention;

import org.jspecify.annotations.NullMarked;
