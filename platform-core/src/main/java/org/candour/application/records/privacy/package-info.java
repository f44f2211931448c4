/** A partnership's privacy notice: the details that it supplies, and who may read them. */
@NullMarked
package org.candour.application.records.privacy;

import org.jspecify.annotations.NullMarked;
