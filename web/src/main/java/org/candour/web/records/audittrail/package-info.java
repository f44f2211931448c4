/**
 * The log of a partnership's refused commands. Depends on the shared web helpers and the
 * application layer.
 */
@NullMarked
package org.candour.web.records.audittrail;

import org.jspecify.annotations.NullMarked;
