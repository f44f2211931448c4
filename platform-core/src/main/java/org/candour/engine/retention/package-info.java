/**
 * Retention in the engine: how long records are retained, holds, and who may erase them and when.
 * Depends on case progress and validation results.
 */
@NullMarked
package org.candour.engine.retention;

import org.jspecify.annotations.NullMarked;
