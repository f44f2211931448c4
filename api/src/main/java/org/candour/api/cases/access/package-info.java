/** Access to a case, requests for it, and the access logs. */
@NullMarked
package org.candour.api.cases.access;

import org.jspecify.annotations.NullMarked;
