/** REST endpoints with which the operator administers partnerships (tenants). */
@NullMarked
package org.candour.api.people.admin;

import org.jspecify.annotations.NullMarked;
