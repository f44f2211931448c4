/**
 * What is past its time, holds, and the erasure of a whole record. Imports edge, json, problem and
 * casework.
 */
@NullMarked
package org.candour.api.retention;

import org.jspecify.annotations.NullMarked;
