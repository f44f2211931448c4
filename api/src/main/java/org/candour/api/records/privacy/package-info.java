/** REST endpoints for a partnership's privacy notice. */
@NullMarked
package org.candour.api.records.privacy;

import org.jspecify.annotations.NullMarked;
