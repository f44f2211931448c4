/** Subject access requests: searching for a person, the bundle and its redacted copy. */
@NullMarked
package org.candour.application.records.subjectaccess;

import org.jspecify.annotations.NullMarked;
