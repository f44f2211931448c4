/** REST endpoints with which the operator administers partnerships (tenants). */
@NullMarked
package org.candour.api.operator;

import org.jspecify.annotations.NullMarked;
