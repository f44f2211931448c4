/** Subject access requests in the REST API. */
@NullMarked
package org.candour.api.records.subjectaccess;

import org.jspecify.annotations.NullMarked;
