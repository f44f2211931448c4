/** REST endpoints for returns: agencies' responses to requests in a case. */
@NullMarked
package org.candour.api.cases.returns;

import org.jspecify.annotations.NullMarked;
