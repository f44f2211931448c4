/** REST endpoints for publishing a review and managing the public page. */
@NullMarked
package org.candour.api.publication;

import org.jspecify.annotations.NullMarked;
