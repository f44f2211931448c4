/**
 * Validation of files attached to the audit trail. Depends on the engine's validation results and
 * case progress.
 */
@NullMarked
package org.candour.engine.files;

import org.jspecify.annotations.NullMarked;
